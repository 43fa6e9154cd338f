/*
 * Tests of ../../../c/edge.c, written by Farkas.
 *
 * The expected values record what the code did when this file was generated.
 * A failing test means that the behaviour has changed, not that it is wrong.
 *
 * Build and run in this folder; clang takes the same flags as gcc:
 *     gcc -O0 -ffp-contract=off -o test_edge test_edge.c -lm
 *     ./test_edge      runs all tests, each in its own process
 *     ./test_edge 3    runs only test 3, without fork(), for debugging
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

/* The source under test. */
#include "../../../c/edge.c"

#include "farkas_test.h"

/* Resets the state of the previous test. Each test sets the file-scope variables itself. */
static void farkas_reset(void)
{
    farkas_differences = 0;
    farkas_index = -1;
}

static void test_edge_rises_returns_7_when_level_and_not_before(void)
{
    int result_1 = edge_rises(0);
    int result_2 = edge_rises(7);

    expect_int(result_1, 0);
    expect_int(result_2, 7);
}

static void test_edge_rises_returns_0_when_before(void)
{
    int result = edge_rises(3);

    expect_int(result, 0);
}

#define FARKAS_TEST_THAT(test, end, code) FARKAS_ROW(#test, test, end, code)
#define FARKAS_TEST(test) FARKAS_ROW(#test, test, FARKAS_RETURNS, 0)
static const struct farkas_test farkas_tests[] = {
    FARKAS_TEST(test_edge_rises_returns_7_when_level_and_not_before),
    FARKAS_TEST_THAT(test_edge_rises_returns_0_when_before, FARKAS_RETURNS, FARKAS_FRESH),
};

int main(int argc, char **argv)
{
    return farkas_main(farkas_tests, sizeof farkas_tests / sizeof farkas_tests[0], argc, argv);
}
