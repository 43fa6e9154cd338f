/*
 * Tests of ../../../c/share.c, written by Farkas.
 *
 * The expected values record what the code did when this file was generated.
 * A failing test means that the behaviour has changed, not that it is wrong.
 *
 * Build and run in this folder; clang takes the same flags as gcc:
 *     gcc -O0 -ffp-contract=off -o test_share test_share.c -lm
 *     ./test_share      runs all tests, each in its own process
 *     ./test_share 3    runs only test 3, without fork(), for debugging
 *
 * Where fork() is available, tests are isolated and may exit, abort or hang.
 * Without fork(), or with -DFARKAS_ONE_PROCESS, all tests run in one process. Each test
 * then sets the file-scope variables that the function uses, static locals keep their
 * values, and tests that end the process are skipped.
 */

/* The source under test. Its compiler warnings are suppressed here. */
#pragma GCC diagnostic push
#if !defined(__clang__)
#pragma GCC diagnostic ignored "-Wtype-limits"
#endif
#if defined(__clang__)
#pragma GCC diagnostic ignored "-Wtautological-constant-out-of-range-compare"
#endif
#include "../../../c/share.c"
#pragma GCC diagnostic pop

#include "farkas_test.h"

#if !defined(true) && (!defined(__STDC_VERSION__) || __STDC_VERSION__ < 202311L)
#define true 1
#define false 0
#endif

/* Resets the state of the previous test. Each test sets the file-scope variables itself. */
static void farkas_reset(void)
{
    farkas_differences = 0;
    farkas_index = -1;
}

/* share: parts > 300 is false */
static void test_share_parts_gt_300_false(void)
{
    int result = share(1);

    expect_int(result, 60);
}

static const struct farkas_test farkas_tests[] = {
    {"share: parts > 300 is false", test_share_parts_gt_300_false, FARKAS_RETURNS, 0},
};

int main(int argc, char **argv)
{
    return farkas_main(farkas_tests, sizeof farkas_tests / sizeof farkas_tests[0], argc, argv);
}
