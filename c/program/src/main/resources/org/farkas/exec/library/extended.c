/* The operators of long double in integer arithmetic, bit for bit as the x87 computes them with
 * rounding to nearest. The front end turns instructions on that type into calls of these. */
#include "library.h"

#if __LDBL_MANT_DIG__ == 64
#include "extended.h"

#define DEFAULT_NAN packed(1, ALL_ONES, LEADING | QUIET)

/* The number nearest to high.low * 2^(exponent - BIAS - 63), where high has its leading bit or
 * both words are zero. */
static long double rounded(word sign, unsigned exponent, word high, word low) {
  unsigned below = ONLY_IF((int)exponent < 1, 1 - exponent);
  word rest = CHOOSE(below != 0, dropped(high, below) | (low != 0), low);
  word kept = SHIFTED_RIGHT(high, below);
  word significand = kept + ROUNDS_UP(kept, rest);
  word carry = significand < kept;
  significand |= carry << 63;
  word field = ONLY_IF(significand >> 63, exponent + below + carry);
  int overflow = field >= ALL_ONES;
  return packed(sign, CHOOSE(overflow, ALL_ONES, field), CHOOSE(overflow, LEADING, significand));
}

/* The result, unless the operation is invalid or an operand is a NaN (Intel SDM, 4.8.3.5). */
static long double unless_nan(long double left, long double right, int invalid, long double result) {
  union extended a = {left}, b = {right};
  word first = ONLY_IF(IS_NAN(a), a.significand), second = ONLY_IF(IS_NAN(b), b.significand);
  word payload = CHOOSE(first > second, first, second);
  word sign = (SIGN(a) | (first < second)) & (SIGN(b) | (second < first));
  result = chosen(payload != 0, packed(sign, ALL_ONES, payload | QUIET), result);
  return chosen(invalid | IS_INVALID(a) | IS_INVALID(b), DEFAULT_NAN, result);
}

#define SMALLER(a, b) \
  ((EXPONENT(a) < EXPONENT(b)) | ((EXPONENT(a) == EXPONENT(b)) & (a.significand < b.significand)))

static long double sum(long double left, long double right, unsigned negated) {
  union extended a = {left}, b = {right};
  int swapped = SMALLER(a, b);
  union extended large = {chosen(swapped, right, left)}, small = {chosen(swapped, left, right)};
  unsigned opposite = SIGN(a) ^ SIGN(b) ^ negated;
  unsigned distance = EXPONENT(large) - EXPONENT(small);
  /* Both move one bit further, to make room for a carry. */
  word high = large.significand >> 1, low = large.significand << 63;
  word other_high = SHIFTED_RIGHT(small.significand, distance + 1);
  word other_low = dropped(small.significand, distance + 1);
  other_high = CHOOSE(opposite, ~other_high + (other_low == 0), other_high);
  other_low = CHOOSE(opposite, -other_low, other_low);
  low += other_low;
  high += other_high + (low < other_low);
  unsigned cancelled = high == 0;
  high |= ONLY_IF(cancelled, low);
  low = ONLY_IF(!cancelled, low);
  unsigned zeros = LEADING_ZEROS(high);
  word sign = ONLY_IF(!(opposite & (high == 0)), SIGN(large) ^ (swapped & negated));
  high = high << zeros | low >> 1 >> (~zeros & 63);
  long double result = rounded(sign, EXPONENT(large) + 1 - zeros - 64 * cancelled, high, low << zeros);
  result = chosen(IS_INFINITE(large), packed(sign, ALL_ONES, LEADING), result);
  return unless_nan(left, right, opposite & IS_INFINITE(a) & IS_INFINITE(b), result);
}

long double __extended_add(long double left, long double right) {
  return sum(left, right, 0);
}

long double __extended_subtract(long double left, long double right) {
  return sum(left, right, 1);
}

long double __extended_multiply(long double left, long double right) {
  union extended a = {left}, b = {right};
  unsigned zeros_a = LEADING_ZEROS(a.significand), zeros_b = LEADING_ZEROS(b.significand);
  double_word product = (double_word)(a.significand << zeros_a) * (b.significand << zeros_b);
  word high = (word)(product >> 64), low = (word)product, sign = SIGN(a) ^ SIGN(b);
  unsigned zeros = high < LEADING;
  unsigned exponent = EXPONENT(a) - zeros_a + EXPONENT(b) - zeros_b - BIAS + 1 - zeros;
  long double result = rounded(sign, exponent, high << zeros | (low >> 63 & zeros), low << zeros);
  int infinite = IS_INFINITE(a) | IS_INFINITE(b);
  result = chosen(infinite, packed(sign, ALL_ONES, LEADING), result);
  return unless_nan(left, right, infinite & (IS_ZERO(a) | IS_ZERO(b)), result);
}

