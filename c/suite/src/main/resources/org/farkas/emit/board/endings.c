/* How the running test has ended. */
static void *farkas_runner[5];
static enum farkas_ending farkas_ended;
static int farkas_status;
static const char *farkas_skip_cause;

extern __attribute__((noreturn)) void farkas_c_exit(int status) __asm__("_exit");

/* Ends the running test, or the program if no test runs. */
static __attribute__((noreturn, noinline)) void farkas_end_test(enum farkas_ending how, int status)
{
    if (!farkas_in_test) {
        farkas_c_exit(how == FARKAS_EXITS ? status : 128 + status);
    }
    farkas_ended = how;
    farkas_status = status & 0xff;
    __builtin_longjmp(farkas_runner, 1);
}

#define farkas_skip(cause) \
    (farkas_skip_cause = FARKAS_TEXT(cause), farkas_end_test(FARKAS_RETURNS, 0))

enum { FARKAS_ABORTED = 6 }; /* SIGABRT */

/* These replace the C library's functions, unless the source has its own. */
#ifndef FARKAS_SOURCE_HAS_exit
void farkas_exit(int status) __asm__("exit");
__attribute__((weak)) void farkas_exit(int status)
{
    farkas_end_test(FARKAS_EXITS, status);
}
#endif

#ifndef FARKAS_SOURCE_HAS_abort
void farkas_abort(void) __asm__("abort");
__attribute__((weak)) void farkas_abort(void)
{
    farkas_end_test(FARKAS_IS_KILLED, FARKAS_ABORTED);
}
#endif

#ifndef FARKAS_SOURCE_HAS___assert_func
void farkas_assertion_failed(void) __asm__("__assert_func");
__attribute__((weak)) void farkas_assertion_failed(void)
{
    farkas_end_test(FARKAS_IS_KILLED, FARKAS_ABORTED);
}
#endif

/* Calls stop() in thread mode when the time is over; 0 cancels. Returns 0 if there is no timer. */
int farkas_set_timer(unsigned milliseconds, void (*stop)(void));
__attribute__((weak)) int farkas_set_timer(unsigned milliseconds, void (*stop)(void))
{
    (void)milliseconds;
    (void)stop;
    return 0;
}
