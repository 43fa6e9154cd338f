/*
 * Tests of thermostat() in ../../../thermostat.c, written by Farkas.
 *
 * The expected values are a snapshot of what the code did when this file was
 * written. A difference says that the behaviour has changed, not which is right.
 *
 * Build and run in this file's folder; clang takes the same flags as gcc:
 *     gcc -O0 -ffp-contract=off -o test_thermostat test_thermostat.c -lm
 *     ./test_thermostat      runs all, each in a process of its own
 *     ./test_thermostat 3    runs the third alone, in this process: for a debugger
 *
 * No run sees what another left behind, and each may exit, abort or hang, where
 * there is fork(). Elsewhere, or with -DFARKAS_ONE_PROCESS, all run in one process:
 * each sets the file-scope variables that the function uses, but static locals stay
 * as they are, and tests that end their process are skipped.
 */

/* The source under test. */
#include "../../../thermostat.c"

#if !defined(FARKAS_ONE_PROCESS) && (defined(__unix__) || defined(__APPLE__))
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
#else
extern int (printf)(const char *format, ...);
#define farkas_print(...) printf(__VA_ARGS__)
#endif

#ifndef NULL
#define NULL ((void *)0)
#endif

static int farkas_differences; /* in the running test */
static int farkas_index = -1;  /* of the array's element that is being compared, if in a loop */
static int farkas_line;        /* of the expectation that is being compared */

/* Tells of a difference. */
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

#if !defined(true) && (!defined(__STDC_VERSION__) || __STDC_VERSION__ < 202311L)
#define true 1
#define false 0
#endif

/* What a stub writes through a pointer that it is given. */
static __attribute__((noinline)) void farkas_write(void *to, const volatile void *from, unsigned long size)
{
    if (to != NULL) {
        __builtin_memcpy(to, (const void *)from, size);
    }
}

