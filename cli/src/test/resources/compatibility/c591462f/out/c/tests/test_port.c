/*
 * Tests of ../../../c/port.c, written by Farkas.
 *
 * The expected values record what the code did when this file was generated.
 * A failing test means that the behaviour has changed, not that it is wrong.
 *
 * Build and run in this folder; clang takes the same flags as gcc:
 *     gcc -O0 -ffp-contract=off -o test_port test_port.c -lm
 *     ./test_port      runs all tests, each in its own process
 *     ./test_port 3    runs only test 3, without fork(), for debugging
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
#include "../../../c/port.c"
#pragma GCC diagnostic pop

#include "farkas_test.h"

/*
 * Stubs for functions that have no source here. Each counts its calls, and records the arguments
 * of the first 16. A call returns and writes what its row in the test's plan says.
 * Calls beyond the plan return zero and write nothing.
 */

/* Stub for port_wait(): it does nothing. */
static int port_wait_calls;

void port_wait(void)
{
    port_wait_calls++;
}

/* The stub calls of the running test, except those of stubs that only return a value. */
static int farkas_stub_calls(void)
{
    return port_wait_calls;
}

/* Resets the state of the previous test. Each test sets the file-scope variables itself. */
static void farkas_reset(void)
{
    farkas_differences = 0;
    farkas_index = -1;
    port_wait_calls = 0;
    farkas_watch_list = 0;
}

/* Fails if `return 0` is replaced by return 1. */
static void test_port_hook_returns_0(void)
{
    int result = port_hook();

    expect_int(result, 0);
}

static void test_port_send_returns_0_when_not_port_hook(void)
{
    char frame[2] = {0};
    int handle = 0;

    port_status = 3;
    port_busy = 7;
    farkas_watch(port_status);
    farkas_watch(port_busy);
    farkas_watch(frame);

    int result = port_send(frame, &handle);

    expect_int(result, 0);
    expect_int(farkas_changed(port_status), 0);
    expect_int(farkas_changed(port_busy), 0);
    expect_int(port_wait_calls, 1);
    expect_int(farkas_stub_calls(), 1);
    expect_rest_unchanged();
}

static void test_port_speed_returns_9600_when_code_le_300(void)
{
    int result = port_speed(0);

    expect_int(result, 9600);
}

#define FARKAS_TEST_THAT(test, end, code) FARKAS_ROW(#test, test, end, code)
#define FARKAS_TEST(test) FARKAS_ROW(#test, test, FARKAS_RETURNS, 0)
static const struct farkas_test farkas_tests[] = {
    FARKAS_TEST(test_port_hook_returns_0),
    FARKAS_TEST(test_port_send_returns_0_when_not_port_hook),
    FARKAS_TEST(test_port_speed_returns_9600_when_code_le_300),
};

int main(int argc, char **argv)
{
    return farkas_main(farkas_tests, sizeof farkas_tests / sizeof farkas_tests[0], argc, argv);
}
