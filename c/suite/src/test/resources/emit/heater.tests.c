/*
 * Tests of regulate() in unit.c, written by Farkas.
 *
 * The expected values record what the code did when this file was generated.
 * A failing test means that the behaviour has changed, not that it is wrong.
 *
 * Build and run in this folder; clang takes the same flags as gcc:
 *     cc -c farkas_confine.c
 *     gcc -O0 -ffp-contract=off -o test_regulate test_regulate.c -lm farkas_confine.o
 *     ./test_regulate      runs all tests, each in its own process
 *     ./test_regulate 3    runs only test 3, without fork(), for debugging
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

/* Writes a stub's output through a pointer argument. */
static __attribute__((noinline)) void farkas_write(void *to, const volatile void *from, unsigned long size)
{
    if (to != NULL) {
        __builtin_memcpy(to, (const void *)from, size);
    }
}

/* Gives a stub one row for each of its calls. */
#define farkas_plan(stub, rows) \
    (stub##_plan = (rows), stub##_planned = sizeof(rows) / sizeof((rows)[0]))
#define farkas_answers(stub, ...) FARKAS_ROWS(stub##_plan, stub##_planned, __VA_ARGS__)
#define farkas_returns(stub, value) FARKAS_ROWS(stub##_plan, stub##_planned, {.returns = value})
#define FARKAS_ROWS(plan, count, ...) \
    (plan = (__typeof__(*plan)[]){__VA_ARGS__}, count = sizeof(__typeof__(*plan)[]){__VA_ARGS__} / sizeof *plan)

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

#define expect_not_null(actual) \
    (farkas_line = __LINE__, farkas_expect_not_null(FARKAS_TEXT(#actual), (const void *)(actual)))

static void farkas_expect_not_null(const char *what, const void *actual)
{
    if (actual == NULL) {
        farkas_differs(what, ": expected a non-NULL pointer, got NULL");
    }
}

/*
 * Stubs for functions that have no source here. Each counts its calls, and records the arguments
 * of the first 16. A call returns and writes what its row in the test's plan says.
 * Calls beyond the plan return zero and write nothing.
 */

/* Stub for heater_switch(): it does nothing. */
static int heater_switch_calls;
static struct { int on; } heater_switch_arguments[16];

void heater_switch(int on)
{
    if (heater_switch_calls < 16) {
        heater_switch_arguments[heater_switch_calls].on = on;
    }
    heater_switch_calls++;
}

/* Stub for sensor_read(). */
struct sensor_read_call {
    int returns;
    int writes_out;
    struct reading to_out;
};
static const struct sensor_read_call *sensor_read_plan;
static int sensor_read_planned, sensor_read_calls;
static struct { int channel; const void *out; } sensor_read_arguments[16];

int sensor_read(int channel, struct reading *out)
{
    static const struct sensor_read_call nothing;
    const struct sensor_read_call *farkas_call = &nothing;

    if (sensor_read_calls < sensor_read_planned) {
        farkas_call = &sensor_read_plan[sensor_read_calls];
    }
    if (sensor_read_calls < 16) {
        sensor_read_arguments[sensor_read_calls].channel = channel;
        sensor_read_arguments[sensor_read_calls].out = (const void *)out;
    }
    sensor_read_calls++;
    if (farkas_call->writes_out) {
        farkas_write((void *)out, &farkas_call->to_out, sizeof farkas_call->to_out);
    }
    return farkas_call->returns;
}

/* Stub for function pointers that do not point to a function of the source. */
struct pointer_stub_1_call {
    int returns;
};
static const struct pointer_stub_1_call *pointer_stub_1_plan;
static int pointer_stub_1_planned, pointer_stub_1_calls;
static struct { int argument1; } pointer_stub_1_arguments[16];

static int pointer_stub_1(int argument1)
{
    static const struct pointer_stub_1_call nothing;
    const struct pointer_stub_1_call *farkas_call = &nothing;

    if (pointer_stub_1_calls < pointer_stub_1_planned) {
        farkas_call = &pointer_stub_1_plan[pointer_stub_1_calls];
    }
    if (pointer_stub_1_calls < 16) {
        pointer_stub_1_arguments[pointer_stub_1_calls].argument1 = argument1;
    }
    pointer_stub_1_calls++;
    return farkas_call->returns;
}

/* Resets the state of the previous test. Each test sets the file-scope variables itself. */
static void farkas_reset(void)
{
    farkas_differences = 0;
    farkas_index = -1;
    heater_switch_calls = 0;
    sensor_read_calls = sensor_read_planned = 0;
    pointer_stub_1_calls = pointer_stub_1_planned = 0;
}

/*
 * vector 1
 *   made by a trial
 */
static void test_regulate_1(void)
{
    farkas_answers(sensor_read,
        {.returns = -1},
        {.returns = 0, .writes_out = 1, .to_out = {.celsius = -12, .quality = 200}});

    int result = regulate(2, NULL);

    expect_int(result, -12);
    expect_int(heater_switch_calls, 1);
    expect_int(heater_switch_arguments[0].on, 1);
    expect_int(sensor_read_calls, 2);
    expect_int(sensor_read_arguments[0].channel, 2);
    expect_not_null(sensor_read_arguments[0].out);
    expect_int(sensor_read_arguments[1].channel, 2);
    expect_not_null(sensor_read_arguments[1].out);
    expect_int(pointer_stub_1_calls, 0);
}

/*
 * vector 2
 *   made by a trial
 */
static void test_regulate_2(void)
{
    farkas_answers(sensor_read, {.returns = -1}, {.returns = -1}, {.returns = -1});
    farkas_returns(pointer_stub_1, 42);

    int result = regulate(0, pointer_stub_1);

    expect_int(result, 42);
    expect_int(heater_switch_calls, 0);
    expect_int(sensor_read_calls, 3);
    expect_int(sensor_read_arguments[0].channel, 0);
    expect_not_null(sensor_read_arguments[0].out);
    expect_int(sensor_read_arguments[1].channel, 0);
    expect_not_null(sensor_read_arguments[1].out);
    expect_int(sensor_read_arguments[2].channel, 0);
    expect_not_null(sensor_read_arguments[2].out);
    expect_int(pointer_stub_1_calls, 1);
    expect_int(pointer_stub_1_arguments[0].argument1, 7);
}

static const struct farkas_test farkas_tests[] = {
    FARKAS_ROW("vector 1", test_regulate_1, FARKAS_RETURNS, 0),
    FARKAS_ROW("vector 2", test_regulate_2, FARKAS_RETURNS, 0),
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
