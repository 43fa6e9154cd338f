#ifdef FARKAS_FREESTANDING
static void farkas_timer(long microseconds)
{
    if (!farkas_set_timer((unsigned)(microseconds / 1000), farkas_stop) && microseconds > 0) {
        farkas_skip("it ends in an idle loop, and the board has no timer");
    }
}
#else
extern void (*farkas_signal(int number, void (*handler)(int)))(int) __asm__("signal");
extern int farkas_sigrelse(int number) __asm__("sigrelse");
extern int farkas_setitimer(int timer, const long *value, long *before) __asm__("setitimer");

static void farkas_on_timer(int number)
{
    farkas_sigrelse(number);
    farkas_stop();
}

/* Stops the running call after so much processor time; 0 turns that off. */
static void farkas_timer(long microseconds)
{
    long value[4] = {0, 0, 0, 0};

    value[3] = microseconds;
    farkas_signal(26 /* SIGVTALRM */, farkas_on_timer);
    farkas_setitimer(1 /* ITIMER_VIRTUAL */, value, 0);
}
#endif

/* Runs a block that ends up in an empty loop, for so many milliseconds of processor time. */
#define FARKAS_UNTIL_IDLE(milliseconds) \
    farkas_stopped = 0; \
    if (__builtin_setjmp(farkas_resume) == 0) \
        for (farkas_timer((milliseconds) * 1000L); !farkas_stopped; farkas_timer(0), farkas_stopped = -1)
