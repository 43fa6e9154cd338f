/*
 * Tests of band() in ../../../fee.c, written by Farkas.
 *
 * The expected values record what the code did when this file was generated.
 * A failing test means that the behaviour has changed, not that it is wrong.
 *
 * The tests are for cmocka.
 * Build and run them in this folder; clang takes the same flags as gcc:
 *     cc -c farkas_confine.c
 *     gcc -DLEAST=5 -O0 -ffp-contract=off $(pkg-config --cflags cmocka) \
 *         -o test_band test_band.c $(pkg-config --libs cmocka) -lm farkas_confine.o
 *     ./test_band    runs all tests; CMOCKA_TEST_FILTER and CMOCKA_MESSAGE_OUTPUT work as usual
 *
 * A test whose call ends the process runs in its own process. All tests do so if state,
 * such as a static local, would otherwise carry over between tests. Without fork(), or
 * with -DFARKAS_ONE_PROCESS, these tests are skipped.
 */

/* The source under test. */
#include "../../../fee.c"

#if !defined(FARKAS_ONE_PROCESS) && !defined(FARKAS_FREESTANDING) \
    && (defined(__unix__) || defined(__APPLE__))
#define FARKAS_PROCESSES 1
#else
#define FARKAS_PROCESSES 0
#endif

/* Library functions are declared here, since headers might clash with names of the source. */
extern int (atexit)(void (*function)(void));
extern void (_exit)(int status);
#if FARKAS_PROCESSES
extern int (fork)(void);
extern int (waitpid)(int process, int *status, int options);
extern unsigned int (alarm)(unsigned int seconds);
extern void (exit)(int status);
extern void *(mmap)(
    void *address, __SIZE_TYPE__ size, int protection, int flags, int file, long offset);
#endif

#ifndef NULL
#define NULL ((void *)0)
#endif

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <cmocka.h>
#undef expect_double /* cmocka 2.0 has a macro of this name for mocks */

static int farkas_index = -1; /* index of the array element being compared, if in a loop */
static __attribute__((unused)) int farkas_line; /* line of the current expectation */
static char farkas_message[1000];

#define FARKAS_TEXT(text) text

/* Describes the value being compared. */
static __attribute__((unused)) const char *farkas_where(const char *what)
{
    if (farkas_index >= 0) {
        __builtin_snprintf(farkas_message, sizeof farkas_message, "%s at index %d", what,
                           farkas_index);
    } else {
        __builtin_snprintf(farkas_message, sizeof farkas_message, "%s", what);
    }
    return farkas_message;
}

/* Reports a difference. */
#define farkas_differs(what, ...) \
    do { \
        unsigned long farkas_used = __builtin_strlen(farkas_where(what)); \
\
        __builtin_snprintf(farkas_message + farkas_used, sizeof farkas_message - farkas_used, \
                           __VA_ARGS__); \
        farkas_fail(farkas_message); \
    } while (0)

#define farkas_fail(message) (print_error("%s\n", message), _fail(__FILE__, farkas_line))

#if !defined(true) && (!defined(__STDC_VERSION__) || __STDC_VERSION__ < 202311L)
#define true 1
#define false 0
#endif

#define expect_int(actual, expected) \
    (farkas_line = __LINE__, \
     farkas_expect_int(FARKAS_TEXT(#actual), (long long)(actual), \
                       FARKAS_TEXT(#expected), (long long)(expected)))

static void farkas_expect_int(
    const char *what, long long actual, const char *name, long long expected)
{
    if (actual != expected) {
        farkas_differs(what, ": expected %s (%lld), got %lld", name, expected, actual);
    }
}

/*
 * Stubs for functions that have no source here. Each counts its calls, and records the arguments
 * of the first 16. A call returns and writes what its row in the test's plan says.
 * Calls beyond the plan return zero and write nothing.
 */

/* Stub for rate(). */
struct rate_call {
    int returns;
};
static const struct rate_call *rate_plan;
static int rate_planned, rate_calls;
static struct { int day; } rate_arguments[16];

int rate(int day)
{
    static const struct rate_call nothing;
    const struct rate_call *farkas_call = &nothing;

    if (rate_calls < rate_planned) {
        farkas_call = &rate_plan[rate_calls];
    }
    if (rate_calls < 16) {
        rate_arguments[rate_calls].day = day;
    }
    rate_calls++;
    return farkas_call->returns;
}

/* Resets the state of the previous test. Each test sets the file-scope variables itself. */
static void farkas_reset(void)
{
    farkas_index = -1;
    rate_calls = rate_planned = 0;
}

/*
 * band returns 0 for 4
 *   First test to cover:
 *     fee.c:13:9: level > 20 is false
 *     fee.c:16:12: level > 4 is false
 */
static void test_band_01_returns_0_for_4(void **farkas_state)
{
    (void)farkas_state;

    int result = band(4);

    expect_int(result, 0);
}

/*
 * band returns 1 for 5
 *   First test to cover:
 *     fee.c:16:12: level > 4 is true
 */
static void test_band_02_returns_1_for_5(void **farkas_state)
{
    (void)farkas_state;

    int result = band(5);

    expect_int(result, 1);
}

/* A test whose call ends the process must not look like the end of all tests. */
static int farkas_inside; /* whether the running test is expected to return */

static void farkas_at_exit(void)
{
    if (farkas_inside) {
        _exit(112);
    }
}

static void farkas_enter(void)
{
    static int registered;

    if (!registered) {
        registered = 1;
        atexit(farkas_at_exit);
    }
    farkas_reset();
    farkas_inside = 1;
}

static void farkas_leave(void)
{
    farkas_inside = 0;
}

static int farkas_setup(void **state)
{
    (void)state;
    farkas_enter();
    return 0;
}

static int farkas_teardown(void **state)
{
    (void)state;
    farkas_leave();
    return 0;
}

int main(void)
{
    static const struct CMUnitTest tests[] = {
        {"band returns 0 for 4", test_band_01_returns_0_for_4, farkas_setup, farkas_teardown, NULL},
        {"band returns 1 for 5", test_band_02_returns_1_for_5, farkas_setup, farkas_teardown, NULL},
    };

    return cmocka_run_group_tests_name("band", tests, NULL, NULL) != 0;
}
