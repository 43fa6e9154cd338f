/*
 * Tests of ../../../c/stack.c, written by Farkas.
 *
 * The expected values record what the code did when this file was generated.
 * A failing test means that the behaviour has changed, not that it is wrong.
 *
 * Build and run in this folder; clang takes the same flags as gcc:
 *     gcc -O0 -ffp-contract=off -o test_stack test_stack.c -lm
 *     ./test_stack      runs all tests, each in its own process
 *     ./test_stack 3    runs only test 3, without fork(), for debugging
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
#include "../../../c/stack.c"
#undef malloc
#undef realloc
#undef free

#define FARKAS_WRAP_ALLOCATIONS
#include "farkas_test.h"

#if !defined(true) && (!defined(__STDC_VERSION__) || __STDC_VERSION__ < 202311L)
#define true 1
#define false 0
#endif

#define malloc farkas_malloc
#define realloc farkas_realloc
#define free farkas_free
/* Padding of the watched types; see farkas_watch_padded(). */
static const unsigned padding_of_stack[] = {16, 12, 4, 0, 0};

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

/* Fails if `s->top = NULL` is deleted. */
static void test_stack_init_sets_size(void)
{
    struct node s_0_top = {0};
    struct stack s = {.top = &s_0_top, .size = 3};

    farkas_watch_padded(s, padding_of_stack);
    farkas_watch_padded(s_0_top, padding_of_stack);

    stack_init(&s);

    expect_pointer(farkas_changed(s.top), NULL);
    expect_int(farkas_changed(s.size), 0);
    expect_rest_unchanged();
}

/* Fails if `!n` is replaced by n. */
static void test_stack_push_returns_1_when_n(void)
{
    struct stack s = {0};

    farkas_watch_padded(s, padding_of_stack);

    stack_init(&s);

    int result = stack_push(&s, 3);

    expect_int(result, 1);
    expect_object(farkas_changed(s.top));
    expect_pointer(s.top->next, NULL);
    expect_int(s.top->key, 3);
    expect_int(farkas_changed(s.size), 1);
    expect_rest_unchanged();
    expect_true(farkas_free_blocks() <= 1);
}

static void test_stack_push_returns_minus_1_when_not_n(void)
{
    struct stack s = {0};

    farkas_fail_allocations(0);
    farkas_watch_padded(s, padding_of_stack);

    stack_init(&s);

    int result = stack_push(&s, 3);

    expect_int(result, -1);
    expect_rest_unchanged();
    expect_int(farkas_free_blocks(), 0);
}

static void test_stack_second_returns_3_when_size_ge_2(void)
{
    struct stack s = {0};

    farkas_watch_padded(s, padding_of_stack);

    stack_init(&s);
    stack_push(&s, 3);
    stack_push(&s, 7);

    int result = stack_second(&s);

    expect_int(result, 3);
    expect_object(farkas_changed(s.top));
    expect_object(s.top->next);
    expect_pointer(s.top->next->next, NULL);
    expect_int(s.top->next->key, 3);
    expect_int(s.top->key, 7);
    expect_int(farkas_changed(s.size), 2);
    expect_rest_unchanged();
    expect_true(farkas_free_blocks() <= 2);
}

static void test_stack_second_returns_minus_1_when_size_lt_2(void)
{
    struct stack s = {0};

    farkas_watch_padded(s, padding_of_stack);

    stack_init(&s);
    stack_push(&s, 3);

    int result = stack_second(&s);

    expect_int(result, -1);
    expect_object(farkas_changed(s.top));
    expect_pointer(s.top->next, NULL);
    expect_int(s.top->key, 3);
    expect_int(farkas_changed(s.size), 1);
    expect_rest_unchanged();
    expect_true(farkas_free_blocks() <= 1);
}

#define FARKAS_TEST_THAT(test, end, code) FARKAS_ROW(#test, test, end, code)
#define FARKAS_TEST(test) FARKAS_ROW(#test, test, FARKAS_RETURNS, 0)
static const struct farkas_test farkas_tests[] = {
    FARKAS_TEST(test_stack_init_sets_size),
    FARKAS_TEST(test_stack_push_returns_1_when_n),
    FARKAS_TEST(test_stack_push_returns_minus_1_when_not_n),
    FARKAS_TEST(test_stack_second_returns_3_when_size_ge_2),
    FARKAS_TEST(test_stack_second_returns_minus_1_when_size_lt_2),
};
#undef malloc
#undef realloc
#undef free

int main(int argc, char **argv)
{
    return farkas_main(farkas_tests, sizeof farkas_tests / sizeof farkas_tests[0], argc, argv);
}