long double __extended_divide(long double left, long double right) {
  union extended a = {left}, b = {right};
  unsigned zeros_a = LEADING_ZEROS(a.significand), zeros_b = LEADING_ZEROS(b.significand);
  word dividend = ONLY_IF(!IS_INFINITE(b), a.significand << zeros_a);
  word divisor = b.significand << zeros_b | LEADING, sign = SIGN(a) ^ SIGN(b);
  unsigned less = dividend < divisor;
  double_word scaled = (double_word)dividend << 63 << less;
  word quotient = (word)(scaled / divisor), rest = (word)(scaled % divisor);
  word low = (word)(rest >= divisor - rest) << 63 | ((rest != 0) & (rest != divisor - rest));
  unsigned exponent = EXPONENT(a) - zeros_a - EXPONENT(b) + zeros_b + BIAS - less;
  long double result = rounded(sign, exponent, quotient, low);
  result = chosen(IS_INFINITE(a) | IS_ZERO(b), packed(sign, ALL_ONES, LEADING), result);
  int invalid = (IS_INFINITE(a) & IS_INFINITE(b)) | (IS_ZERO(a) & IS_ZERO(b));
  return unless_nan(left, right, invalid, result);
}

/* The root digit by digit; it never lies halfway between two numbers. */
long double __extended_root(long double value) {
  union extended x = {value};
  unsigned zeros = LEADING_ZEROS(x.significand), exponent = EXPONENT(x) - zeros + BIAS;
  double_word rest = (double_word)(x.significand << zeros) << 63 << (exponent & 1);
  word root = 0;
  for (int bit = 63; bit >= 0; bit--) {
    double_word step = ((double_word)root << 1 | (word)1 << bit) << bit;
    word fits = rest >= step;
    rest -= -(double_word)fits & step;
    root |= fits << bit;
  }
  long double result = rounded(SIGN(x), exponent >> 1, root, -(word)(rest > root));
  result = chosen(IS_INFINITE(x), value, result);
  return unless_nan(value, value, SIGN(x) & !IS_ZERO(x) & !IS_NAN(x), result);
}

/* 1 equal, 2 greater, 4 less, 8 unordered: LLVM's predicates are sets of these bits. */
int __extended_compare(long double left, long double right) {
  union extended a = {left}, b = {right};
  unsigned smaller = SMALLER(a, b), larger = SMALLER(b, a), opposite = SIGN(a) ^ SIGN(b);
  unsigned equal = (!(smaller | larger | opposite)) | (IS_ZERO(a) & IS_ZERO(b));
  unsigned less = SIGN(a) ^ (smaller & !opposite);
  word order = CHOOSE(equal, 1, 2u << less);
  return (int)CHOOSE(IS_NAN(a) | IS_NAN(b), 8, order);
}

/* One bit, as llvm.is.fpclass numbers the classes: signalling and quiet NaN, then by value. */
int __extended_class(long double value) {
  union extended x = {value};
  unsigned size = (unsigned)(x.significand != 0) + (FIELD(x) != 0) + (FIELD(x) == ALL_ONES);
  word number = CHOOSE(SIGN(x), 5 - size, 6 + size);
  return 1 << (CHOOSE(IS_NAN(x), x.significand >> 62 & 1, number) & 15);
}

long double __extended_of_integer(uint64_t value, int is_signed) {
  word sign = value >> 63 & (word)is_signed, magnitude = CHOOSE(sign, -value, value);
  unsigned zeros = LEADING_ZEROS(magnitude);
  return packed(sign, ONLY_IF(value != 0, BIAS + 63 - zeros), magnitude << zeros);
}

uint64_t __extended_to_integer(long double value, int is_signed, int bits) {
  union extended x = {value};
  word magnitude = SHIFTED_RIGHT(x.significand, BIAS + 63 - FIELD(x));
  word greatest = UINT64_MAX >> (64 - bits) >> is_signed;
  word limit = CHOOSE(SIGN(x), ONLY_IF(is_signed, greatest + 1), greatest);
  UNDEFINED_IF((FIELD(x) > BIAS + 63) | IS_INVALID(x) | (magnitude > limit),
               "conversion of a long double that the integer type can't hold");
  return CHOOSE(SIGN(x), -magnitude, magnitude);
}

/* From the bits of a float or double, which has so many bits of exponent and of fraction. */
long double __extended_widen(uint64_t bits, int exponent_bits, int fraction_bits) {
  word special = ((word)1 << exponent_bits) - 1, field = bits >> fraction_bits & special;
  word fraction = bits << (64 - fraction_bits) >> 1;
  word significand = fraction | (word)(field != 0) << 63;
  significand |= ONLY_IF((field == special) & (fraction != 0), QUIET);
  unsigned zeros = LEADING_ZEROS(significand);
  word exponent = ONLY_IF(significand != 0, (field | (field == 0)) + BIAS - special / 2 - zeros);
  word sign = bits >> (exponent_bits + fraction_bits);
  return packed(sign, CHOOSE(field == special, ALL_ONES, exponent), significand << zeros);
}

uint64_t __extended_narrow(long double value, int exponent_bits, int fraction_bits) {
  union extended x = {unless_nan(value, value, 0, value)};
  unsigned special = (1u << exponent_bits) - 1, exponent = EXPONENT(x) - BIAS + special / 2;
  unsigned below = ONLY_IF((int)exponent < 1, 1 - exponent), shift = 63 - fraction_bits + below;
  word kept = SHIFTED_RIGHT(x.significand, shift);
  /* The leading bit, and a carry of the rounding, add to the exponent. */
  word finite = ((word)(exponent + below - 1) << fraction_bits) + kept
      + ROUNDS_UP(kept, dropped(x.significand, shift));
  word other = (word)special << fraction_bits | ONLY_IF(IS_NAN(x), kept);
  word sign = (word)SIGN(x) << (exponent_bits + fraction_bits);
  return sign | CHOOSE((int)exponent >= (int)special, other, finite);
}
#endif
