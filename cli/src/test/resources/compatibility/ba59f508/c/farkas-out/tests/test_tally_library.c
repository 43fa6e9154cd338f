/*
 * Tests of a library through its public interface, written by Farkas.
 *
 * The expected values record what the code did when this file was generated.
 * A failing test means that the behaviour has changed, not that it is wrong.
 *
 * Build and run in this folder: make test_tally_library && ./test_tally_library
 */

#include "test_tally_library.h"

static void test_tally_new_for_3(void)
{
    expect_int(sizeof(tally *), sizeof(void *));
    tally *the_tally = tally_new(3);
    expect_not_null(the_tally);
    tally_free(the_tally);
    expect_no_leaks();
}

static void test_tally_new_returns_NULL_when_allocation_1_fails(void)
{
    farkas_fail_allocation(1);
    expect_pointer(tally_new(3), NULL);
    expect_no_leaks();
}

static void test_tally_add_returns_0_for_2(void)
{
    tally *the_tally = tally_new(2);
    expect_not_null(the_tally);
    expect_int(tally_add(the_tally, 2), 0);
    expect_int(tally_sum(the_tally), 2);
    tally_free(the_tally);
    expect_no_leaks();
}

static void test_tally_add_returns_minus_1_for_13_when_limit_is_3(void)
{
    tally *the_tally = tally_new(3);
    expect_not_null(the_tally);
    expect_int(tally_add(the_tally, 13), -1);
    tally_free(the_tally);
    expect_no_leaks();
}

static void test_tally_add_returns_minus_1_for_minus_1(void)
{
    tally *the_tally = tally_new(3);
    expect_not_null(the_tally);
    expect_int(tally_add(the_tally, -1), -1);
    tally_free(the_tally);
    expect_no_leaks();
}

static void test_tally_add_returns_minus_1_for_13_when_limit_is_minus_1(void)
{
    tally *the_tally = tally_new(-1);
    expect_not_null(the_tally);
    expect_int(tally_add(the_tally, 13), -1);
    tally_free(the_tally);
    expect_no_leaks();
}

static void test_tally_add_returns_0_for_0_when_limit_is_3(void)
{
    tally *the_tally = tally_new(3);
    expect_not_null(the_tally);
    expect_int(tally_add(the_tally, 0), 0);
    tally_free(the_tally);
    expect_no_leaks();
}

static void test_tally_add_returns_0_for_0_when_limit_is_0(void)
{
    tally *the_tally = tally_new(0);
    expect_not_null(the_tally);
    expect_int(tally_add(the_tally, 0), 0);
    tally_free(the_tally);
    expect_no_leaks();
}

static void test_tally_add_returns_0_for_1(void)
{
    tally *the_tally = tally_new(2);
    expect_not_null(the_tally);
    expect_int(tally_add(the_tally, 1), 0);
    expect_int(tally_add(the_tally, 2), -1);
    tally_free(the_tally);
    expect_no_leaks();
}

static void test_tally_sum_returns_0_after_new(void)
{
    tally *the_tally = tally_new(3);
    expect_not_null(the_tally);
    expect_int(tally_sum(the_tally), 0);
    tally_free(the_tally);
    expect_no_leaks();
}

static void test_tally_save_returns_minus_1_for_path_delta(void)
{
    tally *the_tally = tally_new(1);
    expect_not_null(the_tally);
    expect_int(tally_save(the_tally, "delta"), -1);
    tally_free(the_tally);
    expect_no_leaks();
}

#define FARKAS_TEST_THAT(test, end, code) FARKAS_ROW(#test, test, end, code)
#define FARKAS_TEST(test) FARKAS_ROW(#test, test, FARKAS_RETURNS, 0)
static const struct farkas_test farkas_tests[] = {
    FARKAS_TEST(test_tally_new_for_3),
    FARKAS_TEST(test_tally_new_returns_NULL_when_allocation_1_fails),
    FARKAS_TEST(test_tally_add_returns_0_for_2),
    FARKAS_TEST(test_tally_add_returns_minus_1_for_13_when_limit_is_3),
    FARKAS_TEST(test_tally_add_returns_minus_1_for_minus_1),
    FARKAS_TEST(test_tally_add_returns_minus_1_for_13_when_limit_is_minus_1),
    FARKAS_TEST(test_tally_add_returns_0_for_0_when_limit_is_3),
    FARKAS_TEST(test_tally_add_returns_0_for_0_when_limit_is_0),
    FARKAS_TEST(test_tally_add_returns_0_for_1),
    FARKAS_TEST(test_tally_sum_returns_0_after_new),
    FARKAS_TEST(test_tally_save_returns_minus_1_for_path_delta),
};

int main(int argc, char **argv)
{
    return farkas_main(farkas_tests, sizeof farkas_tests / sizeof farkas_tests[0], argc, argv);
}
