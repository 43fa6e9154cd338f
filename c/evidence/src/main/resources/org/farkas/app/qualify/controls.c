/* Negative controls. The tests and the certificate are generated with BROKEN set to 0. The
 * self-check then sets it to 1, and runs the tests. */
#include <stdint.h>

#define BROKEN 0

/* The tests of these three functions must report a difference. */
int wrong_result(void) { return 1 + BROKEN; }

void wrong_output(uint8_t *cell) { *cell = 5 + BROKEN; }

void set_valve(uint8_t position);
void wrong_call(void) { set_valve(7 + BROKEN); }

/* This test must not pass. A board without a fault handler reports a timeout. */
int trapping(void)
{
#if BROKEN && defined __GNUC__
    __builtin_trap();
#elif BROKEN
    extern void abort(void);
    abort();
#endif
    return 1;
}

/* This test must end at the time limit. */
int hanging(void)
{
#if BROKEN
    volatile int running = 1;
    while (running) {
    }
#endif
    return 1;
}

/* topic: negative controls
 *
 * This test runs after the others, and must still pass. The checker must reject three forgeries of
 * the certificate: an edited one, one that claims the false outcome, and one for the old source.
 * expect `half > 127` true: infeasible
 * expect `half > 127` false: covered */
int unchanged(uint8_t byte)
{
    int half = byte / 2;
    if (half > 127)
        return 1;
    return 0;
}
