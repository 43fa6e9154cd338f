/*
 * Tests of ../../tally.c, written by Farkas.
 *
 * The expected values record what the code did when this file was generated.
 * A failing test means that the behaviour has changed, not that it is wrong.
 *
 * Build and run in this folder; clang takes the same flags as gcc:
 *     gcc -O0 -ffp-contract=off -o test_tally test_tally.c -lm
 *     ./test_tally      runs all tests, each in its own process
 *     ./test_tally 3    runs only test 3, without fork(), for debugging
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
#define malloc farkas_malloc
#define realloc farkas_realloc
#define free farkas_free
#define fclose farkas_stub_fclose
#define fopen farkas_stub_fopen
#include "../../tally.c"
#undef malloc
#undef realloc
#undef free
#undef fclose
#undef fopen

#include "test_tally.h"

static void test_tally_new_returns_pointer_for_3(void)
{
    struct tally *result = tally_new(3);

    expect_object(result);
    expect_int(result->limit, 3);
    expect_int(tally_sum(result), 0);
    tally_free(result);
    expect_int(farkas_free_blocks(), 0);
}

static void test_tally_new_returns_NULL_when_allocation_1_fails(void)
{
    farkas_fail_allocations(0);

    struct tally *result = tally_new(3);

    expect_pointer(result, NULL);
    expect_int(farkas_free_blocks(), 0);
}

static void test_tally_sum_returns_3(void)
{
    struct tally t = {.sum = 3};

    int result = tally_sum(&t);

    expect_int(result, 3);
}

static void test_tally_save_returns_0(void)
{
    struct tally t = {0};
    char path[1] = "";
    FILE *fopen_2 = farkas_stream();

    farkas_returns(fopen, fopen_2);

    int result = tally_save(&t, path);

    expect_int(result, 0);
    expect_call(fclose, farkas_with(stream, fopen_2));
    expect_call(fopen, farkas_with_text(filename_text, "") && farkas_with_text(modes_text, "w"));
}

static void test_tally_save_returns_minus_1_when_fopen_returns_NULL(void)
{
    struct tally t = {0};
    char path[1] = "";

    farkas_returns(fopen, NULL);

    int result = tally_save(&t, path);

    expect_int(result, -1);
    expect_call(fopen, farkas_with_text(filename_text, "") && farkas_with_text(modes_text, "w"));
}

#define FARKAS_TEST_THAT(test, end, code) FARKAS_ROW(#test, test, end, code)
#define FARKAS_TEST(test) FARKAS_ROW(#test, test, FARKAS_RETURNS, 0)
static const struct farkas_test farkas_tests[] = {
    FARKAS_TEST(test_tally_new_returns_pointer_for_3),
    FARKAS_TEST(test_tally_new_returns_NULL_when_allocation_1_fails),

    FARKAS_TEST(test_tally_sum_returns_3),

    FARKAS_TEST(test_tally_save_returns_0),
    FARKAS_TEST(test_tally_save_returns_minus_1_when_fopen_returns_NULL),
};
#undef malloc
#undef realloc
#undef free
#undef fclose
#undef fopen

int main(int argc, char **argv)
{
    return farkas_main(farkas_tests, sizeof farkas_tests / sizeof farkas_tests[0], argc, argv);
}
