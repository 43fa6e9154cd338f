/* Leaves a call that does not return, and goes on with the test. */
static void *farkas_resume[8];
static volatile int farkas_stopped;

static __attribute__((noreturn, noinline)) void farkas_stop(void)
{
    farkas_stopped = 1;
    __builtin_longjmp(farkas_resume, 1);
}
