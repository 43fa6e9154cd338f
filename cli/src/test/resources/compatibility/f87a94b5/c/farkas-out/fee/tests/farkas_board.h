/*
 * The run-time for boards, written by Farkas. Define farkas_putchar() in another file to choose
 * where the results go. The other weak functions are optional.
 */

/* The source keeps its flags. What follows is made small, and left out if no test uses it. */
#if !defined(__clang__)
#pragma GCC optimize("Os", "toplevel-reorder", "no-strict-aliasing")
#endif
#pragma GCC diagnostic ignored "-Wunused-function"

#ifndef FARKAS_KEY
#define FARKAS_KEY 0
#endif

/* An AVR would copy string literals into RAM. The formats and all %s arguments stay in flash. */
#if defined(__AVR_ARCH__) && __SIZEOF_INT__ == 2
#define FARKAS_IN_FLASH __attribute__((__progmem__))
#define FARKAS_TEXT(text) \
    (__extension__({ static const char farkas_text[] FARKAS_IN_FLASH = text; &farkas_text[0]; }))

static char farkas_flash_byte(const char *address)
{
    char byte;

    __asm__("lpm\n\tmov %0, r0" : "=r"(byte) : "z"(address));
    return byte;
}
#else
#define FARKAS_TEXT(text) text
#define farkas_flash_byte(address) (*(address))
#endif

void farkas_putchar(int c);
void farkas_report_char(int c);

extern int farkas_c_putchar(int c) __asm__("putchar");
extern int farkas_c_fflush(void *stream) __asm__("fflush");

__attribute__((weak)) void farkas_putchar(int c)
{
    farkas_c_putchar(c);
#ifdef __unix__
    farkas_c_fflush(0);
#endif
}

static unsigned short farkas_check; /* CRC-16 of the current line */
static unsigned char farkas_in_line;
static unsigned char farkas_in_test;

static int farkas_digit(unsigned value)
{
    return (int)(value < 10 ? '0' + value : 'a' + value - 10);
}

/* Prints a character of a result. Each line ends with a check, which the source's own output
 * lacks. The character 0 abandons the current line. */
void farkas_report_char(int c)
{
    int i;

    if (!farkas_in_line) {
        farkas_check = FARKAS_KEY;
    }
    if (c == 0 || (farkas_in_test && !farkas_in_line)) {
        farkas_putchar('\n');
    }
    farkas_in_line = c != 0 && c != '\n';
    if (c == '\n') {
        farkas_putchar(' ');
        farkas_putchar('~');
        for (i = 12; i >= 0; i -= 4) {
            farkas_putchar(farkas_digit(farkas_check >> i & 15u));
        }
    }
    if (c != 0) {
        farkas_putchar(c);
    }
    farkas_check ^= (unsigned short)((unsigned)(c & 0xff) << 8);
    for (i = 0; i < 8; i++) {
        farkas_check = (unsigned short)(farkas_check * 2u ^ (farkas_check >> 15) * 0x1021u);
    }
}

static void farkas_report_text(const char *text)
{
    for (; farkas_flash_byte(text) != 0; text++) {
        farkas_report_char(farkas_flash_byte(text) & 0xff);
    }
}

/* Divides bit by bit, because the library's 64-bit division is large. */
static void farkas_report_number(unsigned long long value, unsigned base, int width)
{
    char digits[20];
    int count = 0;

    do {
        unsigned rest = 0;
        int i;

        for (i = 0; i < 64; i++) {
            rest = rest << 1 | (unsigned)(value >> 63);
            value <<= 1;
            if (rest >= base) {
                rest -= base;
                value |= 1;
            }
        }
        digits[count++] = (char)farkas_digit(rest);
    } while (value != 0 || count < width);
    while (count > 0) {
        farkas_report_char(digits[--count]);
    }
}

static void farkas_report_signed(long long value)
{
    if (value < 0) {
        farkas_report_char('-');
    }
    farkas_report_number(value < 0 ? -(unsigned long long)value : (unsigned long long)value, 10, 0);
}

/* Prints a hexadecimal floating constant: that is exact, and needs no floating-point code. */
static void farkas_report_double(double value)
{
    enum { FARKAS_BITS = __DBL_MANT_DIG__ - 1, FARKAS_BIAS = __DBL_MAX_EXP__ - 1 };
    __typeof__(__builtin_choose_expr(sizeof value == 8, 0ull, (__UINT32_TYPE__)0)) bits;
    unsigned long long fraction;
    int digits = (FARKAS_BITS + 3) / 4;
    int exponent;

    __builtin_memcpy(&bits, &value, sizeof bits);
    exponent = (int)(bits >> FARKAS_BITS) & (2 * FARKAS_BIAS + 1);
    fraction = (bits & ((1ull << FARKAS_BITS) - 1)) << (-FARKAS_BITS & 3);
    if (bits >> (8 * sizeof bits - 1)) {
        farkas_report_char('-');
    }
    if (exponent == 2 * FARKAS_BIAS + 1) {
        farkas_report_text(fraction != 0 ? FARKAS_TEXT("nan") : FARKAS_TEXT("inf"));
        return;
    }
    for (; digits > 1 && (fraction & 15) == 0; digits--) {
        fraction >>= 4;
    }
    farkas_report_text(exponent != 0 ? FARKAS_TEXT("0x1.") : FARKAS_TEXT("0x0."));
    farkas_report_number(fraction, 16, digits);
    farkas_report_char('p');
    farkas_report_signed(exponent == 0 && fraction == 0 ? 0 : exponent + !exponent - FARKAS_BIAS);
}

