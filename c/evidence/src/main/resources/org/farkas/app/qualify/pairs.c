/* Unique-cause MC/DC. A condition needs two rows that differ in it and in the outcome, and in no
 * other condition that both evaluate. */
#include <stdint.h>

/* topic: MC/DC pairs
 *
 * The pairs are F- with TT, and TF with TT.
 * expect `x > 0` independent: covered
 * expect `x < 10` independent: covered
 * expect `x > 0 && x < 10` row F-: covered
 * expect `x > 0 && x < 10` row TF: covered
 * expect `x > 0 && x < 10` row TT: covered */
int in_range(int16_t x)
{
    if (x > 0 && x < 10)
        return 1;
    return 0;
}

/* The feasible rows are TT-- and F-TT, which are true, and TFF- and F-TF, which are false. TT--
 * pairs with F-TF for the first condition, and with TFF- for the second. F-TT pairs with F-TF for
 * the fourth. The third cannot change unless the first does, so it has no pair.
 * expect `s > 0` independent: covered
 * expect `t` independent: covered
 * expect `s <= 0` independent: infeasible
 * expect `u` independent: covered
 * expect `(s > 0 && t) || (s <= 0 && u)` row TT--: covered
 * expect `(s > 0 && t) || (s <= 0 && u)` row TFF-: covered
 * expect `(s > 0 && t) || (s <= 0 && u)` row F-TT: covered
 * expect `(s > 0 && t) || (s <= 0 && u)` row F-TF: covered */
int without_pair(int16_t s, uint8_t t, uint8_t u)
{
    if ((s > 0 && t) || (s <= 0 && u))
        return 1;
    return 0;
}
