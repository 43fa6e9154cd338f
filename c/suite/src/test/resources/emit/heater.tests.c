/*
 * Tests of unit.c, written by Farkas.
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

#include "farkas_test.h"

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
struct alarm_handler_fake_1_call {
    int returns;
};
static const struct alarm_handler_fake_1_call *alarm_handler_fake_1_plan;
static int alarm_handler_fake_1_planned, alarm_handler_fake_1_calls;
static struct { int argument1; } alarm_handler_fake_1_arguments[16];

static int alarm_handler_fake_1(int argument1)
{
    static const struct alarm_handler_fake_1_call nothing;
    const struct alarm_handler_fake_1_call *farkas_call = &nothing;

    if (alarm_handler_fake_1_calls < alarm_handler_fake_1_planned) {
        farkas_call = &alarm_handler_fake_1_plan[alarm_handler_fake_1_calls];
    }
    if (alarm_handler_fake_1_calls < 16) {
        alarm_handler_fake_1_arguments[alarm_handler_fake_1_calls].argument1 = argument1;
    }
    alarm_handler_fake_1_calls++;
    return farkas_call->returns;
}

/* The stub calls of the running test, except those of stubs that only return a value. */
static int farkas_stub_calls(void)
{
    return heater_switch_calls
        + sensor_read_calls
        + alarm_handler_fake_1_calls;
}

/* Resets the state of the previous test. Each test sets the file-scope variables itself. */
static void farkas_reset(void)
{
    farkas_differences = 0;
    farkas_index = -1;
    heater_switch_calls = 0;
    sensor_read_calls = sensor_read_planned = 0;
    alarm_handler_fake_1_calls = alarm_handler_fake_1_planned = 0;
}

/* made by a trial */
static void test_vector_1(void)
{
    farkas_answers(sensor_read,
        {.returns = -1},
        {.returns = 0, .writes_out = 1, .to_out = {.celsius = -12, .quality = 200}});

    int result = regulate(2, NULL);

    expect_int(result, -12);
    expect_int(heater_switch_calls, 1);
    expect_int(heater_switch_arguments[0].on, 1);
    expect_int(sensor_read_calls, 2);
    expect_nth_call(sensor_read, 1, farkas_with(channel, 2));
    expect_nth_call(sensor_read, 2, farkas_with(channel, 2));
    expect_int(farkas_stub_calls(), 3);
}

/* made by a trial */
static void test_vector_2(void)
{
    farkas_answers(sensor_read, {.returns = -1}, {.returns = -1}, {.returns = -1});
    farkas_returns(alarm_handler_fake_1, 42);

    int result = regulate(0, alarm_handler_fake_1);

    expect_int(result, 42);
    expect_int(sensor_read_calls, 3);
    expect_nth_call(sensor_read, 1, farkas_with(channel, 0));
    expect_nth_call(sensor_read, 2, farkas_with(channel, 0));
    expect_nth_call(sensor_read, 3, farkas_with(channel, 0));
    expect_int(alarm_handler_fake_1_calls, 1);
    expect_int(alarm_handler_fake_1_arguments[0].argument1, 7);
    expect_int(farkas_stub_calls(), 4);
}

#define FARKAS_TEST_THAT(test, end, code) FARKAS_ROW(#test, test, end, code)
#define FARKAS_TEST(test) FARKAS_ROW(#test, test, FARKAS_RETURNS, 0)
static const struct farkas_test farkas_tests[] = {
    FARKAS_TEST(test_vector_1),
    FARKAS_TEST(test_vector_2),
};

int main(int argc, char **argv)
{
    return farkas_main(farkas_tests, sizeof farkas_tests / sizeof farkas_tests[0], argc, argv);
}