#define expect_int(actual, expected) \
    (farkas_line = __LINE__, \
     farkas_expect_int(#actual, (long long)(actual), #expected, (long long)(expected)))

static void farkas_expect_int(
    const char *what, long long actual, const char *name, long long expected)
{
    if (actual != expected) {
        farkas_differs(what, ": expected %s (%lld), got %lld", name, expected, actual);
    }
}

#define expect_not_null(actual) \
    (farkas_line = __LINE__, farkas_expect_not_null(#actual, (const void *)(actual)))

static void farkas_expect_not_null(const char *what, const void *actual)
{
    if (actual == NULL) {
        farkas_differs(what, ": expected a pointer to something, got NULL");
    }
}

/* How a test's call is expected to end, with its exit status or its signal. */
enum farkas_ending { FARKAS_RETURNS, FARKAS_EXITS, FARKAS_IS_KILLED };

struct farkas_test {
    const char *title;
    void (*run)(void);
    enum farkas_ending ending;
    int code;
};

/*
 * sensor_read() has no source here.
 * Each call does what the running test has planned for it; calls behind the plan
 * return zero and write nothing.
 */
struct sensor_read_call {
    int returns;
    int writes_value;
    int to_value;
};

static const struct sensor_read_call *sensor_read_plan;
static int sensor_read_planned;
static int sensor_read_calls;
/* The arguments of its first 16 calls. */
static struct {
    int channel;
    const void *value;
} sensor_read_arguments[16];

int sensor_read(int channel, int *value)
{
    static const struct sensor_read_call nothing;
    const struct sensor_read_call *farkas_call = &nothing;

    if (sensor_read_calls < sensor_read_planned) {
        farkas_call = &sensor_read_plan[sensor_read_calls];
    }
    if (sensor_read_calls < 16) {
        sensor_read_arguments[sensor_read_calls].channel = channel;
        sensor_read_arguments[sensor_read_calls].value = (const void *)value;
    }
    sensor_read_calls++;
    if (farkas_call->writes_value) {
        farkas_write((void *)value, &farkas_call->to_value, sizeof farkas_call->to_value);
    }
    return farkas_call->returns;
}

/* Forgets what the run before has set; file-scope variables are set by each itself. */
static void farkas_reset(void)
{
    farkas_differences = 0;
    farkas_index = -1;
    sensor_read_calls = 0;
    sensor_read_planned = 0;
    __builtin_memset(sensor_read_arguments, 0, sizeof sensor_read_arguments);
}

/*
 * channel < 0 is true
 *   There for what no test before it covers:
 *     thermostat.c:19:9: channel < 0 is true
 */
static void test_thermostat_01_channel_lt_0_true(void)
{
    heating = 0;

    int result = thermostat(-1, 0);

    expect_int(result, -1);
    expect_int(heating, 0);
    expect_int(sensor_read_calls, 0);
}

/*
 * channel < 0 is false
 *   There for what no test before it covers:
 *     thermostat.c:19:9: channel < 0 is false
 *     thermostat.c:19:24: channel > 3 is false
 *     thermostat.c:22:12: status != 0 is true
 *     thermostat.c:22:12: status != 0 is false
 *     thermostat.c:22:27: tries < MAX_TRIES is true
 *     thermostat.c:26:9: status != 0 is false
 *     thermostat.c:26:24: tries > MAX_TRIES is false
 *     thermostat.c:30:9: value < -400 is false
 *     thermostat.c:30:25: value > 1250 is false
 *     thermostat.c:34:9: target > 1000 is false
 *     thermostat.c:37:10: heating is false
 *     thermostat.c:37:21: value < target is false
 *     thermostat.c:39:16: heating is false
 *     thermostat.c:42:12: heating is false
 */
static void test_thermostat_02_channel_lt_0_false(void)
{
    heating = 0;

    int result = thermostat(0, 0);

    expect_int(result, 0);
    expect_int(heating, 0);
    expect_int(sensor_read_calls, 1);
    expect_int(sensor_read_arguments[0].channel, 0);
    expect_not_null(sensor_read_arguments[0].value);
}

/*
 * channel > 3 is true
 *   There for what no test before it covers:
 *     thermostat.c:19:24: channel > 3 is true
 */
static void test_thermostat_03_channel_gt_3_true(void)
{
    heating = 0;

    int result = thermostat(10, 0);

    expect_int(result, -1);
    expect_int(heating, 0);
    expect_int(sensor_read_calls, 0);
}

/*
 * tries < MAX_TRIES is false
 *   There for what no test before it covers:
 *     thermostat.c:22:27: tries < MAX_TRIES is false
 *     thermostat.c:26:9: status != 0 is true
 */
static void test_thermostat_04_tries_lt_max_tries_false(void)
{
    struct sensor_read_call sensor_read_rows[] = {
        {.returns = 1, .writes_value = 1, .to_value = 0},
        {.returns = 1, .writes_value = 1, .to_value = 0},
        {.returns = 1, .writes_value = 1, .to_value = 0},
    };

    heating = 0;
    sensor_read_plan = sensor_read_rows;
    sensor_read_planned = 3;

    int result = thermostat(0, 0);

    expect_int(result, -2);
    expect_int(heating, 0);
    expect_int(sensor_read_calls, 3);
    expect_int(sensor_read_arguments[0].channel, 0);
    expect_not_null(sensor_read_arguments[0].value);
    expect_int(sensor_read_arguments[1].channel, 0);
    expect_not_null(sensor_read_arguments[1].value);
    expect_int(sensor_read_arguments[2].channel, 0);
    expect_not_null(sensor_read_arguments[2].value);
}

/*
 * value < -400 is true
 *   There for what no test before it covers:
 *     thermostat.c:30:9: value < -400 is true
 */
static void test_thermostat_05_value_lt_minus_400_true(void)
{
    struct sensor_read_call sensor_read_rows[] = {
        {.returns = 0, .writes_value = 1, .to_value = -401},
        {.returns = 0, .writes_value = 1, .to_value = 0},
        {.returns = 0, .writes_value = 1, .to_value = 0},
    };

    heating = 0;
    sensor_read_plan = sensor_read_rows;
    sensor_read_planned = 3;

    int result = thermostat(0, 0);

    expect_int(result, -3);
    expect_int(heating, 0);
    expect_int(sensor_read_calls, 1);
    expect_int(sensor_read_arguments[0].channel, 0);
    expect_not_null(sensor_read_arguments[0].value);
}

/*
 * value > 1250 is true
 *   There for what no test before it covers:
 *     thermostat.c:30:25: value > 1250 is true
 */
static void test_thermostat_06_value_gt_1250_true(void)
{
    struct sensor_read_call sensor_read_rows[] = {
        {.returns = 1, .writes_value = 1, .to_value = 0},
        {.returns = 1, .writes_value = 1, .to_value = 0},
        {.returns = 0, .writes_value = 1, .to_value = 1251},
    };

    heating = 0;
    sensor_read_plan = sensor_read_rows;
    sensor_read_planned = 3;

    int result = thermostat(0, 0);

    expect_int(result, -3);
    expect_int(heating, 0);
    expect_int(sensor_read_calls, 3);
    expect_int(sensor_read_arguments[0].channel, 0);
    expect_not_null(sensor_read_arguments[0].value);
    expect_int(sensor_read_arguments[1].channel, 0);
    expect_not_null(sensor_read_arguments[1].value);
    expect_int(sensor_read_arguments[2].channel, 0);
    expect_not_null(sensor_read_arguments[2].value);
}

/*
 * target > 1000 is true
 *   There for what no test before it covers:
 *     thermostat.c:34:9: target > 1000 is true
 *     thermostat.c:37:10: heating is true
 *     thermostat.c:39:16: heating is true
 *     thermostat.c:39:27: value >= target is false
 *     thermostat.c:42:12: heating is true
 */
static void test_thermostat_07_target_gt_1000_true(void)
{
    heating = 1;

    int result = thermostat(0, 1001);

    expect_int(result, 1);
    expect_int(heating, 1);
    expect_int(sensor_read_calls, 1);
    expect_int(sensor_read_arguments[0].channel, 0);
    expect_not_null(sensor_read_arguments[0].value);
}

/*
 * value < target is true
 *   There for what no test before it covers:
 *     thermostat.c:37:21: value < target is true
 */
static void test_thermostat_08_value_lt_target_true(void)
{
    heating = 0;

    int result = thermostat(0, 1);

    expect_int(result, 1);
    expect_int(heating, 1);
    expect_int(sensor_read_calls, 1);
    expect_int(sensor_read_arguments[0].channel, 0);
    expect_not_null(sensor_read_arguments[0].value);
}

/*
 * value >= target is true
 *   There for what no test before it covers:
 *     thermostat.c:39:27: value >= target is true
 */
static void test_thermostat_09_value_ge_target_true(void)
{
    heating = 1;

    int result = thermostat(0, 0);

    expect_int(result, 0);
    expect_int(heating, 0);
    expect_int(sensor_read_calls, 1);
    expect_int(sensor_read_arguments[0].channel, 0);
    expect_not_null(sensor_read_arguments[0].value);
}

static const struct farkas_test farkas_tests[] = {
    {"channel < 0 is true", test_thermostat_01_channel_lt_0_true, FARKAS_RETURNS, 0},
    {"channel < 0 is false", test_thermostat_02_channel_lt_0_false, FARKAS_RETURNS, 0},
    {"channel > 3 is true", test_thermostat_03_channel_gt_3_true, FARKAS_RETURNS, 0},
    {"tries < MAX_TRIES is false", test_thermostat_04_tries_lt_max_tries_false, FARKAS_RETURNS, 0},
    {"value < -400 is true", test_thermostat_05_value_lt_minus_400_true, FARKAS_RETURNS, 0},
    {"value > 1250 is true", test_thermostat_06_value_gt_1250_true, FARKAS_RETURNS, 0},
    {"target > 1000 is true", test_thermostat_07_target_gt_1000_true, FARKAS_RETURNS, 0},
    {"value < target is true", test_thermostat_08_value_lt_target_true, FARKAS_RETURNS, 0},
    {"value >= target is true", test_thermostat_09_value_ge_target_true, FARKAS_RETURNS, 0},
};

/* Seconds that one test may take. */
#ifndef FARKAS_SECONDS
#define FARKAS_SECONDS 60
#endif

#if FARKAS_PROCESSES
/*
 * How far the process of a test came, in memory that it shares with this one: its exit status says
 * nothing of it, since the source may exit with any.
 */
#if !defined(__linux__)
#define FARKAS_SHARED 0x1001 /* MAP_SHARED | MAP_ANONYMOUS */
#elif defined(__mips__) || defined(__xtensa__)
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

/* Runs one test in a process of its own; returns whether all was as expected. */
static int farkas_run(const struct farkas_test *test)
{
    int status = 0;
    int child = farkas_share_progress() ? fork() : -1;
    int signal;
    int ended;

    if (child == 0) {
        dup2(2, 1); /* what the source prints is no result */
        alarm(FARKAS_SECONDS);
        farkas_reset();
        test->run();
        *farkas_progress = farkas_differences == 0 ? FARKAS_ALL_EQUAL : FARKAS_DIFFERENT;
        exit(0);
    }
    if (child < 0 || waitpid(child, &status, 0) != child) {
        farkas_print("# no process could be made for this test\n");
        return 0;
    }
    signal = status & 0x7f;
    status = status >> 8 & 0xff;
    ended = *farkas_progress != FARKAS_RUNNING;
    if (test->ending == FARKAS_IS_KILLED && signal == test->code && !ended) {
        return 1;
    }
    if (signal != 0) {
        farkas_print("# killed by signal %d%s\n", signal, signal == 14 ? ": took too long" : "");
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
        farkas_print("# returned, but should not\n");
        return 0;
    }
    return *farkas_progress == FARKAS_ALL_EQUAL;
}
#endif

/* Runs one test in this process; returns whether all was as expected. */
static int farkas_run_here(const struct farkas_test *test)
{
    farkas_reset();
    test->run();
    return farkas_differences == 0 && test->ending == FARKAS_RETURNS;
}

int main(int argc, char **argv)
{
    int count = (int)(sizeof farkas_tests / sizeof farkas_tests[0]);
    int only = 0;
    int failed = 0;
    int i;

#if FARKAS_PROCESSES
    farkas_output = dup(1);
#endif
    if (argc > 1) {
        const char *digit;

        for (digit = argv[1]; *digit >= '0' && *digit <= '9' && only <= count; digit++) {
            only = only * 10 + (*digit - '0');
        }
        if (only < 1 || only > count) {
            farkas_print("usage: %s [number of a test, 1 to %d]\n", argv[0], count);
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
        if (test->ending != FARKAS_RETURNS && only == 0) {
            farkas_print("ok %d - %s # SKIP it ends its process\n", i + 1, test->title);
            continue;
        }
        passed = farkas_run_here(test);
#endif
        farkas_print("%s %d - %s\n", passed ? "ok" : "not ok", i + 1, test->title);
        failed += !passed;
    }
    return failed > 0;
}
