/* Tests of door_open. For build instructions, see test_door_open_cases.c. */
#define DOCTEST_CONFIG_IMPLEMENT_WITH_MAIN
#if !defined(__cpp_exceptions)
#define DOCTEST_CONFIG_NO_EXCEPTIONS_BUT_WITH_ALL_ASSERTS
#endif
#if __has_include(<doctest/doctest.h>)
#include <doctest/doctest.h>
#else
#include <doctest.h>
#endif

#include <sys/mman.h>
#include <sys/wait.h>
#include <unistd.h>

#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <string>

extern "C" {
void test_door_open_set_up(void);
void test_door_open_tear_down(void);
void test_door_open_report(const char *file, int line, const char *message);
void test_vector_1(void);
void test_vector_2(void);
void test_vector_3(void);
void test_vector_4(void);
}

static std::string farkas_differences; /* in the running test */

void test_door_open_report(const char *file, int line, const char *message)
{
    farkas_differences += file + (":" + std::to_string(line) + ": ") + message + "\n";
}

inline std::string farkas_differences_in(void (*test)())
{
    farkas_differences.clear();
    test_door_open_set_up();
    test();
    test_door_open_tear_down();
    return farkas_differences;
}

#if !defined(FARKAS_ONE_PROCESS) && !defined(FARKAS_FREESTANDING) \
    && (defined(__unix__) || defined(__APPLE__))
#define FARKAS_PROCESSES 1
#else
#define FARKAS_PROCESSES 0
#endif

/* How a test's call is expected to end, with its exit status or its signal. */
enum farkas_ending { FARKAS_RETURNS, FARKAS_EXITS, FARKAS_IS_KILLED };

#if FARKAS_PROCESSES
static char farkas_message[1000];

/* The framework must not report the signals of a child process. */
static void farkas_leave()
{
    test_door_open_set_up();
    test_door_open_tear_down();
    farkas_differences.clear();
    for (int each : {SIGABRT, SIGFPE, SIGILL, SIGSEGV, SIGTERM, SIGINT}) {
        std::signal(each, SIG_DFL);
    }
}

#define FARKAS_CHILD(test) \
    test(); \
    if (!farkas_differences.empty()) { \
        std::fputs(farkas_differences.c_str(), stdout); \
        *farkas_progress = FARKAS_DIFFERENT; \
        std::exit(0); \
    }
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

/* Runs a test in a child process, and says what is wrong with the end of that process. */
static std::string farkas_differences_in(void (*test)(), farkas_ending ending, int code)
{
    const char *wrong = farkas_in_process(test, ending, code);

    return wrong != NULL ? wrong : "";
}
#else
static std::string farkas_differences_in(void (*)(), farkas_ending, int)
{
    return "it needs its own process";
}
#endif

TEST_CASE("test_vector_1") {
    CHECK(farkas_differences_in(test_vector_1) == "");
}

TEST_CASE("test_vector_2") {
    CHECK(farkas_differences_in(test_vector_2) == "");
}

TEST_CASE("test_vector_3" * doctest::skip(!FARKAS_PROCESSES)) {
    CHECK(farkas_differences_in(test_vector_3, FARKAS_EXITS, 3) == "");
}

TEST_CASE("test_vector_4" * doctest::skip(!FARKAS_PROCESSES)) {
    CHECK(farkas_differences_in(test_vector_4, FARKAS_IS_KILLED, 6) == "");
}
