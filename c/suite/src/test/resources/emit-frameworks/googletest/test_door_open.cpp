/* Tests of door_open. For build instructions, see test_door_open_cases.c. */
#include <gtest/gtest.h>

#include <cstdio>
#include <cstdlib>

extern "C" {
void test_door_open_set_up(void);
void test_door_open_tear_down(void);
void test_door_open_report(const char *file, int line, const char *message);
void test_vector_1(void);
void test_vector_2(void);
void test_vector_3(void);
void test_vector_4(void);
}

/* Whether the test runs in a child process, and its result there. */
static bool farkas_in_child;
static int farkas_differences;

void test_door_open_report(const char *file, int line, const char *message)
{
    if (farkas_in_child) {
        farkas_differences++;
        std::fprintf(stderr, "%s:%d: %s\n", file, line, message);
    } else {
        ADD_FAILURE_AT(file, line) << message;
    }
}

class door_openTest : public ::testing::Test
{
protected:
    void SetUp() override { test_door_open_set_up(); }
    void TearDown() override { test_door_open_tear_down(); }
};

#if !defined(FARKAS_ONE_PROCESS) && !defined(FARKAS_FREESTANDING) \
    && (defined(__unix__) || defined(__APPLE__))
#define FARKAS_PROCESSES 1
#else
#define FARKAS_PROCESSES 0
#endif


/* Time limit for a test in a child process, in seconds. */
#ifndef FARKAS_SECONDS
#define FARKAS_SECONDS 60
#endif

#if GTEST_HAS_DEATH_TEST && FARKAS_PROCESSES
#include <unistd.h>

/* Runs in the child process of a test that should return. Only this may exit with status 0. */
static __attribute__((unused)) void farkas_alone(void (*test)(void))
{
    alarm(FARKAS_SECONDS);
    test_door_open_tear_down();
    farkas_in_child = true;
    test();
    if (farkas_differences == 0) {
        std::fprintf(stderr, "all is as expected\n");
    }
    std::exit(farkas_differences == 0 ? 0 : 1);
}

/* Runs in the child process of a test whose call should end the process. */
static __attribute__((unused)) void farkas_ending(void (*test)(void), int code)
{
    alarm(FARKAS_SECONDS);
    test_door_open_tear_down();
    test();
    std::fprintf(stderr, "the call returned unexpectedly\n");
    std::exit(code == 1 ? 2 : 1);
}

/* The text distinguishes the end of a test from an exit() in the source under test. */
#define farkas_expect_return(test) \
    EXPECT_EXIT(farkas_alone(test), ::testing::ExitedWithCode(0), "all is as expected")
#define farkas_expect_exit(test, code) \
    EXPECT_EXIT(farkas_ending(test, code), ::testing::ExitedWithCode(code), "")
#define farkas_expect_signal(test, signal) \
    EXPECT_EXIT(farkas_ending(test, 0), ::testing::KilledBySignal(signal), "")
#else
#define farkas_expect_return(test) GTEST_SKIP() << "needs its own process"
#define farkas_expect_exit(test, code) GTEST_SKIP() << "needs its own process"
#define farkas_expect_signal(test, signal) GTEST_SKIP() << "needs its own process"
#endif

TEST_F(door_openTest, vector_1)
{
    SCOPED_TRACE("vector 1");
    test_vector_1();
}

TEST_F(door_openTest, vector_2)
{
    SCOPED_TRACE("vector 2");
    test_vector_2();
}

TEST_F(door_openTest, vector_3)
{
    SCOPED_TRACE("vector 3");
    farkas_expect_exit(test_vector_3, 3);
}

TEST_F(door_openTest, vector_4)
{
    SCOPED_TRACE("vector 4");
    farkas_expect_signal(test_vector_4, 6);
}

int main(int argc, char **argv)
{
    ::testing::InitGoogleTest(&argc, argv);
    return RUN_ALL_TESTS();
}
