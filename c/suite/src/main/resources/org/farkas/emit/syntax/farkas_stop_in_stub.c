static int farkas_calls_left;

/* Called by every stub, after it has recorded its arguments. */
static void farkas_count_down(void)
{
    if (farkas_calls_left > 0 && --farkas_calls_left == 0) {
        farkas_stop();
    }
}

/* Runs a block until the stubs have been called n times in all. */
#define FARKAS_UNTIL_STUB_CALL(n) \
    farkas_calls_left = (n); \
    farkas_stopped = 0; \
    if (__builtin_setjmp(farkas_resume) == 0)
