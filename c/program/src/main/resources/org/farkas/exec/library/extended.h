/* The x87 format of long double: a significand of 64 bits whose leading bit is stored, and above
 * it the "top": 15 bits of exponent and the sign (Intel SDM, volume 1, 4.2.2). */

typedef uint64_t word;
#ifdef __SIZEOF_INT128__
typedef unsigned __int128 double_word;
#else
typedef unsigned _BitInt(128) double_word;
#endif

union extended {
  long double value;
  struct {
    word significand;
    uint16_t top;
  };
};

#define BIAS 16383u
#define ALL_ONES 0x7fffu
#define LEADING ((word)1 << 63)
#define QUIET ((word)1 << 62)

#define SIGN(x) ((unsigned)(x).top >> 15)
#define FIELD(x) ((x).top & ALL_ONES)
/* Biased. Exponents are computed as unsigned numbers, which need no checks for overflow. */
#define EXPONENT(x) (FIELD(x) | (FIELD(x) == 0))
#define IS_ZERO(x) ((FIELD(x) == 0) & ((x).significand == 0))
#define IS_INFINITE(x) ((FIELD(x) == ALL_ONES) & ((x).significand == LEADING))
/* No operation gives such bits; the processor treats them much like a NaN. */
#define IS_INVALID(x) ((FIELD(x) != 0) & ((x).significand < LEADING))
#define IS_NAN(x) (((FIELD(x) == ALL_ONES) & ((x).significand != LEADING)) | IS_INVALID(x))

/* Choices without a branch, so that an operation is one path. Conditions are 0 or 1. */
#define ONLY_IF(condition, value) (-(word)(condition) & (value))
#define CHOOSE(condition, yes, no) (ONLY_IF(condition, (yes) ^ (no)) ^ (no))

/* 63 for zero. */
#define LEADING_ZEROS(x) ((unsigned)__builtin_clzll((x) | 1) & 63)
#define SHIFTED_RIGHT(x, count) ONLY_IF((count) < 64, (x) >> ((count) & 63))

static inline long double packed(word sign, word field, word significand) {
  union extended result;
  result.significand = significand;
  result.top = (uint16_t)(sign << 15 | field);
  return result.value;
}

static inline long double chosen(int condition, long double yes, long double no) {
  union extended a = {yes}, b = {no};
  return packed(0, CHOOSE(condition, a.top, b.top), CHOOSE(condition, a.significand, b.significand));
}

/* The word of bits that a shift to the right drops; its last bit stands for all further ones. */
static inline word dropped(word x, unsigned count) {
  unsigned beyond = count - 64;
  word far = SHIFTED_RIGHT(x, beyond);
  far |= (far << (beyond & 63)) != x;
  return CHOOSE(count < 64, x << 1 << (~count & 63), far);
}

/* 1 if a number with this rest is rounded up: to the nearest, and of two such to the even one. */
#define ROUNDS_UP(kept, rest) (((rest) | ((kept) & 1)) > LEADING)
