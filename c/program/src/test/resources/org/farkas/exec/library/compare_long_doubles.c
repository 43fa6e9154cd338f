/* long double: the operators against the processor, the functions against the C library. */
#include "comparison.h"

#define REAL long double
#define BITS unsigned __int128
#define OWN_BITS 79
#define FRACTION_BITS 63
#define F(x) x##l
#define M(x) model_##x##l
#define ISNAN isnanl
#define ISINF isinfl
#define FINITE finitel
#define MODEL_ISNAN model_isnanl
#define MODEL_ISINF model_isinfl
#define MODEL_FINITE model_finitel
#define COMPARE compare_common_functions

union parts {
  REAL value;
  struct {
    uint64_t significand;
    uint16_t top;
  };
};

static REAL of_bits(BITS bits) {
  union parts x = {.significand = (uint64_t)bits << 1 >> 1, .top = bits >> 63};
  x.significand |= (uint64_t)((x.top & 0x7fff) != 0) << 63;
  return x.value;
}

static BITS bits_of(REAL value) {
  union parts x = {value};
  return (BITS)x.top << 63 | x.significand << 1 >> 1;
}

#include "compare_floating.h"

REAL model___extended_add(REAL, REAL), model___extended_subtract(REAL, REAL);
REAL model___extended_multiply(REAL, REAL), model___extended_divide(REAL, REAL);
REAL model___extended_root(REAL), model___extended_of_integer(uint64_t, int);
REAL model___extended_widen(uint64_t, int, int);
int model___extended_compare(REAL, REAL), model___extended_class(REAL);
uint64_t model___extended_to_integer(REAL, int, int), model___extended_narrow(REAL, int, int);

static int identical(REAL left, REAL right) {
  return memcmp(&left, &right, 10) == 0;
}

/* Runs of ones and zeros, which make carries and ties. */
static uint64_t pattern(void) {
  uint64_t bits = below(3) ? 0 : random_bits();
  for (int runs = below(4); runs > 0; runs--) {
    bits ^= UINT64_MAX >> below(64);
  }
  return bits;
}

/* Often near another number, or near the limits of one of the three formats. */
static REAL operand(REAL other) {
  static const int limits[] = {0, 16383, 8191, -8191, 1023, -1022, 127, -126};
  if (below(4) == 0) {
    return any_real();
  }
  unsigned top = below(2) ? bits_of(other) >> 63 : 16383 + limits[below(8)];
  top += (below(2) ? below(141) - 70 : below(3) - 1) + (below(2) << 15);
  return of_bits((BITS)top << 63 | pattern() >> 1);
}

static REAL sometimes_invalid(REAL value) {
  union parts x = {value};
  x.significand ^= (uint64_t)(below(30) == 0) << 63;
  return x.value;
}

#define EXACT(name, theirs, ...) SAME(name, identical(model_##name(__VA_ARGS__), theirs))

__attribute__((no_sanitize("float-divide-by-zero"))) static void operators(REAL x, REAL y) {
  EXACT(__extended_add, x + y, x, y);
  EXACT(__extended_subtract, x - y, x, y);
  EXACT(__extended_multiply, x * y, x, y);
  EXACT(__extended_divide, x / y, x, y);
  EXACT(__extended_root, sqrtl(x), x);
  SAME(__extended_compare, model___extended_compare(x, y) == (x == y ? 1 : x > y ? 2 : x < y ? 4 : 8));
}

static void conversions(REAL x) {
  union { double value; uint64_t bits; } d = {x};
  union { float value; uint32_t bits; } f = {x};
  SAME(__extended_narrow, model___extended_narrow(x, 11, 52) == d.bits);
  SAME(__extended_narrow, model___extended_narrow(x, 8, 23) == f.bits);
  f.bits = d.bits = pattern();
  EXACT(__extended_widen, d.value, d.bits, 11, 52);
  EXACT(__extended_widen, f.value, f.bits, 8, 23);
  EXACT(__extended_of_integer, d.bits, d.bits, 0);
  EXACT(__extended_of_integer, (int64_t)d.bits, d.bits, 1);
  int is_signed = below(2), bits = 8 << below(4);
  REAL end = ldexpl(1, bits - is_signed);
  if (x < end && x > (is_signed ? -end : 0) - 1) {
    uint64_t whole = is_signed ? (uint64_t)(int64_t)x : (uint64_t)x;
    SAME(__extended_to_integer, model___extended_to_integer(x, is_signed, bits) == whole);
  } else {
    UNDEFINED(__extended_to_integer, model___extended_to_integer(x, is_signed, bits));
  }
}

#define FUNCTION(name, ...)                      \
  do {                                           \
    MODEL(name);                                 \
    EXACT(name, name(__VA_ARGS__), __VA_ARGS__); \
  } while (0)

static void functions(REAL x, REAL y) {
  FUNCTION(fabsl, x);
  FUNCTION(copysignl, x, y);
  FUNCTION(sqrtl, x);
  FUNCTION(floorl, x);
  FUNCTION(ceill, x);
  FUNCTION(truncl, x);
  FUNCTION(roundl, x);
  FUNCTION(rintl, x);
  FUNCTION(nearbyintl, x);
  FUNCTION(fmodl, x, y);
  if (x != 0 || y != 0) { /* which of two zeros is left to the library */
    FUNCTION(fminl, x, y);
    FUNCTION(fmaxl, x, y);
  }
  int size = isinf(x) ? 3 : isnormal(x) ? 2 : x != 0;
  int class = isnan(x) ? !issignaling(x) : signbit(x) ? 5 - size : 6 + size;
  SAME(__extended_class, model___extended_class(x) == 1 << class);
}

void compare_long_doubles(int rounds) {
  compare_common_functions(rounds);
  for (int i = 0; i < 500 * rounds; i++) {
    REAL x = operand(1), y = operand(x);
    operators(sometimes_invalid(x), sometimes_invalid(y));
    conversions(sometimes_invalid(x));
    functions(x, y);
  }
}
