/*
 * Tests of unit.c, written by Farkas.
 *
 * The expected values record what the code did when this file was generated.
 * A failing test means that the behaviour has changed, not that it is wrong.
 *
 * Build and run in this folder; clang takes the same flags as gcc:
 *     cc -c farkas_confine.c
 *     gcc -O0 -ffp-contract=off -o test_find test_find.c -lm farkas_confine.o
 *     ./test_find      runs all tests, each in its own process
 *     ./test_find 3    runs only test 3, without fork(), for debugging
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
#include "unit.c"

#include <limits.h>
#if __INT_MAX__ < 2147483647 /* the tests were generated with 32-bit int */
#undef INT_MAX
#undef INT_MIN
#define INT_MAX 2147483647
#define INT_MIN (-INT_MAX - 1)
#endif

#include "farkas_test.h"

/* Resets the state of the previous test. Each test sets the file-scope variables itself. */
static void farkas_reset(void)
{
    farkas_differences = 0;
    farkas_index = -1;
    farkas_watch_list = 0;
}

/* made by a trial */
static void test_vector_1(void)
{
    last = NULL;
    farkas_watch(last);

    struct node *result = find(NULL, -5L);

    expect_pointer(result, NULL);
    expect_rest_unchanged();
}

/* made by a trial */
static void test_vector_2(void)
{
    struct node from_next = {.value = LONG_MIN};
    struct node from = {.value = 1, .next = &from_next};

    from_next.next = &from;
    last = NULL;
    farkas_watch(last);
    farkas_watch(from);
    farkas_watch(from_next);

    struct node *result = find(&from, LONG_MIN);

    expect_pointer(result, &from_next);
    expect_pointer(farkas_changed(last), &from_next);
    expect_int(farkas_changed(from_next.value), 0);
    expect_rest_unchanged();
}

/* made by a trial */
static void test_vector_3(void)
{
    struct node from = {.next = &from};

    last = NULL;
    farkas_watch(last);
    farkas_watch(from);

    struct node *result = find(&from, 1L);

    expect_pointer(result, NULL);
    expect_rest_unchanged();
}

#define FARKAS_TEST_THAT(test, end, code) FARKAS_ROW(#test, test, end, code)
#define FARKAS_TEST(test) FARKAS_ROW(#test, test, FARKAS_RETURNS, 0)
static const struct farkas_test farkas_tests[] = {
    FARKAS_TEST(test_vector_1),
    FARKAS_TEST(test_vector_2),
    FARKAS_TEST(test_vector_3),
};

int main(int argc, char **argv)
{
    return farkas_main(farkas_tests, sizeof farkas_tests / sizeof farkas_tests[0], argc, argv);
}
