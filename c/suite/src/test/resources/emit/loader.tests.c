/*
 * Tests of unit.c, written by Farkas.
 *
 * The expected values record what the code did when this file was generated.
 * A failing test means that the behaviour has changed, not that it is wrong.
 *
 * Build and run in this folder; clang takes the same flags as gcc:
 *     cc -c farkas_confine.c
 *     gcc -O0 -ffp-contract=off -o test_load test_load.c -lm farkas_confine.o
 *     ./test_load      runs all tests, each in its own process
 *     ./test_load 3    runs only test 3, without fork(), for debugging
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
#include "unit.c"
#undef malloc
#undef realloc
#undef free

#define FARKAS_WRAP_ALLOCATIONS
#include "farkas_test.h"

#define malloc farkas_malloc
#define realloc farkas_realloc
#define free farkas_free
/* Padding of the watched types; see farkas_watch_padded(). */
static const unsigned padding_of_block[] = {16, 4, 4, 0, 0};

/* Resets the state of the previous test. Each test sets the file-scope variables itself. */
static void farkas_reset(void)
{
    farkas_differences = 0;
    farkas_index = -1;
    farkas_watch_list = 0;
    farkas_failing_count = 0;
    farkas_allocations = 0;
    farkas_input_count = 0;
}

/* made by a trial */
static void test_vector_1(void)
{
    char b_data[8] = {0};
    struct block b = {.data = b_data};

    farkas_input(b_data);
    farkas_input(b);
    farkas_watch_padded(b, padding_of_block);
    farkas_watch(b_data);

    int result = load(&b, 5);

    expect_int(result, 0);
    expect_int(farkas_changed(b.size), 5);
    expect_not_null(farkas_changed(b.data));
    expect_rest_unchanged();
}

/* made by a trial */
static void test_vector_2(void)
{
    struct block b = {0};

    farkas_input(b);
    farkas_fail_allocations(0);
    farkas_watch_padded(b, padding_of_block);

    int result = load(&b, 8);

    expect_int(result, -1);
    expect_rest_unchanged();
}

/* made by a trial */
/* The call exits with status 3. */
static void test_vector_3(void)
{
    int result = load(NULL, -1);
    (void)result;
}

/* made by a trial */
/* The call ends with signal 6. */
static void test_vector_4(void)
{
    int result = load(NULL, 1001);
    (void)result;
}

#define FARKAS_TEST_THAT(test, end, code) FARKAS_ROW(#test, test, end, code)
#define FARKAS_TEST(test) FARKAS_ROW(#test, test, FARKAS_RETURNS, 0)
static const struct farkas_test farkas_tests[] = {
    FARKAS_TEST(test_vector_1),
    FARKAS_TEST(test_vector_2),
    FARKAS_TEST_THAT(test_vector_3, FARKAS_EXITS, 3),
    FARKAS_TEST_THAT(test_vector_4, FARKAS_IS_KILLED, 6),
};
#undef malloc
#undef realloc
#undef free

int main(int argc, char **argv)
{
    return farkas_main(farkas_tests, sizeof farkas_tests / sizeof farkas_tests[0], argc, argv);
}
