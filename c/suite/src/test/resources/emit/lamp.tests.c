/*
 * Tests of unit.c, written by Farkas.
 *
 * The expected values record what the code did when this file was generated.
 * A failing test means that the behaviour has changed, not that it is wrong.
 *
 * Build and run in this folder; clang takes the same flags as gcc:
 *     cc -c farkas_confine.c
 *     gcc -O0 -ffp-contract=off -o test_lamp_toggle test_lamp_toggle.c -lm farkas_confine.o
 *     ./test_lamp_toggle      runs all tests, each in its own process
 *     ./test_lamp_toggle 3    runs only test 3, without fork(), for debugging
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

#if !defined(true) && (!defined(__STDC_VERSION__) || __STDC_VERSION__ < 202311L)
#define true 1
#define false 0
#endif

/* Like farkas_changed(), for a bit-field. */
#define farkas_changed_bits(object, member) \
    __extension__({ \
        __typeof__(object) farkas_others; \
\
        __builtin_memset((void *)&farkas_others, 0xff, sizeof farkas_others); \
        farkas_others.member = 0; \
        farkas_accept_bits(&(object), (const unsigned char *)&farkas_others, sizeof farkas_others); \
        (long long)(object).member; \
    })

static void farkas_accept_bits(const volatile void *part, const unsigned char *others, unsigned long size)
{
    struct farkas_watched *watched;
    unsigned long i;

    for (watched = farkas_watch_list; watched; watched = watched->next) {
        __UINTPTR_TYPE__ at = (__UINTPTR_TYPE__)part - (__UINTPTR_TYPE__)watched->bytes;

        for (i = 0; at < watched->size && i < size; i++, at++) {
            watched->before[at] ^= (unsigned char)((watched->before[at] ^ watched->bytes[at]) & ~others[i]);
        }
    }
}

/* Padding of the watched types; see farkas_watch_padded(). */
static const unsigned padding_of_lamp[] = {4, 1, 1, 0, 0};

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
    farkas_clear(lamps);
    port = 0;
    ticks = 0xffffffffu;
    locked = false;
    farkas_watch_padded(lamps, padding_of_lamp);
    farkas_watch(port);
    farkas_watch(ticks);
    farkas_watch(locked);

    int result = lamp_toggle(3, false);

    expect_int(result, -1);
    expect_int(farkas_changed(ticks), 0);
    expect_rest_unchanged();
}

/* made by a trial */
static void test_vector_2(void)
{
    farkas_clear(lamps);
    lamps[1].on = 1;
    lamps[1].dim = -1;
    lamps[1].hours = 12345;
    port = 128;
    ticks = 0;
    locked = true;
    farkas_watch_padded(lamps, padding_of_lamp);
    farkas_watch(port);
    farkas_watch(ticks);
    farkas_watch(locked);

    int result = lamp_toggle(1, true);

    expect_int(result, 1);
    expect_int(farkas_changed_bits(lamps[1], on), 0);
    expect_int(farkas_changed_bits(lamps[1], dim), -3);
    expect_int(farkas_changed(port), 130);
    expect_int(farkas_changed(ticks), 1);
    expect_rest_unchanged();
}

#define FARKAS_TEST_THAT(test, end, code) FARKAS_ROW(#test, test, end, code)
#define FARKAS_TEST(test) FARKAS_ROW(#test, test, FARKAS_RETURNS, 0)
static const struct farkas_test farkas_tests[] = {
    FARKAS_TEST(test_vector_1),
    FARKAS_TEST_THAT(test_vector_2, FARKAS_RETURNS, FARKAS_FRESH),
};

int main(int argc, char **argv)
{
    return farkas_main(farkas_tests, sizeof farkas_tests / sizeof farkas_tests[0], argc, argv);
}
