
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
    ${suite}_tear_down();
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
    ${suite}_tear_down();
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
