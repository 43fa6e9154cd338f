/* -DFARKAS_FIRST=3 -DFARKAS_LAST=9 compiles only these tests. */
#if defined(FARKAS_ONLY) && FARKAS_ONLY + 0 > 0
#define FARKAS_FIRST FARKAS_ONLY
#define FARKAS_LAST FARKAS_ONLY
#endif
#ifndef FARKAS_FIRST
#define FARKAS_FIRST 1
#endif
#ifndef FARKAS_LAST
#define FARKAS_LAST 32766
#endif

/* A row numbers itself. The rows of the other tests are empty, and all overwrite element 0. */
enum { FARKAS_BEFORE_ROWS = __COUNTER__ };
#pragma GCC diagnostic ignored "-Woverride-init"
#define FARKAS_ROW(title, test, ending, code) \
    FARKAS_ROW_AT(__COUNTER__ - FARKAS_BEFORE_ROWS, title, test, ending, code)
#define FARKAS_IF_CHOSEN(number, value) \
    ((number) >= FARKAS_FIRST && (number) <= FARKAS_LAST ? (value) : 0)
#define FARKAS_ROW_AT(number, title, test, ending, code) \
    [FARKAS_IF_CHOSEN(number, (number) - FARKAS_FIRST + 1)] = { \
        FARKAS_IF_CHOSEN(number, FARKAS_TITLE(title)), FARKAS_IF_CHOSEN(number, test), ending, code}
#ifdef FARKAS_IN_FLASH
#define FARKAS_TITLE(title) 0
static const struct farkas_test farkas_tests[] FARKAS_IN_FLASH;
#else
#define FARKAS_TITLE(title) title
#endif

int farkas_first_test(void);
void farkas_restart(int next);
void farkas_before_test(int number);
void farkas_after_test(int number);

/* The test at which this boot starts; 0 for the first. */
__attribute__((weak)) int farkas_first_test(void)
{
    return 0;
}

/* Boots again, at this test. If it returns, the test is skipped. */
__attribute__((weak)) void farkas_restart(int next)
{
    (void)next;
}

__attribute__((weak)) void farkas_before_test(int number)
{
    (void)number;
}

__attribute__((weak)) void farkas_after_test(int number)
{
    (void)number;
}

static void farkas_reset(void);

static __attribute__((noinline)) void farkas_enter_test(void (*test)(void))
{
    if (__builtin_setjmp(farkas_runner) == 0) {
        test();
    }
}

/* Runs one test. Returns whether it passed, or was skipped before anything differed. */
static int farkas_run(const struct farkas_test *test, int number)
{
    farkas_print("# test %d\n", number);
    farkas_reset();
    farkas_ended = FARKAS_RETURNS;
    farkas_unread_count = 0;
    farkas_before_test(number);
#if defined(errno) || defined(__ERRNO_H_) /* avr-libc has no macro */
    errno = 0;
#endif
    farkas_in_test = 1;
    farkas_enter_test(test->run);
    farkas_set_timer(0, 0);
#if defined(_GLOBAL_REENT) && !defined(__DYNAMIC_REENT__)
    _impure_ptr = _GLOBAL_REENT; /* a test of a scheduler may have switched newlib's state */
#endif
    farkas_in_test = 0;
    farkas_report_char(0);
    farkas_after_test(number);
    if (farkas_skip_cause != 0) {
        return farkas_differences == 0;
    }
    if (farkas_ended == test->ending
        && (farkas_ended == FARKAS_RETURNS || farkas_status == test->code)) {
        return farkas_differences == 0;
    }
    if (farkas_ended == FARKAS_EXITS) {
        farkas_print("# exited with status %d\n", farkas_status);
    } else {
        farkas_report(farkas_ended == FARKAS_RETURNS ? FARKAS_TEXT("# returned unexpectedly\n")
                                                     : FARKAS_TEXT("# aborted\n"));
    }
    return 0;
}

/* Whether a test must be the only one of its boot. The others cannot disturb each other. */
static int farkas_runs_alone(const struct farkas_test *test)
{
#ifdef FARKAS_KEEPS_STATE
    return test->ending != FARKAS_RETURNS || test->code == FARKAS_FRESH;
#else
    return test->ending == FARKAS_RETURNS && test->code == FARKAS_FRESH;
#endif
}

#define farkas_main(tests, rows, argc, argv) \
    ((void)(argc), (void)(argv), farkas_run_all(tests, __COUNTER__ - FARKAS_BEFORE_ROWS - 1))

static int farkas_run_all(const struct farkas_test *rows, int count)
{
    int number = farkas_first_test();
    int used = 0; /* whether a test has run in this boot */
    int spent = 0; /* whether that test had to run alone */
    int failed = 0;

    farkas_report_char(0);
    farkas_print("1..%d\n", count);
    for (number = number < FARKAS_FIRST ? FARKAS_FIRST : number;
         number <= count && number <= FARKAS_LAST; number++) {
        const char *row = (const char *)&rows[number - FARKAS_FIRST + 1];
        struct farkas_test test;
        int passed = 1;
        unsigned i;

        for (i = 0; i < sizeof test; i++) {
            ((char *)&test)[i] = farkas_flash_byte(row + i);
        }
        farkas_skip_cause = 0;
        if (test.ending == FARKAS_IS_KILLED && test.code != FARKAS_ABORTED) {
            farkas_skip_cause = FARKAS_TEXT("it expects a crash");
#ifdef FARKAS_NOT_REDIRECTED
        } else if (FARKAS_NOT_REDIRECTED(number)) {
            farkas_skip_cause = FARKAS_TEXT("its device registers cannot be redirected");
#endif
        } else if (spent || (used && farkas_runs_alone(&test))) {
            farkas_print("# restart %d\n", number);
            farkas_restart(number);
            farkas_skip_cause = FARKAS_TEXT("it needs a fresh boot");
        } else {
            passed = farkas_run(&test, number);
            used = 1;
            spent = farkas_runs_alone(&test);
        }
        farkas_print("%sok %d", passed ? FARKAS_TEXT("") : FARKAS_TEXT("not "), number);
        if (test.title != 0) {
            farkas_print(" - %s", test.title);
        }
        if (passed && farkas_skip_cause != 0) {
            farkas_print(" # SKIP %s", farkas_skip_cause);
        }
        farkas_report_char('\n');
        failed |= !passed;
    }
    farkas_print("# end\n");
    return failed;
}
