/*
 * Tests of fee() in ../../../fee.c, written by Farkas.
 *
 * The expected values record what the code did when this file was generated.
 * A failing test means that the behaviour has changed, not that it is wrong.
 *
 * Build and run in this folder; clang takes the same flags as gcc:
 *     cc -c farkas_confine.c
 *     gcc -DLEAST=5 -O0 -ffp-contract=off -o test_fee test_fee.c -lm farkas_confine.o
 *     ./test_fee      runs all tests, each in its own process
 *     ./test_fee 3    runs only test 3, without fork(), for debugging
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
#include "../../../fee.c"

#if !defined(FARKAS_ONE_PROCESS) && !defined(FARKAS_FREESTANDING) \
    && (defined(__unix__) || defined(__APPLE__))
#define FARKAS_PROCESSES 1
#else
#define FARKAS_PROCESSES 0
#endif

/* Library functions are declared here, since headers might clash with names of the source. */
#if FARKAS_PROCESSES
extern int (dprintf)(int file, const char *format, ...);
extern int (fork)(void);
extern int (waitpid)(int process, int *status, int options);
extern unsigned int (alarm)(unsigned int seconds);
extern int (dup)(int file);
extern int (dup2)(int file, int other);
extern void (exit)(int status);
extern void *(mmap)(
    void *address, __SIZE_TYPE__ size, int protection, int flags, int file, long offset);
static int farkas_output = 1; /* where the results go */
#define farkas_print(...) dprintf(farkas_output, __VA_ARGS__)
#elif !defined(FARKAS_FREESTANDING)
extern int (printf)(const char *format, ...);
#define farkas_print(...) printf(__VA_ARGS__)
#endif

#ifndef NULL
#define NULL ((void *)0)
#endif

/* How a test's call is expected to end, with its exit status or its signal. */
enum farkas_ending { FARKAS_RETURNS, FARKAS_EXITS, FARKAS_IS_KILLED };

/* The code of a test that returns, but needs variables that no earlier test has changed. */
enum { FARKAS_FRESH = 1 };

struct farkas_test {
    const char *title;
    void (*run)(void);
    enum farkas_ending ending;
    int code;
};

#ifndef FARKAS_FREESTANDING
#define FARKAS_TEXT(text) text
#define FARKAS_ROW(title, test, ending, code) {title, test, ending, code}
#endif

#ifdef FARKAS_FREESTANDING
#include "farkas_board.h"
#else
static int farkas_differences; /* in the running test */
static int farkas_index = -1;  /* index of the array element being compared, if in a loop */
static int farkas_line;        /* line of the current expectation */

/* Reports a difference. */
#define farkas_differs(what, ...) \
    (farkas_difference(what), farkas_print(__VA_ARGS__), farkas_print("\n"))

static __attribute__((unused)) void farkas_difference(const char *what)
{
    farkas_differences++;
    farkas_print("# line %d: %s", farkas_line, what);
    if (farkas_index >= 0) {
        farkas_print(" at index %d", farkas_index);
    }
}
#endif

#if !defined(true) && (!defined(__STDC_VERSION__) || __STDC_VERSION__ < 202311L)
#define true 1
#define false 0
#endif

