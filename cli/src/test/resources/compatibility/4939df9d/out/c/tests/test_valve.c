/*
 * Tests of ../../../c/valve.c, written by Farkas.
 *
 * The expected values record what the code did when this file was generated.
 * A failing test means that the behaviour has changed, not that it is wrong.
 *
 * Build and run in this folder; clang takes the same flags as gcc:
 *     gcc -O0 -ffp-contract=off -o test_valve test_valve.c -lm
 *     ./test_valve      runs all tests, each in its own process
 *     ./test_valve 3    runs only test 3, without fork(), for debugging
 *
 * Where fork() is available, tests are isolated and may exit, abort or hang.
 * Without fork(), or with -DFARKAS_ONE_PROCESS, all tests run in one process. Each test
 * then sets the file-scope variables that the function uses, static locals keep their
 * values, and tests that end the process are skipped.
 */

/* The source under test. */
#include "../../../c/valve.c"

#include "farkas_test.h"

#if !defined(true) && (!defined(__STDC_VERSION__) || __STDC_VERSION__ < 202311L)
#define true 1
#define false 0
#endif

/*
 * Stub for read_pressure(), which has no source here.
 * Each call follows the plan of the running test. Calls beyond the plan
 * return zero and write nothing.
 */
struct read_pressure_call {
    int returns;
};

static const struct read_pressure_call *read_pressure_plan;
static int read_pressure_planned;
static int read_pressure_calls;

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

/* The calls of all stubs in the running test. */
static int farkas_stub_calls(void)
{
    return read_pressure_calls;
}

/* Resets the state of the previous test. Each test sets the file-scope variables itself. */
static void farkas_reset(void)
{
    farkas_differences = 0;
    farkas_index = -1;
    read_pressure_calls = 0;
    read_pressure_planned = 0;
    farkas_watch_list = 0;
}

/* valve_step: read_pressure() > 5 is false */
static void test_valve_step_read_pressure_gt_5_false(void)
{
    struct valve valve = {0};

    farkas_watch(valve);

    int result = valve_step(&valve);

    expect_int(result, 0);
    expect_int(read_pressure_calls, 1);
    expect_int(farkas_stub_calls(), 1);
    expect_rest_unchanged();
}

/* valve_step: read_pressure() > 5 is true */
static void test_valve_step_read_pressure_gt_5_true(void)
{
    struct valve valve = {0};
    struct read_pressure_call read_pressure_rows[] = {{.returns = 6}};

    read_pressure_plan = read_pressure_rows;
    read_pressure_planned = 1;
    farkas_watch(valve);

    int result = valve_step(&valve);

    expect_int(result, 80);
    expect_int(farkas_changed(valve.position), 80);
    expect_int(read_pressure_calls, 1);
    expect_int(farkas_stub_calls(), 1);
    expect_rest_unchanged();
}

static const struct farkas_test farkas_tests[] = {
    {"valve_step: read_pressure() > 5 is false", test_valve_step_read_pressure_gt_5_false, FARKAS_RETURNS, 0},
    {"valve_step: read_pressure() > 5 is true", test_valve_step_read_pressure_gt_5_true, FARKAS_RETURNS, 0},
};

int main(int argc, char **argv)
{
    return farkas_main(farkas_tests, sizeof farkas_tests / sizeof farkas_tests[0], argc, argv);
}
