/* This file is tested with --wrap, and compiled with -fwrapv. */
#include <stdint.h>

/* topic: wrap-around
 *
 * The largest value plus 1 is now the smallest.
 * expect `level + 1 < level` true: covered
 * expect `level + 1 < level` false: covered */
int wrapping_sum(int32_t level)
{
    if (level + 1 < level)
        return 1;
    return 0;
}
