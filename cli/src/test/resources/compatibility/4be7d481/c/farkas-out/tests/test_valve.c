/*
 * Tests of ../../valve.c, written by Farkas.
 *
 * The expected values record what the code did when this file was generated.
 * A failing test means that the behaviour has changed, not that it is wrong.
 *
 * Build and run in this folder; clang takes the same flags as gcc:
 *     gcc -DLIMIT=80 -O0 -ffp-contract=off -o test_valve test_valve.c -lm
 *     ./test_valve      runs all tests, each in its own process
 *     ./test_valve 3    runs only test 3, without fork(), for debugging
 *
 * Where fork() is available, tests are isolated and may exit, abort or hang.
 * Without fork(), or with -DFARKAS_ONE_PROCESS, all tests run in one process. Tests
 * that end it are then skipped, and so are tests that need the initial value of a
 * variable that an earlier test uses. -DFARKAS_ONLY=3 runs only test 3.
 *
 * A cross-compiler builds this file for a board: see 'farkas run --help'.
 */

/* Without an operating system, or with -DFARKAS_BOARD=1, the suite runs on a board. */
#if defined(FARKAS_BOARD) ? FARKAS_BOARD \
    : !(defined(__unix__) || defined(__linux__) || defined(__APPLE__) || defined(_WIN32))
#define FARKAS_FREESTANDING
#endif

/* The source under test. Its compiler warnings are suppressed here. */
#pragma GCC diagnostic push
#if !defined(__clang__)
#pragma GCC diagnostic ignored "-Wtype-limits"
#endif
#if defined(__clang__)
#pragma GCC diagnostic ignored "-Wtautological-constant-out-of-range-compare"
#endif
#include "../../valve.c"
#pragma GCC diagnostic pop

#include "farkas_test.h"

/*
 * Stubs for functions that have no source here. Each counts its calls, and records the arguments
 * of the first 16. A call returns and writes what its row in the test's plan says.
 * Calls beyond the plan return zero and write nothing.
 */

/* Stub for read_pressure(). */
struct read_pressure_call {
    int returns;
};
static const struct read_pressure_call *read_pressure_plan;
static int read_pressure_planned, read_pressure_calls;

int read_pressure(void)
{
    static const struct read_pressure_call nothing;
    const struct read_pressure_call *farkas_call = &nothing;

    if (read_pressure_calls < read_pressure_planned) {
        farkas_call = &read_pressure_plan[read_pressure_calls];
    }
    read_pressure_calls++;
    return farkas_call->returns;
}

/* Resets the state of the previous test. Each test sets the file-scope variables itself. */
static void farkas_reset(void)
{
    farkas_differences = 0;
    farkas_index = -1;
    read_pressure_calls = read_pressure_planned = 0;
}

// @requirement SRS-1
static void test_valve_opening_returns_3_when_read_pressure_le_LIMIT(void)
{
    expect_int(LIMIT, 80);
    farkas_returns(read_pressure, LIMIT);

    int result = valve_opening(3);

    expect_int(result, 3);
}

static void test_valve_opening_returns_0_when_read_pressure_gt_LIMIT(void)
{
    farkas_returns(read_pressure, LIMIT + 1);

    int result = valve_opening(3);

    expect_int(result, 0);
}

#define FARKAS_TEST_THAT(test, end, code) FARKAS_ROW(#test, test, end, code)
#define FARKAS_TEST(test) FARKAS_ROW(#test, test, FARKAS_RETURNS, 0)
static const struct farkas_test farkas_tests[] = {
    FARKAS_TEST(test_valve_opening_returns_3_when_read_pressure_le_LIMIT),
    FARKAS_TEST(test_valve_opening_returns_0_when_read_pressure_gt_LIMIT),
};

int main(int argc, char **argv)
{
    return farkas_main(farkas_tests, sizeof farkas_tests / sizeof farkas_tests[0], argc, argv);
}
