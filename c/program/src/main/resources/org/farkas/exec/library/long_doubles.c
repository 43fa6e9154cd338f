/* C11 7.12 for long double. Its operators are those of extended.c here, too. */
#include "library.h"

#if __LDBL_MANT_DIG__ == 64
#include "extended.h"

/* As in the IEEE formats: without the leading bit, so that neighbours differ by one. */
static double_word bits_of(long double value) {
  union extended x = {value};
  return (double_word)x.top << 63 | (x.significand & ~LEADING);
}

static long double of_bits(double_word bits) {
  word top = (word)(bits >> 63);
  return packed(0, top, ((word)bits & ~LEADING) | (word)((top & ALL_ONES) != 0) << 63);
}

#define REAL long double
#define BITS double_word
#define OWN_BITS 79
#define PRECISION 64
#define GREATEST_EXPONENT 16383
#define NAME(x) x##l
#define BUILTIN(x) x##l
#define ISNAN isnanl
#define ISINF isinfl
#define FINITE finitel

#include "floating.h"

long double fabsl(long double value) {
  return __builtin_fabsl(value);
}

long double copysignl(long double value, long double sign) {
  return __builtin_copysignl(value, sign);
}

long double sqrtl(long double value) {
  return __extended_root(value);
}

enum rounding { DOWN, UP, TOWARD_ZERO, NEAREST_AWAY, NEAREST_EVEN };

static long double integral(long double value, enum rounding how) {
  union extended x = {value};
  unsigned shift = BIAS + 63 - EXPONENT(x);
  word kept = SHIFTED_RIGHT(x.significand, shift), rest = dropped(x.significand, shift);
  word away = how == DOWN           ? (rest != 0) & SIGN(x)
              : how == UP           ? (rest != 0) & (SIGN(x) ^ 1)
              : how == NEAREST_AWAY ? rest >> 63
                                    : (word)((how == NEAREST_EVEN) & ROUNDS_UP(kept, rest));
  long double unchanged = packed(0, x.top, x.significand | ONLY_IF(IS_NAN(x), QUIET));
  return chosen((int)shift <= 0, unchanged, copysignl(kept + away, value));
}

long double floorl(long double value) {
  return integral(value, DOWN);
}

long double ceill(long double value) {
  return integral(value, UP);
}

long double truncl(long double value) {
  return integral(value, TOWARD_ZERO);
}

long double roundl(long double value) {
  return integral(value, NEAREST_AWAY);
}

long double rintl(long double value) {
  return integral(value, NEAREST_EVEN);
}

long double nearbyintl(long double value) {
  return integral(value, NEAREST_EVEN);
}

/* A quiet NaN yields to a number, a signalling one does not. */
static long double extreme(int takes_left, long double left, long double right) {
  int signalling = (__extended_class(left) | __extended_class(right)) & 1;
  if (signalling | ((left != left) & (right != right))) {
    return left + right;
  }
  return chosen(takes_left | (right != right), left, right);
}

long double fminl(long double left, long double right) {
  return extreme(left < right, left, right);
}

long double fmaxl(long double left, long double right) {
  return extreme(left > right, left, right);
}

long double fmodl(long double value, long double divisor) {
  union extended a = {value}, b = {divisor};
  if (IS_NAN(a) | IS_NAN(b) | IS_INFINITE(a) | IS_ZERO(b)) {
    return __extended_divide(value * divisor, value * divisor);
  }
  if (fabsl(value) < fabsl(divisor)) {
    return value;
  }
  word rest = a.significand;
  unsigned distance = EXPONENT(a) - EXPONENT(b);
  for (; distance >= 64; distance -= 64) {
    rest = (word)(((double_word)rest << 64) % b.significand);
  }
  rest = (word)(((double_word)rest << distance) % b.significand);
  return rest * 0x1p-63L * packed(SIGN(a), EXPONENT(b), LEADING);
}
#endif
