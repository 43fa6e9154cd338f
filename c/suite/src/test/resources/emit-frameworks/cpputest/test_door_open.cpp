/* Tests of door_open. For build instructions, see test_door_open_cases.c. */
#include <sys/mman.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cstdio>
#include <cstdlib>

#include <CppUTest/TestHarness.h>
#include <CppUTest/TestHarness_c.h>
#include <CppUTest/TestRegistry.h>
#include <CppUTest/CommandLineTestRunner.h>

TEST_GROUP_C_WRAPPER(door_open)
{
    TEST_GROUP_C_SETUP_WRAPPER(door_open)
    TEST_GROUP_C_TEARDOWN_WRAPPER(door_open)
};

#if !defined(FARKAS_ONE_PROCESS) && !defined(FARKAS_FREESTANDING) \
    && (defined(__unix__) || defined(__APPLE__))
#define FARKAS_PROCESSES 1
#else
#define FARKAS_PROCESSES 0
#endif

/* Tests that need their own process are ignored where fork() is not available. */
#if FARKAS_PROCESSES
#define farkas_test(group, name) TEST(group, name)
#define farkas_test_c_wrapper(group, name) TEST_C_WRAPPER(group, name)
#else
#define farkas_test(group, name) IGNORE_TEST(group, name)
#define farkas_test_c_wrapper(group, name) IGNORE_TEST(group, name) {}
#endif

/* How a test's call is expected to end, with its exit status or its signal. */
enum farkas_ending { FARKAS_RETURNS, FARKAS_EXITS, FARKAS_IS_KILLED };

#if FARKAS_PROCESSES
static char farkas_message[1000];

static void farkas_leave()
{
    group_door_open_teardown_wrapper_c();
}

#define FARKAS_CHILD(test) test()
#define FARKAS_FLUSH std::fflush(stdout)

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

/* Time limit for one test, in seconds. */
#ifndef FARKAS_SECONDS
#define FARKAS_SECONDS 60
#endif

/* Runs a test in a child process. Returns an error message, or NULL if it ended as expected. */
static const char *farkas_in_process(void (*test)(void), enum farkas_ending ending, int code)
{
    int status = 0;
    int signal;
    int child;
    int ended;

    FARKAS_FLUSH;
    child = farkas_share_progress() ? fork() : -1;
    if (child == 0) {
        alarm(FARKAS_SECONDS);
        farkas_leave();
        FARKAS_CHILD(test);
        *farkas_progress = FARKAS_ALL_EQUAL;
        exit(0);
    }
    if (child < 0 || waitpid(child, &status, 0) != child) {
        return "could not start a process for this test";
    }
    signal = status & 0x7f;
    status = status >> 8 & 0xff;
    ended = *farkas_progress != FARKAS_RUNNING;
    if (!ended && (ending == FARKAS_IS_KILLED ? signal == code
                   : ending == FARKAS_EXITS && signal == 0 && status == code)) {
        return NULL;
    }
    if (signal != 0) {
        __builtin_snprintf(farkas_message, sizeof farkas_message,
                           "its process was killed by signal %d%s", signal,
                           signal == 14 ? ": timed out" : "");
    } else if (!ended || status != 0) {
        __builtin_snprintf(farkas_message, sizeof farkas_message,
                           "its process exited with status %d", status);
    } else if (*farkas_progress == FARKAS_DIFFERENT) {
        return "an expectation failed in its process";
    } else if (ending != FARKAS_RETURNS) {
        return "the call returned unexpectedly";
    } else {
        return NULL;
    }
    return farkas_message;
}

/* Runs a test in a child process and checks how that process ends. */
static void farkas_expect_end(void (*test)(), farkas_ending ending, int code)
{
    const char *wrong = farkas_in_process(test, ending, code);

    if (wrong != NULL) {
        FAIL(wrong);
    }
}
#else
#define farkas_expect_end(test, ending, code) ((void)(test))
#endif

/* vector 1 */
TEST_C_WRAPPER(door_open, vector_1)

/* vector 2 */
TEST_C_WRAPPER(door_open, vector_2)

/* vector 3 */
extern "C" void test_vector_3(void);
farkas_test(door_open, vector_3)
{
    farkas_expect_end(test_vector_3, FARKAS_EXITS, 3);
}

/* vector 4 */
extern "C" void test_vector_4(void);
farkas_test(door_open, vector_4)
{
    farkas_expect_end(test_vector_4, FARKAS_IS_KILLED, 6);
}

int main(int argc, char **argv)
{
    return CommandLineTestRunner::RunAllTests(argc, argv) != 0;
}
