/*
 * Tests of unit.c, written by Farkas.
 *
 * The expected values record what the code did when this file was generated.
 * A failing test means that the behaviour has changed, not that it is wrong.
 *
 * Build and run in this folder; clang takes the same flags as gcc:
 *     cc -c farkas_confine.c
 *     gcc -O0 -ffp-contract=off -o test_scale test_scale.c -lm farkas_confine.o
 *     ./test_scale      runs all tests, each in its own process
 *     ./test_scale 3    runs only test 3, without fork(), for debugging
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

#include "farkas_test.h"

/* Padding of the watched types; see farkas_watch_padded(). */
static const unsigned padding_of_message[] = {16, 4, 4, 0, 0};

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
    struct message m = {.payload.number = 0.1};

    ratio = 0.0f;
    farkas_watch(ratio);

    double result = scale(m, -0.0f, NULL);

    expect_double(result, -0.0);
    expect_double(farkas_changed(ratio), -0.0f);
    expect_rest_unchanged();
}

/* made by a trial */
static void test_vector_2(void)
{
    struct message m = {.payload.raw = 0x7ff0000000000000ull};
    struct message out = {0};

    ratio = 1.4e-45f;
    farkas_watch(ratio);
    farkas_watch_padded(out, padding_of_message);

    double result = scale(m, farkas_float(0xffa00001u), &out);

    expect_double(result, __builtin_nan(""));
    expect_double(farkas_changed(ratio), __builtin_nanf(""));
    farkas_ignore(out.payload);
    expect_unsigned(out.payload.raw, 0xfffc000020000000ull);
    expect_rest_unchanged();
}

/* made by a trial */
static void test_vector_3(void)
{
    struct message m = {.kind = TEXT};
    struct message out = {.kind = 9, .payload.raw = 0x7ff8000000000000ull};

    ratio = 0.0f;
    farkas_watch(ratio);
    farkas_watch_padded(out, padding_of_message);

    double result = scale(m, 1.0e10f, &out);

    expect_double(result, 1.0e10);
    expect_double(farkas_changed(ratio), 1.0e10f);
    expect_int(farkas_changed(out.kind), TEXT);
    farkas_ignore(out.payload);
    expect_unsigned(out.payload.raw, 0);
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
