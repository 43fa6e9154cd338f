#include <limits.h>
#if __INT_MAX__ < 2147483647 /* the tests were generated with 32-bit int */
#undef INT_MAX
#undef INT_MIN
#define INT_MAX 2147483647
#define INT_MIN (-INT_MAX - 1)
#endif