#define farkas_print(format, ...) farkas_report(FARKAS_TEXT(format), ##__VA_ARGS__)

/* Knows the conversions that the expectations use. A precision is ignored. */
static void farkas_report(const char *format, ...)
{
    __builtin_va_list list;
    char c;

    __builtin_va_start(list, format);
    while ((c = farkas_flash_byte(format++)) != 0) {
        int longs = 0;
        int width = 0;

        if (c != '%') {
            farkas_report_char(c);
            continue;
        }
        while ((c = farkas_flash_byte(format++)) < 'a' || c == 'l') {
            longs += c == 'l' || c == 'L';
            width = c == '2' ? 2 : width;
        }
        if (c == 's') {
            farkas_report_text(__builtin_va_arg(list, const char *));
        } else if (c == 'p') {
            farkas_report_text(FARKAS_TEXT("0x"));
            farkas_report_number((__UINTPTR_TYPE__)__builtin_va_arg(list, void *), 16, 0);
        } else if (c == 'g') {
            farkas_report_double(longs > 0 && sizeof(long double) > sizeof(double)
                                 ? (double)__builtin_va_arg(list, long double)
                                 : __builtin_va_arg(list, double));
        } else if (c == 'd') {
            farkas_report_signed(longs == 0 ? __builtin_va_arg(list, int)
                                 : longs == 1 ? __builtin_va_arg(list, long)
                                 : __builtin_va_arg(list, long long));
        } else {
            farkas_report_number(longs == 0 ? __builtin_va_arg(list, unsigned)
                                 : longs == 1 ? __builtin_va_arg(list, unsigned long)
                                 : __builtin_va_arg(list, unsigned long long),
                                 c == 'x' ? 16 : 10, width);
        }
    }
    __builtin_va_end(list);
}

static int farkas_differences; /* in the running test */
static int farkas_index = -1;  /* index of the array element being compared, if in a loop */
static int farkas_line;        /* line of the current expectation */

/* Reports a difference. */
#define farkas_differs(what, ...) \
    (farkas_difference(what), farkas_print(__VA_ARGS__), farkas_print("\n"))

static __attribute__((unused)) void farkas_difference(const char *what)
{
    farkas_differences++;
    farkas_print("# line %d: %s", farkas_line, what);
    if (farkas_index >= 0) {
        farkas_print(" at index %d", farkas_index);
    }
}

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

/* With FARKAS_STREAMS, the start-up code connects stdout and stdin to these two functions. */
void farkas_stdout_char(int c);
int farkas_stdin_char(void);

static struct farkas_digest {
    __UINT32_TYPE__ hash; /* FNV-1a, since the board has no room for the text */
    unsigned length;
} farkas_printed;
static const char *farkas_unread;
static unsigned farkas_unread_count;

static void farkas_digest_char(struct farkas_digest *digest, int c)
{
    digest->hash = (digest->hash ^ (unsigned char)c) * (__UINT32_TYPE__)16777619ul;
    digest->length++;
}

void farkas_stdout_char(int c)
{
    farkas_digest_char(&farkas_printed, c);
    farkas_putchar(c);
}

int farkas_stdin_char(void)
{
    if (farkas_unread_count == 0) {
        return -1;
    }
    farkas_unread_count--;
    return *farkas_unread++ & 0xff;
}

#ifdef FARKAS_STREAMS
#if defined(stdout) && defined(_NEWLIB_VERSION) && !defined(_PICOLIBC__)
#define farkas_flush_output() farkas_c_fflush(stdout)
#else
#define farkas_flush_output() ((void)0)
#endif

#define farkas_give_input(text, size) (farkas_unread = (text), farkas_unread_count = (size))
#define farkas_capture_output() \
    (farkas_flush_output(), farkas_printed.hash = 1, farkas_printed.length = 0)
#define expect_output(text) \
    (farkas_flush_output(), farkas_line = __LINE__, \
     farkas_expect_output(FARKAS_TEXT(#text), FARKAS_TEXT(text), sizeof(text) - 1))

static void farkas_expect_output(const char *name, const char *text, unsigned size)
{
    struct farkas_digest expected = {1, 0};

    while (expected.length < size) {
        farkas_digest_char(&expected, farkas_flash_byte(text++));
    }
    if (farkas_printed.length != size || farkas_printed.hash != expected.hash) {
        farkas_differs(FARKAS_TEXT("standard output"), ": expected %s, got %u other characters",
                       name, farkas_printed.length);
    }
}
#else
#define farkas_give_input(text, size) \
    ((void)(text), (void)(size), farkas_skip("the board has no standard input"))
#define farkas_capture_output() ((void)0)
#define expect_output(text) \
    ((void)(farkas_skip_cause = FARKAS_TEXT("its output is compared only with FARKAS_STREAMS")))
#endif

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