/* Gives a stub one row for each of its calls. */
#define farkas_plan(stub, rows) \
    (stub##_plan = (rows), stub##_planned = sizeof(rows) / sizeof((rows)[0]))
#define farkas_answers(stub, ...) FARKAS_ROWS(stub##_plan, stub##_planned, __VA_ARGS__)
#define farkas_returns(stub, value) FARKAS_ROWS(stub##_plan, stub##_planned, {.returns = value})
#define FARKAS_ROWS(plan, count, ...) \
    (plan = (__typeof__(*plan)[]){__VA_ARGS__}, count = sizeof(__typeof__(*plan)[]){__VA_ARGS__} / sizeof *plan)

#ifndef FARKAS_FREESTANDING
/* Bytes as a string literal, from shortly before a position. A negative size means a string. */
static __attribute__((unused)) const char *farkas_shown(
    const void *data, long size, unsigned long position)
{
    static char shown[4 * 60 + 9];
    const unsigned char *bytes = (const unsigned char *)data;
    long i = position > 40 ? (long)position - 40 : 0;
    long end = i + 60;
    char *to = shown + 3;
    const char *start = i > 0 ? shown : to;

    shown[0] = shown[1] = shown[2] = '.';
    for (*to++ = '"'; i < end && (size < 0 ? bytes[i] != 0 : i < size); i++) {
        if (bytes[i] == '"' || bytes[i] == '\\' || bytes[i] < ' ' || bytes[i] > '~') {
            *to++ = '\\';
        }
        if (bytes[i] >= ' ' && bytes[i] <= '~') {
            *to++ = (char)bytes[i];
        } else if (bytes[i] == '\n') {
            *to++ = 'n';
        } else {
            *to++ = 'x';
            *to++ = "0123456789abcdef"[bytes[i] >> 4];
            *to++ = "0123456789abcdef"[bytes[i] & 15];
        }
    }
    to[0] = '"';
    to[1] = to[2] = to[3] = i == end ? '.' : '\0';
    to[4] = '\0';
    return start;
}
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

#ifdef FARKAS_FREESTANDING
#define farkas_other_number(name) 0
#define farkas_other_bytes(name, size) 0
#define farkas_call_differs(stub, calls, format, ...) \
    farkas_differs(FARKAS_TEXT(stub), format, __VA_ARGS__)
#else
/* The last argument that was not as expected, and its value. */
static __attribute__((unused)) const char *farkas_other_name, *farkas_other_text;
static __attribute__((unused)) long long farkas_other_value;

static __attribute__((unused)) int farkas_other(const char *name, const char *text, long long value)
{
    farkas_other_name = name;
    farkas_other_text = text;
    farkas_other_value = value;
    return 0;
}

/* Of pointers and fractions, only the name is shown. */
#define farkas_other_number(name) \
    __builtin_choose_expr( \
        __builtin_classify_type(farkas_call->name) < 5, \
        farkas_other(#name, NULL, (long long)__builtin_choose_expr( \
            __builtin_classify_type(farkas_call->name) < 5, farkas_call->name, 0)), \
        farkas_other(#name, "different", 0))
#define farkas_other_bytes(name, size) \
    farkas_other(#name, farkas_shown((const void *)farkas_call->name, size, 0), 0)
#define farkas_call_differs(stub, calls, format, ...) \
    do { \
        if (calls == 0 || farkas_other_name == NULL) { \
            farkas_differs(stub, format " (calls: %d)", __VA_ARGS__, calls); \
        } else if (farkas_other_text == NULL) { \
            farkas_differs(stub, format ", but %s is %lld", __VA_ARGS__, farkas_other_name, \
                           farkas_other_value); \
        } else { \
            farkas_differs(stub, format ", but %s is %s", __VA_ARGS__, farkas_other_name, \
                           farkas_other_text); \
        } \
    } while (0)
#endif

/* Checks that at least one recorded call of a stub has these arguments. */
#define expect_call(stub, arguments) \
    do { \
        __typeof__(&stub##_arguments[0]) farkas_call = stub##_arguments; \
        int farkas_left = stub##_calls < 16 ? stub##_calls : 16; \
\
        for (; farkas_left > 0 && !(arguments); farkas_left--) { \
            farkas_call++; \
        } \
        farkas_line = __LINE__; \
        if (farkas_left == 0) { \
            farkas_call_differs(#stub, stub##_calls, ": expected a call with %s", \
                                FARKAS_TEXT(#arguments)); \
        } \
    } while (0)
#define farkas_with(name, value) \
    (farkas_call->name == (__typeof__(farkas_call->name))(value) || farkas_other_number(name))
#define farkas_with_near(name, value, tolerance) \
    (farkas_near(farkas_call->name, value, tolerance) || farkas_other_number(name))
#define farkas_with_start(name, bytes, shown) \
    (__builtin_memcmp((const void *)farkas_call->name, bytes, sizeof(bytes) - 1) == 0 \
     || farkas_other_bytes(name, shown))
#define farkas_with_bytes(name, bytes) farkas_with_start(name, bytes, (long)sizeof(bytes) - 1)
#define farkas_with_text(name, text) farkas_with_start(name, text "\0", -1)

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
    farkas_differences = 0;
    farkas_index = -1;
    rate_calls = rate_planned = 0;
}

/*
 * fee returns -1 for LEAST minus 1
 *   First test to cover:
 *     fee.c:5:9: amount < LEAST is true
 */
static void test_fee_01_returns_minus_1_for_LEAST_minus_1(void)
{
    int result = fee(LEAST - 1);

    expect_int(result, -1);
}

/*
 * fee returns 100 for 101
 *   First test to cover:
 *     fee.c:5:9: amount < LEAST is false
 *     fee.c:8:12: amount > 100 is true
 */
static void test_fee_02_returns_100_for_101(void)
{
    int result = fee(101);

    expect_int(result, 100);
}

/*
 * fee returns 3 for LEAST
 *   First test to cover:
 *     fee.c:8:12: amount > 100 is false
 *   Fails if `amount < LEAST` on line 5 is replaced by amount <= LEAST.
 */
static void test_fee_03_returns_3_for_LEAST(void)
{
    farkas_returns(rate, 3);

    int result = fee(LEAST);

    expect_int(result, 3);
    expect_call(rate, farkas_with(day, 1));
}

/*
 * fee returns 3 for 100
 *   Fails if `amount > 100` on line 8 is replaced by amount >= 100.
 */
static void test_fee_04_returns_3_for_100(void)
{
    farkas_returns(rate, 3);

    int result = fee(100);

    expect_int(result, 3);
    expect_call(rate, farkas_with(day, 1));
}

static const struct farkas_test farkas_tests[] = {
    FARKAS_ROW("fee returns -1 for LEAST minus 1", test_fee_01_returns_minus_1_for_LEAST_minus_1, FARKAS_RETURNS, 0),
    FARKAS_ROW("fee returns 100 for 101", test_fee_02_returns_100_for_101, FARKAS_RETURNS, 0),
    FARKAS_ROW("fee returns 3 for LEAST", test_fee_03_returns_3_for_LEAST, FARKAS_RETURNS, 0),
    FARKAS_ROW("fee returns 3 for 100", test_fee_04_returns_3_for_100, FARKAS_RETURNS, 0),
};

#ifdef FARKAS_FREESTANDING
int main(int argc, char **argv)
{
    return farkas_main(farkas_tests, sizeof farkas_tests / sizeof farkas_tests[0], argc, argv);
}
#else
/* Time limit for one test, in seconds. */
#ifndef FARKAS_SECONDS
#define FARKAS_SECONDS 60
#endif

/* The number of the only test to run, for targets without a command line; 0 for all. */
#ifndef FARKAS_ONLY
#define FARKAS_ONLY 0
#endif

#if FARKAS_PROCESSES
/* The progress of the child process, in shared memory. The exit status is not enough,
 * because the source under test may exit with any status. */
#if !defined(__linux__)
#define FARKAS_SHARED 0x1001 /* MAP_SHARED | MAP_ANONYMOUS */
#elif (defined(__mips__) || defined(__xtensa__)) && !defined(__i386__) && !defined(__x86_64__)
#define FARKAS_SHARED 0x801
#else
#define FARKAS_SHARED 0x21
#endif

enum { FARKAS_RUNNING, FARKAS_ALL_EQUAL, FARKAS_DIFFERENT };

static volatile int *farkas_progress;

static int farkas_share_progress(void)
{
    if (farkas_progress == NULL) {
        void *page = mmap(NULL, sizeof(int), 3 /* read and write */, FARKAS_SHARED, -1, 0);

        if (page == (void *)-1) {
            return 0;
        }
        farkas_progress = (volatile int *)page;
    }
    *farkas_progress = FARKAS_RUNNING;
    return 1;
}

/* Runs one test in a child process. Returns whether it passed. */
static int farkas_run(const struct farkas_test *test)
{
    int status = 0;
    int child = farkas_share_progress() ? fork() : -1;
    int signal;
    int ended;

    if (child == 0) {
        dup2(2, 1); /* keep the output of the source apart from the results */
        alarm(FARKAS_SECONDS);
        farkas_reset();
        test->run();
        *farkas_progress = farkas_differences == 0 ? FARKAS_ALL_EQUAL : FARKAS_DIFFERENT;
        exit(0);
    }
    if (child < 0 || waitpid(child, &status, 0) != child) {
        farkas_print("# could not start a process for this test\n");
        return 0;
    }
    signal = status & 0x7f;
    status = status >> 8 & 0xff;
    ended = *farkas_progress != FARKAS_RUNNING;
    if (test->ending == FARKAS_IS_KILLED && signal == test->code && !ended) {
        return 1;
    }
    if (signal != 0) {
        farkas_print("# killed by signal %d%s\n", signal, signal == 14 ? ": timed out" : "");
        return 0;
    }
    if (test->ending == FARKAS_EXITS && status == test->code && !ended) {
        return 1;
    }
    if (!ended || status != 0) {
        farkas_print("# exited with status %d\n", status);
        return 0;
    }
    if (test->ending != FARKAS_RETURNS) {
        farkas_print("# returned unexpectedly\n");
        return 0;
    }
    return *farkas_progress == FARKAS_ALL_EQUAL;
}
#endif

/* Runs one test in this process. Returns whether it passed. */
static int farkas_run_here(const struct farkas_test *test)
{
    farkas_reset();
    test->run();
#ifdef FARKAS_SOURCE_PRINTS
    farkas_print("\n"); /* the source may have left its last line open */
#endif
    return farkas_differences == 0 && test->ending == FARKAS_RETURNS;
}

int main(int argc, char **argv)
{
    int count = (int)(sizeof farkas_tests / sizeof farkas_tests[0]);
    int only = FARKAS_ONLY;
    int failed = 0;
    int skipped = 0;
    int i;

#if FARKAS_PROCESSES
    farkas_output = dup(1);
#endif
    if (argc > 1) {
        const char *digit;

        only = 0;
        for (digit = argv[1]; *digit >= '0' && *digit <= '9' && only <= count; digit++) {
            only = only * 10 + (*digit - '0');
        }
    }
    if (argc > 1 || only != 0) {
        if (only < 1 || only > count) {
            farkas_print("usage: %s [number of a test, 1 to %d]\n", argc > 0 ? argv[0] : "", count);
            return 2;
        }
    } else {
        farkas_print("1..%d\n", count);
    }
    for (i = only > 0 ? only - 1 : 0; i < (only > 0 ? only : count); i++) {
        const struct farkas_test *test = &farkas_tests[i];
        int passed;

#if FARKAS_PROCESSES
        passed = only > 0 ? farkas_run_here(test) : farkas_run(test);
#else
        if (only == 0 && (test->ending != FARKAS_RETURNS || test->code == FARKAS_FRESH)) {
            farkas_print("ok %d - %s # SKIP it needs its own process\n", i + 1, test->title);
            skipped++;
            continue;
        }
        passed = farkas_run_here(test);
#endif
        farkas_print("%s %d - %s\n", passed ? "ok" : "not ok", i + 1, test->title);
        failed += !passed;
    }
    if (skipped > 0) {
        farkas_print("# skipped %d of %d tests; run each by its number\n", skipped, count);
    }
    return failed > 0;
}
#endif
