/* Masking MC/DC. Each comment derives the verdicts from the C standard and from the definition of
 * the criterion. A condition's target counts only if no later operand masks the condition. */
#include <stdint.h>

/* topic: reachability
 *
 * 11 and 0 take the two sides of the outer test. No number is above 10 and below 5.
 * expect `x > 10` true: covered
 * expect `x > 10` false: covered
 * expect `x < 5` true: infeasible
 * expect `x < 5` false: covered */
int nested(int16_t x)
{
    if (x > 10) {
        if (x < 5)
            return 2;
        return 1;
    }
    return 0;
}

/* 3 is odd, so multiplying by it permutes the numbers modulo 2^32. Only 0x12345678 passes the
 * first test. Twice a number is even modulo 2^32, so none passes the second.
 * expect `key * 3u == 0x369D0368u` true: covered
 * expect `key * 3u == 0x369D0368u` false: covered
 * expect `key * 2u == 7u` true: infeasible
 * expect `key * 2u == 7u` false: covered */
int single_input(uint32_t key)
{
    if (key * 3u == 0x369D0368u)
        return 1;
    if (key * 2u == 7u)
        return 2;
    return 0;
}

/* A byte has at most eight bits set, and 255 has eight.
 * expect `bit < 8` true: covered
 * expect `bit < 8` false: covered
 * expect `ones > 8` true: infeasible
 * expect `ones > 8` false: covered
 * expect `ones == 8` true: covered
 * expect `ones == 8` false: covered */
int after_loop(uint8_t byte)
{
    int ones = 0;
    int bit;
    for (bit = 0; bit < 8; bit++)
        ones += (byte >> bit) & 1;
    if (ones > 8)
        return 2;
    if (ones == 8)
        return 1;
    return 0;
}

/* The two low bits give 0 to 3. The default takes 1 and 3.
 * expect `case 0` taken: covered
 * expect `case 2` taken: covered
 * expect `case 4` taken: infeasible
 * expect `default` taken: covered */
int labels(uint8_t mode)
{
    switch (mode & 3) {
    case 0:
        return 10;
    case 2:
        return 20;
    case 4:
        return 30;
    default:
        return 40;
    }
}

/* The cell changes if both pointers point to it, which C allows.
 * expect `*one == 2` true: covered
 * expect `*one == 2` false: covered */
int aliases(int16_t *one, int16_t *other)
{
    *one = 1;
    *other = 2;
    if (*one == 2)
        return 1;
    return 0;
}

/* topic: masking
 *
 * The conditions are independent. p decides only in the rows T-T and FF-, and q only in FTT and
 * FF-, so the suite needs these three rows.
 * expect `p` true: covered
 * expect `p` false: covered
 * expect `q` true: covered
 * expect `q` false: covered
 * expect `r` true: covered
 * expect `r` false: covered
 * expect `(p || q) && r` row T-T: covered
 * expect `(p || q) && r` row FTT: covered
 * expect `(p || q) && r` row FF-: covered */
int independent(uint8_t p, uint8_t q, uint8_t r)
{
    if ((p || q) && r)
        return 1;
    return 0;
}

/* The first condition is true for 6. But the second is then false, and masks it.
 * expect `m > 5` true: infeasible
 * expect `m > 5` false: covered
 * expect `m < 3` true: infeasible
 * expect `m < 3` false: covered */
int masked_by_and(int16_t m)
{
    if (m > 5 && m < 3)
        return 1;
    return 0;
}

/* The first condition is false for 0. But the second is then true, and masks it.
 * expect `n > 5` true: covered
 * expect `n > 5` false: infeasible
 * expect `n < 9` true: covered
 * expect `n < 9` false: infeasible */
int masked_by_or(int16_t n)
{
    if (n > 5 || n < 9)
        return 1;
    return 0;
}

/* The feasible rows are TT--, TFF-, F-TT and F-TF. The third condition is unmasked in TFF- and in
 * F-TT, so masking MC/DC is complete. pairs.c has the same decision under unique-cause MC/DC.
 * expect `s > 0` true: covered
 * expect `s > 0` false: covered
 * expect `t` true: covered
 * expect `t` false: covered
 * expect `s <= 0` true: covered
 * expect `s <= 0` false: covered
 * expect `u` true: covered
 * expect `u` false: covered */
int coupled(int16_t s, uint8_t t, uint8_t u)
{
    if ((s > 0 && t) || (s <= 0 && u))
        return 1;
    return 0;
}

/* topic: wrap-around
 *
 * The sum is computed as an int, so it is larger. Converted to a byte, 255 + 1 is 0.
 * expect `small + 1 < small` true: infeasible
 * expect `small + 1 < small` false: covered
 * expect `next < small` true: covered
 * expect `next < small` false: covered */
int promotion(uint8_t small)
{
    uint8_t next = (uint8_t)(small + 1);
    if (small + 1 < small)
        return 2;
    if (next < small)
        return 1;
    return 0;
}

/* Unsigned arithmetic is modulo 2^32, so the largest value passes.
 * expect `ticks + 1u < ticks` true: covered
 * expect `ticks + 1u < ticks` false: covered */
int unsigned_sum(uint32_t ticks)
{
    if (ticks + 1u < ticks)
        return 1;
    return 0;
}

/* The sum is smaller only after a signed overflow. That is undefined, so it covers nothing.
 * expect `level + 1 < level` true: infeasible
 * expect `level + 1 < level` false: covered */
int signed_sum(int32_t level)
{
    if (level + 1 < level)
        return 1;
    return 0;
}

/* topic: faults
 *
 * The divisor is zero for 7.
 * expect finding division by zero: found */
int quotient(uint8_t parts)
{
    return 100 / (parts - 7);
}

/* topic: stubs
 *
 * These functions have no source. Each call may return any value of its type, and may write
 * through its pointer. */
uint8_t read_sensor(void);
void read_status(uint8_t *status);

/* expect `first != second` true: covered
 * expect `first != second` false: covered
 * expect `first + second > 510` true: infeasible
 * expect `first + second > 510` false: covered */
int two_readings(void)
{
    uint8_t first = read_sensor();
    uint8_t second = read_sensor();
    if (first + second > 510)
        return 2;
    if (first != second)
        return 1;
    return 0;
}

/* expect `status == 42` true: covered
 * expect `status == 42` false: covered */
int written_by_stub(void)
{
    uint8_t status = 0;
    read_status(&status);
    if (status == 42)
        return 1;
    return 0;
}
