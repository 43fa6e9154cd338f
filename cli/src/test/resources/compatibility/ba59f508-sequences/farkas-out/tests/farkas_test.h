/* Expectations and the test runner for the suites in this folder, written by Farkas. */
#if !defined(FARKAS_ONE_PROCESS) && !defined(FARKAS_FREESTANDING) \
    && (defined(__unix__) || defined(__APPLE__))
#define FARKAS_PROCESSES 1
#else
#define FARKAS_PROCESSES 0
#endif

/* Library functions are declared here, since headers might clash with names of the source. */
#if FARKAS_PROCESSES
extern int (dprintf)(int file, const char *format, ...);
extern int (fork)(void);
extern int (waitpid)(int process, int *status, int options);
extern unsigned int (alarm)(unsigned int seconds);
extern int (dup)(int file);
extern int (dup2)(int file, int other);
extern void (exit)(int status);
extern void *(mmap)(
    void *address, __SIZE_TYPE__ size, int protection, int flags, int file, long offset);
static int farkas_output = 1; /* where the results go */
#define farkas_print(...) dprintf(farkas_output, __VA_ARGS__)
#elif !defined(FARKAS_FREESTANDING)
extern int (printf)(const char *format, ...);
#define farkas_print(...) printf(__VA_ARGS__)
#endif

#ifndef NULL
#define NULL ((void *)0)
#endif

/* How a test's call is expected to end, with its exit status or its signal. */
enum farkas_ending { FARKAS_RETURNS, FARKAS_EXITS, FARKAS_IS_KILLED };

/* The code of a test that returns, but needs variables that no earlier test has changed. */
enum { FARKAS_FRESH = 1 };

struct farkas_test {
    const char *title;
    void (*run)(void);
    enum farkas_ending ending;
    int code;
};

#ifndef FARKAS_FREESTANDING
#define FARKAS_TEXT(text) text
#define FARKAS_ROW(title, test, ending, code) {title, test, ending, code}
#endif

#ifdef FARKAS_FREESTANDING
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
#else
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
#endif

#pragma GCC diagnostic push
#pragma GCC diagnostic ignored "-Wunused-function"

/* Copies an object into a variable of the same type, or fills the variable with zeros. */
#define farkas_set(variable, value) \
    __builtin_memcpy((void *)&(variable), (const void *)&(value), sizeof(variable))
#define farkas_clear(variable) __builtin_memset((void *)&(variable), 0, sizeof(variable))

/*
 * farkas_watch() copies an object before the call. expect_rest_unchanged() compares all watched
 * objects with their copies, except the parts named by farkas_changed() or farkas_ignore().
 * Padding is given as the size of an element, then offset and length of each gap, then two zeros.
 */
#define farkas_watch(object) farkas_watch_padded(object, (const unsigned *)0)
#define farkas_watch_bytes(object, name, padding) \
    farkas_add_watch(FARKAS_TEXT(name), &(object), sizeof(object), padding, \
                     __builtin_alloca(sizeof(struct farkas_watched) + 2 * sizeof(object)))
#if defined(FARKAS_FREESTANDING) && __GNUC__ >= 11
/* The board may pad a type differently, so its compiler is asked. */
#define farkas_watch_padded(object, padding) \
    do { \
        struct { __typeof__(object) all; } farkas_mask; \
\
        (void)(padding); \
        farkas_watch_bytes(object, #object, (const unsigned *)0); \
        __builtin_memset((void *)&farkas_mask, 0xff, sizeof farkas_mask); \
        __builtin_clear_padding(&farkas_mask); \
        farkas_ignore_zeros((const unsigned char *)&farkas_mask); \
    } while (0)
#elif defined(FARKAS_IN_FLASH) /* an AVR pads nothing */
#define farkas_watch_padded(object, padding) \
    ((void)(padding), farkas_watch_bytes(object, #object, (const unsigned *)0))
#else
#define farkas_watch_padded(object, padding) farkas_watch_bytes(object, #object, padding)
#endif
#define farkas_ignore(part) farkas_ignore_bytes(&(part), sizeof(part))
#define farkas_changed(part) (farkas_ignore(part), (part))
#define farkas_changed_bytes(array) (*(farkas_ignore(array), &(array)))
#define expect_rest_unchanged() (farkas_line = __LINE__, farkas_expect_rest_unchanged())

struct farkas_watched {
    struct farkas_watched *next;
    const char *name;
    const volatile unsigned char *bytes;
    unsigned char *before;
    unsigned char *ignored;
    unsigned long size;
};

static struct farkas_watched *farkas_watch_list;

static __attribute__((unused)) void farkas_add_watch(
    const char *name, const volatile void *object, unsigned long size, const unsigned *padding,
    void *memory)
{
    struct farkas_watched *watched = memory;
    const unsigned *gap;
    unsigned long i;

    watched->next = farkas_watch_list;
    watched->name = name;
    watched->bytes = object;
    watched->before = (unsigned char *)(watched + 1);
    watched->ignored = watched->before + size;
    watched->size = size;
    for (i = 0; i < size; i++) {
        watched->before[i] = watched->bytes[i];
        watched->ignored[i] = 0;
        for (gap = padding ? padding + 1 : padding; gap && gap[1] != 0; gap += 2) {
            watched->ignored[i] |= i % padding[0] - gap[0] < gap[1];
        }
    }
    farkas_watch_list = watched;
}

#ifdef FARKAS_FREESTANDING
static void farkas_ignore_zeros(const unsigned char *mask)
{
    unsigned long i;

    for (i = 0; i < farkas_watch_list->size; i++) {
        farkas_watch_list->ignored[i] = mask[i] == 0;
    }
}
#endif

static __attribute__((unused)) void farkas_ignore_bytes(const volatile void *part, unsigned long size)
{
    struct farkas_watched *watched;
    unsigned long i;

    for (watched = farkas_watch_list; watched; watched = watched->next) {
        __UINTPTR_TYPE__ offset = (__UINTPTR_TYPE__)part - (__UINTPTR_TYPE__)watched->bytes;

        for (i = 0; offset < watched->size && i < size; i++) {
            watched->ignored[offset + i] = 1;
        }
    }
}

static __attribute__((unused)) void farkas_expect_rest_unchanged(void)
{
    struct farkas_watched *watched = farkas_watch_list;
    unsigned long i;

    for (farkas_watch_list = 0; watched; watched = watched->next) {
        for (i = 0; i < watched->size; i++) {
            if (!watched->ignored[i] && watched->bytes[i] != watched->before[i]) {
                farkas_differs(watched->name, ": byte %lu has changed", i);
                break;
            }
        }
    }
}

/* Writes a stub's output through a pointer argument. */
static __attribute__((noinline)) void farkas_write(void *to, const volatile void *from, unsigned long size)
{
    if (to != NULL) {
        __builtin_memcpy(to, (const void *)from, size);
    }
}

/* Saves the beginning of a string that is passed to a stub. */
static void farkas_keep_text(char *to, unsigned long size, const char *text)
{
    unsigned long i;

    __builtin_memset(to, 0, size);
    for (i = 0; text != NULL && i + 1 < size && text[i] != 0; i++) {
        to[i] = text[i];
    }
}

/* Saves the beginning of a buffer or a structure that is passed to a stub. */
#define farkas_keep_bytes(to, from, size) \
    farkas_copy_bytes((void *)&(to), sizeof(to), (const void *)(from), size)

static __attribute__((noinline)) void farkas_copy_bytes(
    void *to, unsigned long room, const void *from, unsigned long long size)
{
    __builtin_memset(to, 0, room);
    if (from != NULL) {
        __builtin_memcpy(to, from, size < room ? size : room);
    }
}

/* Gives a stub one row for each of its calls. */
#define farkas_plan(stub, rows) \
    (stub##_plan = (rows), stub##_planned = sizeof(rows) / sizeof((rows)[0]))
#define farkas_answers(stub, ...) FARKAS_ROWS(stub##_plan, stub##_planned, __VA_ARGS__)
#define farkas_returns(stub, value) FARKAS_ROWS(stub##_plan, stub##_planned, {.returns = value})
#define FARKAS_ROWS(plan, count, ...) \
    (plan = (__typeof__(*plan)[]){__VA_ARGS__}, count = sizeof(__typeof__(*plan)[]){__VA_ARGS__} / sizeof *plan)

/* Drops the rows of a stub's plan that its calls have used, and counts its calls from zero. */
#define farkas_skip_rows(stub) \
    (stub##_planned -= stub##_calls, \
     stub##_plan = stub##_planned > 0 ? stub##_plan + stub##_calls : NULL, stub##_calls = 0)

/* Results of sin(), exp() and the like differ between C libraries in their last digits.
 * The tolerance is relative, but not less than that of 0.001. */
static int farkas_near(long double actual, long double expected, long double tolerance)
{
    if (actual == expected || expected - expected != 0) {
        return actual == expected || (actual != actual && expected != expected);
    }
    tolerance *= (expected < 0 ? -expected : expected) + 0.001L;
    return actual >= expected - tolerance && actual <= expected + tolerance;
}

/* farkas_capture_output() sends standard output into a pipe, and expect_output() reads it.
 * Of the operating systems, only Linux has its output checked. */
#if defined(FARKAS_FREESTANDING)
/* The run-time for boards has both. */
#elif defined(__linux__)
extern int farkas_pipe(int ends[2]) __asm__("pipe");
extern int farkas_dup(int file) __asm__("dup");
extern int farkas_dup2(int file, int other) __asm__("dup2");
extern int farkas_close(int file) __asm__("close");
extern int farkas_fflush(void *stream) __asm__("fflush");
extern __PTRDIFF_TYPE__ farkas_read_pipe(int file, void *to, __SIZE_TYPE__ size) __asm__("read");

static int farkas_captured[2];
static int farkas_saved_output;

static void farkas_capture_output(void)
{
    farkas_fflush(NULL);
    farkas_saved_output = farkas_dup(1);
    if (farkas_pipe(farkas_captured) != 0 || farkas_dup2(farkas_captured[1], 1) != 1) {
        __builtin_trap();
    }
    farkas_close(farkas_captured[1]);
}

#define expect_output(text) \
    (farkas_line = __LINE__, farkas_expect_output(#text, text, sizeof(text) - 1))

static void farkas_expect_output(const char *name, const char *text, long size)
{
    char actual[4096];
    long length;
    long i = 0;

    farkas_fflush(NULL);
    farkas_dup2(farkas_saved_output, 1);
    farkas_close(farkas_saved_output);
    length = farkas_read_pipe(farkas_captured[0], actual, sizeof actual);
    farkas_close(farkas_captured[0]);
    while (i < size && i < length && actual[i] == text[i]) {
        i++;
    }
    if (i < size || length != size) {
        farkas_differs("standard output", " differs at character %ld from %.200s", i, name);
    }
}
#else
#define farkas_capture_output() ((void)0)
#define expect_output(text) ((void)0)
#endif

/* Builds a float or double from its bits, for a NaN with a payload. */
static __attribute__((unused)) float farkas_float(__UINT32_TYPE__ bits)
{
    union { __UINT32_TYPE__ bits; float value; } both;

    both.bits = bits;
    return both.value;
}

static __attribute__((unused)) double farkas_double(unsigned long long bits)
{
    union { unsigned long long bits; double value; } both;

    both.bits = bits;
    return sizeof(double) == sizeof bits ? both.value : __builtin_nan("");
}

#ifndef FARKAS_FREESTANDING
/* Bytes as a string literal, from shortly before a position. A negative size means a string. */
static __attribute__((unused)) const char *farkas_shown(
    const void *data, long size, unsigned long position)
{
    static char shown[4 * 60 + 9];
    const unsigned char *bytes = (const unsigned char *)data;
    long i = position > 40 ? (long)position - 40 : 0;
    long end = i + 60;
    char *to = shown + 3;
    const char *start = i > 0 ? shown : to;

    shown[0] = shown[1] = shown[2] = '.';
    for (*to++ = '"'; i < end && (size < 0 ? bytes[i] != 0 : i < size); i++) {
        if (bytes[i] == '"' || bytes[i] == '\\' || bytes[i] < ' ' || bytes[i] > '~') {
            *to++ = '\\';
        }
        if (bytes[i] >= ' ' && bytes[i] <= '~') {
            *to++ = (char)bytes[i];
        } else if (bytes[i] == '\n') {
            *to++ = 'n';
        } else {
            *to++ = 'x';
            *to++ = "0123456789abcdef"[bytes[i] >> 4];
            *to++ = "0123456789abcdef"[bytes[i] & 15];
        }
    }
    to[0] = '"';
    to[1] = to[2] = to[3] = i == end ? '.' : '\0';
    to[4] = '\0';
    return start;
}
#endif

#define expect_int(actual, expected) \
    (farkas_line = __LINE__, \
     farkas_expect_int(FARKAS_TEXT(#actual), (long long)(actual), \
                       FARKAS_TEXT(#expected), (long long)(expected)))

static void farkas_expect_int(
    const char *what, long long actual, const char *name, long long expected)
{
    if (actual != expected) {
        farkas_differs(what, ": expected %s (%lld), got %lld", name, expected, actual);
    }
}

#define expect_unsigned(actual, expected) \
    (farkas_line = __LINE__, \
     farkas_expect_unsigned(FARKAS_TEXT(#actual), (unsigned long long)(actual), \
                            (unsigned long long)(expected)))

static void farkas_expect_unsigned(
    const char *what, unsigned long long actual, unsigned long long expected)
{
    if (actual != expected) {
        farkas_differs(what, ": expected 0x%llx, got 0x%llx", expected, actual);
    }
}

#define expect_true(condition) \
    (farkas_line = __LINE__, farkas_expect_true(FARKAS_TEXT(#condition), !!(condition)))

static void farkas_expect_true(const char *what, int holds)
{
    if (!holds) {
        farkas_differs(what, ": does not hold");
    }
}

#define expect_double(actual, expected) \
    (farkas_line = __LINE__, \
     farkas_expect_double(FARKAS_TEXT(#actual), (double)(actual), (double)(expected)))

/* Checks that the numbers are equal, including the sign of zero, or both NaN. */
static int farkas_same_double(double one, double other)
{
    if (one != one || other != other) {
        return one != one && other != other;
    }
    return one == other && __builtin_signbit(one) == __builtin_signbit(other);
}

static __attribute__((unused)) void farkas_expect_double(
    const char *what, double actual, double expected)
{
    if (!farkas_same_double(actual, expected)) {
        farkas_differs(what, ": expected %.17g, got %.17g", expected, actual);
    }
}

#define expect_long_double(actual, expected) \
    (farkas_line = __LINE__, \
     farkas_expect_long_double(FARKAS_TEXT(#actual), (long double)(actual), \
                               (long double)(expected)))

/* Checks that the numbers are equal, including the sign of zero, or both NaN. */
static void farkas_expect_long_double(const char *what, long double actual, long double expected)
{
    int same = actual == expected && __builtin_signbit(actual) == __builtin_signbit(expected);

    if (!same && !(actual != actual && expected != expected)) {
        farkas_differs(what, ": expected %.21Lg, got %.21Lg", expected, actual);
    }
}

#define expect_pointer(actual, expected) \
    (farkas_line = __LINE__, \
     farkas_expect_pointer(FARKAS_TEXT(#actual), (const void *)(actual), \
                           FARKAS_TEXT(#expected), (const void *)(expected)))

static void farkas_expect_pointer(
    const char *what, const void *actual, const char *name, const void *expected)
{
    if (actual != expected) {
        farkas_differs(what, ": expected %s (%p), got %p", name, (void *)expected, (void *)actual);
    }
}

#define expect_not_null(actual) \
    (farkas_line = __LINE__, farkas_expect_not_null(FARKAS_TEXT(#actual), (const void *)(actual)))

static void farkas_expect_not_null(const char *what, const void *actual)
{
    if (actual == NULL) {
        farkas_differs(what, ": expected a non-NULL pointer, got NULL");
    }
}

/* Checks that the array holds the text, followed by zeros. */
#define expect_chars(array, text) \
    (farkas_line = __LINE__, \
     farkas_expect_chars(FARKAS_TEXT(#array), (const void *)(array), sizeof(array), \
                         farkas_spelling(#text), text, sizeof(text) - 1))

#ifdef FARKAS_FREESTANDING
#define farkas_spelling(text) 0 /* a board has no room for it */
#else
#define farkas_spelling(text) text
#endif

static void farkas_expect_chars(const char *what, const void *array, unsigned long size,
                                const char *name, const char *text, unsigned long length)
{
    const unsigned char *actual = array;
    unsigned long i;

    (void)name;
    for (i = 0; i < size; i++) {
        unsigned char expected = i < length ? (unsigned char)text[i] : 0;

        if (actual[i] != expected) {
#ifdef FARKAS_FREESTANDING
            farkas_differs(
                what, "[%lu]: expected character 0x%02x, got 0x%02x", i, expected, actual[i]);
#else
            while (size > 0 && actual[size - 1] == 0) {
                size--;
            }
            farkas_differs(what, ": expected %s, got %s", name, farkas_shown(actual, (long)size, i));
#endif
            return;
        }
    }
}

#define expect_bytes(address, size, bytes) \
    (farkas_line = __LINE__, \
     farkas_expect_bytes(FARKAS_TEXT(#address), (const void *)(address), size, bytes))

static void farkas_expect_bytes(
    const char *what, const void *address, unsigned long size, const char *bytes)
{
    const unsigned char *actual = address;
    unsigned long i;

    for (i = 0; i < size; i++) {
        unsigned char expected = (unsigned char)bytes[i];

        if (actual[i] != expected) {
            farkas_differs(
                what, ", byte %lu: expected 0x%02x, got 0x%02x", i, expected, actual[i]);
            return;
        }
    }
}

/* Checks that two integer arrays are equal. */
#define expect_ints(actual, expected, size) \
    (farkas_line = __LINE__, \
     farkas_expect_ints(FARKAS_TEXT(#actual), (const void *)(actual), (const void *)(expected), \
                        sizeof(expected) / (size), size))
#define expect_array(actual, type, ...) \
    (farkas_line = __LINE__, \
     farkas_expect_ints(FARKAS_TEXT(#actual), (const void *)(actual), \
                        (const void *)(type)__VA_ARGS__, \
                        sizeof(type) / sizeof((actual)[0]), sizeof((actual)[0])))

static void farkas_expect_ints(
    const char *what, const void *actual, const void *expected, unsigned long count,
    unsigned long size)
{
    unsigned long i;

    for (i = 0; i < count; i++) {
        const char *one = (const char *)actual + i * size;
        const char *other = (const char *)expected + i * size;

        if (__builtin_memcmp(one, other, size) != 0) {
            unsigned long long got = 0;
            unsigned long long wanted = 0;

            __builtin_memcpy(&got, one, size);
            __builtin_memcpy(&wanted, other, size);
            farkas_differs(what, ", element %lu: expected 0x%llx, got 0x%llx", i, wanted, got);
        }
    }
}

#define expect_text(actual, text) \
    (farkas_line = __LINE__, \
     farkas_expect_text(FARKAS_TEXT(#actual), (const char *)(actual), FARKAS_TEXT(#text), text))

static void farkas_expect_text(
    const char *what, const char *actual, const char *name, const char *text)
{
    unsigned long i = 0;

    if (actual == NULL) {
        farkas_differs(what, ": expected %s, got NULL", name);
        return;
    }
    while (text[i] != 0 && actual[i] == text[i]) {
        i++;
    }
    if (actual[i] != text[i]) {
#ifdef FARKAS_FREESTANDING
        farkas_differs(
            what, ": expected %s, got 0x%02x as character %lu", name, actual[i] & 0xff, i);
#else
        farkas_differs(what, ": expected %s, got %s", name, farkas_shown(actual, -1, i));
#endif
    }
}

/* Checks that a pointer is not NULL. If it is, the test ends, since the next checks follow it. */
#define expect_object(pointer) \
    do { \
        if (farkas_line = __LINE__, \
            !farkas_expect_object(FARKAS_TEXT(#pointer), (const void *)(pointer))) { \
            return; \
        } \
    } while (0)

static int farkas_expect_object(const char *what, const void *actual)
{
    if (actual == NULL) {
        farkas_differs(what, ": expected a non-NULL pointer, got NULL");
    }
    return actual != NULL;
}

#define expect_near(actual, expected, tolerance) \
    (farkas_line = __LINE__, \
     farkas_expect_near(FARKAS_TEXT(#actual), actual, expected, tolerance))

static void farkas_expect_near(
    const char *what, long double actual, long double expected, long double tolerance)
{
    if (!farkas_near(actual, expected, tolerance)) {
        farkas_differs(what, ": expected about %.17Lg, got %.17Lg", expected, actual);
    }
}

#ifdef FARKAS_FREESTANDING
#define farkas_other_number(name) 0
#define farkas_other_bytes(name, size) 0
#define farkas_call_differs(stub, calls, format, ...) \
    farkas_differs(FARKAS_TEXT(stub), format, __VA_ARGS__)
#else
/* The last argument that was not as expected, and its value. */
static __attribute__((unused)) const char *farkas_other_name, *farkas_other_text;
static __attribute__((unused)) long long farkas_other_value;

static __attribute__((unused)) int farkas_other(const char *name, const char *text, long long value)
{
    farkas_other_name = name;
    farkas_other_text = text;
    farkas_other_value = value;
    return 0;
}

/* Of pointers and fractions, only the name is shown. */
#define farkas_other_number(name) \
    __builtin_choose_expr( \
        __builtin_classify_type(farkas_call->name) < 5, \
        farkas_other(#name, NULL, (long long)__builtin_choose_expr( \
            __builtin_classify_type(farkas_call->name) < 5, farkas_call->name, 0)), \
        farkas_other(#name, "different", 0))
#define farkas_other_bytes(name, size) \
    farkas_other(#name, farkas_shown((const void *)farkas_call->name, size, 0), 0)
#define farkas_call_differs(stub, calls, format, ...) \
    do { \
        if (calls == 0 || farkas_other_name == NULL) { \
            farkas_differs(stub, format " (calls: %d)", __VA_ARGS__, calls); \
        } else if (farkas_other_text == NULL) { \
            farkas_differs(stub, format ", but %s is %lld", __VA_ARGS__, farkas_other_name, \
                           farkas_other_value); \
        } else { \
            farkas_differs(stub, format ", but %s is %s", __VA_ARGS__, farkas_other_name, \
                           farkas_other_text); \
        } \
    } while (0)
#endif

/* Checks that at least one recorded call of a stub has these arguments. */
#define expect_call(stub, arguments) \
    do { \
        __typeof__(&stub##_arguments[0]) farkas_call = stub##_arguments; \
        int farkas_left = stub##_calls < 16 ? stub##_calls : 16; \
\
        for (; farkas_left > 0 && !(arguments); farkas_left--) { \
            farkas_call++; \
        } \
        farkas_line = __LINE__; \
        if (farkas_left == 0) { \
            farkas_call_differs(#stub, stub##_calls, ": expected a call with %s", \
                                FARKAS_TEXT(#arguments)); \
        } \
    } while (0)
#define farkas_with(name, value) \
    (farkas_call->name == (__typeof__(farkas_call->name))(value) || farkas_other_number(name))
#define farkas_with_near(name, value, tolerance) \
    (farkas_near(farkas_call->name, value, tolerance) || farkas_other_number(name))
#define farkas_with_start(name, bytes, shown) \
    (__builtin_memcmp((const void *)farkas_call->name, bytes, sizeof(bytes) - 1) == 0 \
     || farkas_other_bytes(name, shown))
#define farkas_with_bytes(name, bytes) farkas_with_start(name, bytes, (long)sizeof(bytes) - 1)
#define farkas_with_text(name, text) farkas_with_start(name, text "\0", -1)

/* Checks the arguments of one call of a stub, counted from 1. */
#define expect_nth_call(stub, number, arguments) \
    do { \
        __typeof__(&stub##_arguments[0]) farkas_call = &stub##_arguments[(number) - 1]; \
\
        farkas_line = __LINE__; \
        if (!(arguments)) { \
            farkas_call_differs(#stub, stub##_calls, ": expected call %d with %s", number, \
                                FARKAS_TEXT(#arguments)); \
        } \
    } while (0)

/* The counters of the first commands that the running test has called. */
static __attribute__((unused)) const int *farkas_order[16];
static __attribute__((unused)) unsigned farkas_order_count;

#define farkas_command(stub) \
    (farkas_order_count < 16 ? (void)(farkas_order[farkas_order_count++] = &stub##_calls) : (void)0)

/* Checks the order of the first calls of commands. */
#define expect_order(...) \
    do { \
        const int *const farkas_wanted[] = {__VA_ARGS__}; \
        unsigned farkas_n = 0; \
\
        while (farkas_n < sizeof farkas_wanted / sizeof *farkas_wanted \
               && farkas_n < farkas_order_count \
               && farkas_order[farkas_n] == farkas_wanted[farkas_n]) { \
            farkas_n++; \
        } \
        farkas_line = __LINE__; \
        if (farkas_n < sizeof farkas_wanted / sizeof *farkas_wanted) { \
            farkas_differs(FARKAS_TEXT("the order of calls"), ": expected %s, but call %u differs", \
                           FARKAS_TEXT(#__VA_ARGS__), farkas_n + 1); \
        } \
    } while (0)

/* Checks that two arrays of float or double are equal. */
#define expect_doubles(actual, expected, size) \
    (farkas_line = __LINE__, \
     farkas_expect_doubles(FARKAS_TEXT(#actual), (const void *)(actual), \
                          (const void *)(expected), sizeof(expected) / (size), size))

static void farkas_expect_doubles(
    const char *what, const void *actual, const void *expected, unsigned long count,
    unsigned long size)
{
    unsigned long i;

    for (i = 0; i < count; i++) {
        int single = size == sizeof(float);
        double got = single ? (double)((const float *)actual)[i] : ((const double *)actual)[i];
        double wanted =
            single ? (double)((const float *)expected)[i] : ((const double *)expected)[i];

        if (!farkas_same_double(got, wanted)) {
            farkas_differs(what, ", element %lu: expected %.17g, got %.17g", i, wanted, got);
        }
    }
}

#ifndef FARKAS_FREESTANDING
static void farkas_reset(void);

/* Time limit for one test, in seconds. */
#ifndef FARKAS_SECONDS
#define FARKAS_SECONDS 60
#endif

/* The number of the only test to run, for targets without a command line; 0 for all. */
#ifndef FARKAS_ONLY
#define FARKAS_ONLY 0
#endif

#if FARKAS_PROCESSES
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

#ifdef FARKAS_SOURCE_PRINTS
extern int farkas_open_pipe(int ends[2]) __asm__("pipe");
extern int farkas_close_end(int file) __asm__("close");
extern __PTRDIFF_TYPE__ farkas_read_end(int file, void *to, __SIZE_TYPE__ size) __asm__("read");
extern __PTRDIFF_TYPE__ farkas_write_end(int file, const void *from, __SIZE_TYPE__ size)
    __asm__("write");

/* Like fork(). The parent passes the child's output on in whole lines, until the child ends.
 * So every result starts a line, also where both go to one terminal or file. */
static int farkas_fork(void)
{
    char text[4096];
    __PTRDIFF_TYPE__ size = 0;
    __PTRDIFF_TYPE__ got;
    int ends[2];
    int child;

    if (farkas_open_pipe(ends) != 0) {
        return -1;
    }
    child = fork();
    if (child == 0) {
        dup2(ends[1], 2);
    }
    farkas_close_end(ends[1]);
    for (got = child > 0; got > 0;) {
        __PTRDIFF_TYPE__ end;

        got = farkas_read_end(ends[0], text + size, sizeof text - 1 - (__SIZE_TYPE__)size);
        size += got > 0 ? got : 0;
        for (end = size; end > 0 && text[end - 1] != '\n'; end--) {
        }
        if (end == 0 && size > 0 && (got <= 0 || size == (__PTRDIFF_TYPE__)sizeof text - 1)) {
            text[size++] = '\n';
            end = size;
        }
        farkas_write_end(2, text, (__SIZE_TYPE__)end);
        size -= end;
        __builtin_memmove(text, text + end, (__SIZE_TYPE__)size);
    }
    farkas_close_end(ends[0]);
    return child;
}
#else
#define farkas_fork fork
#endif

/* Runs one test in a child process. Returns whether it passed. */
static int farkas_run(const struct farkas_test *test)
{
    int status = 0;
    int child = farkas_share_progress() ? farkas_fork() : -1;
    int signal;
    int ended;

    if (child == 0) {
        dup2(2, 1); /* keep the output of the source apart from the results */
        alarm(FARKAS_SECONDS);
        farkas_reset();
        test->run();
        *farkas_progress = farkas_differences == 0 ? FARKAS_ALL_EQUAL : FARKAS_DIFFERENT;
        exit(0);
    }
    if (child < 0 || waitpid(child, &status, 0) != child) {
        farkas_print("# could not start a process for this test\n");
        return 0;
    }
    signal = status & 0x7f;
    status = status >> 8 & 0xff;
    ended = *farkas_progress != FARKAS_RUNNING;
    if (test->ending == FARKAS_IS_KILLED && signal == test->code && !ended) {
        return 1;
    }
    if (signal != 0) {
        farkas_print("# killed by signal %d%s\n", signal, signal == 14 ? ": timed out" : "");
        return 0;
    }
    if (test->ending == FARKAS_EXITS && status == test->code && !ended) {
        return 1;
    }
    if (!ended || status != 0) {
        farkas_print("# exited with status %d\n", status);
        return 0;
    }
    if (test->ending != FARKAS_RETURNS) {
        farkas_print("# returned unexpectedly\n");
        return 0;
    }
    return *farkas_progress == FARKAS_ALL_EQUAL;
}
#endif

/* Runs one test in this process. Returns whether it passed. */
static int farkas_run_here(const struct farkas_test *test)
{
    farkas_reset();
    test->run();
#ifdef FARKAS_SOURCE_PRINTS
    farkas_print("\n"); /* the source may have left its last line open */
#endif
    return farkas_differences == 0 && test->ending == FARKAS_RETURNS;
}

static int farkas_main(const struct farkas_test *farkas_tests, int count, int argc, char **argv)
{
    int only = FARKAS_ONLY;
    int failed = 0;
    int skipped = 0;
    int i;

#if FARKAS_PROCESSES
    farkas_output = dup(1);
#endif
    if (argc > 1) {
        const char *digit;

        only = 0;
        for (digit = argv[1]; *digit >= '0' && *digit <= '9' && only <= count; digit++) {
            only = only * 10 + (*digit - '0');
        }
    }
    if (argc > 1 || only != 0) {
        if (only < 1 || only > count) {
            farkas_print("usage: %s [number of a test, 1 to %d]\n", argc > 0 ? argv[0] : "", count);
            return 2;
        }
    } else {
        farkas_print("1..%d\n", count);
    }
    for (i = only > 0 ? only - 1 : 0; i < (only > 0 ? only : count); i++) {
        const struct farkas_test *test = &farkas_tests[i];
        int passed;

#if FARKAS_PROCESSES
        passed = only > 0 ? farkas_run_here(test) : farkas_run(test);
#else
        if (only == 0 && (test->ending != FARKAS_RETURNS || test->code == FARKAS_FRESH)) {
            farkas_print("ok %d - %s # SKIP it needs its own process\n", i + 1, test->title);
            skipped++;
            continue;
        }
        passed = farkas_run_here(test);
#endif
        farkas_print("%s %d - %s\n", passed ? "ok" : "not ok", i + 1, test->title);
        failed += !passed;
    }
    if (skipped > 0) {
        farkas_print("# skipped %d of %d tests; run each by its number\n", skipped, count);
    }
    return failed > 0;
}
#endif

#pragma GCC diagnostic pop

#ifdef FARKAS_WRAP_ALLOCATIONS
/* Allocation wrappers. A test lists the allocations that fail, numbered from 0.
 * The test's own objects count as allocated: free() ignores them and realloc() copies them.
 * The wrappers note the blocks that the source allocates, so that the test can free them.
 * As in glibc, realloc() to size 0 frees the block and does not count as an allocation. */
#include <errno.h>

extern void *(malloc)(__SIZE_TYPE__ size);
extern void *(calloc)(__SIZE_TYPE__ count, __SIZE_TYPE__ size);
extern void *(realloc)(void *old, __SIZE_TYPE__ size);
extern void (free)(void *block);
#if !defined(FARKAS_FREESTANDING)
extern void *(aligned_alloc)(__SIZE_TYPE__ alignment, __SIZE_TYPE__ size);
extern int (posix_memalign)(void **block, __SIZE_TYPE__ alignment, __SIZE_TYPE__ size);
#define farkas_on_heap(block) (block)
#else
#ifdef FARKAS_IN_FLASH /* an AVR aligns nothing */
#define farkas_memalign(alignment, size) ((void)(alignment), malloc(size))
#else
extern void *farkas_memalign(__SIZE_TYPE__ alignment, __SIZE_TYPE__ size) __asm__("memalign");
#endif

static void *farkas_on_heap(void *block)
{
    if (block == NULL) {
        farkas_skip("the board's heap is too small");
    }
    return block;
}
#endif

static const int *farkas_failing;
static int farkas_failing_count;
static int farkas_allocations;
struct farkas_block {
    char *address;
    __SIZE_TYPE__ size; /* of an object of the test; 0 for a block of the source */
    int freed;
};
#ifdef FARKAS_FREESTANDING
static struct farkas_block *farkas_inputs; /* grows on the heap */
#else
static struct farkas_block farkas_inputs[4096];
#endif
static int farkas_input_count;

#define farkas_fail_allocations(...) \
    do { \
        static const int farkas_numbers[] = {__VA_ARGS__}; \
\
        farkas_failing = farkas_numbers; \
        farkas_failing_count = sizeof farkas_numbers / sizeof farkas_numbers[0]; \
    } while (0)

#define farkas_input(object) farkas_add_input((char *)&(object), sizeof(object))

static __attribute__((unused)) void farkas_add_input(char *address, __SIZE_TYPE__ size)
{
#ifdef FARKAS_FREESTANDING
    if (farkas_input_count % 8 == 0) {
        farkas_inputs = farkas_on_heap(
            realloc(farkas_inputs, ((__SIZE_TYPE__)farkas_input_count + 8) * sizeof *farkas_inputs));
    }
#else
    if (farkas_input_count == (int)(sizeof farkas_inputs / sizeof farkas_inputs[0])) {
        return;
    }
#endif
    farkas_inputs[farkas_input_count].address = address;
    farkas_inputs[farkas_input_count].size = size;
    farkas_inputs[farkas_input_count].freed = 0;
    farkas_input_count++;
}

/* The number of bytes from the pointer to the end of its test object; 0 if it is in none. */
static __attribute__((unused)) __SIZE_TYPE__ farkas_input_size(const void *block)
{
    const char *address = block;
    int i;

    for (i = 0; i < farkas_input_count; i++) {
        const char *start = farkas_inputs[i].address;

        if (address >= start && address < start + farkas_inputs[i].size) {
            return (__SIZE_TYPE__)(start + farkas_inputs[i].size - address);
        }
    }
    return 0;
}

static __attribute__((unused)) void *farkas_allocated(void *block)
{
    if (farkas_on_heap(block) != NULL) {
        farkas_add_input(block, 0);
    }
    return block;
}

static __attribute__((unused)) void farkas_released(const void *block)
{
    int i;

    for (i = farkas_input_count - 1; i >= 0; i--) {
        if (farkas_inputs[i].address == block && farkas_inputs[i].size > 0) {
            farkas_inputs[i].freed++;
        } else if (farkas_inputs[i].address == block) {
            farkas_inputs[i] = farkas_inputs[--farkas_input_count];
        }
    }
}

/* Frees the blocks that the source has allocated and not freed. Returns their number. */
static __attribute__((unused)) int farkas_free_blocks(void)
{
    int count = 0;

    for (; farkas_input_count > 0; farkas_input_count--) {
        if (farkas_inputs[farkas_input_count - 1].size == 0) {
            free(farkas_inputs[farkas_input_count - 1].address);
            count++;
        }
    }
    return count;
}

/* Sizes above PTRDIFF_MAX fail as in glibc; AddressSanitizer would end the test instead. */
static __attribute__((unused)) int farkas_allocation_fails(__SIZE_TYPE__ count, __SIZE_TYPE__ size)
{
    int number = farkas_allocations++;
    int fails = count > 0 && size > __PTRDIFF_MAX__ / count;
    int i;

    for (i = 0; i < farkas_failing_count; i++) {
        fails |= farkas_failing[i] == number;
    }
    if (fails) {
        errno = ENOMEM;
    }
    return fails;
}

void *farkas_malloc(__SIZE_TYPE__ size)
{
    return farkas_allocation_fails(1, size) ? NULL : farkas_allocated(malloc(size));
}

void *farkas_calloc(__SIZE_TYPE__ count, __SIZE_TYPE__ size)
{
    return farkas_allocation_fails(count, size) ? NULL : farkas_allocated(calloc(count, size));
}

__attribute__((noinline)) void *farkas_realloc(void *old, __SIZE_TYPE__ size)
{
    __SIZE_TYPE__ input = farkas_input_size(old);
    void *fresh;

    if (old != NULL && size == 0) {
        farkas_released(old);
        if (input == 0) {
            free(old);
        }
        return NULL;
    }
    if (farkas_allocation_fails(1, size)) {
        return NULL;
    }
    farkas_released(old);
    if (input == 0) {
        void *volatile kept = old; /* gcc warns of any use of old after realloc() */

        fresh = farkas_on_heap(realloc(old, size));
        farkas_allocated(fresh != NULL ? fresh : kept);
        return fresh;
    }
    fresh = malloc(size);
    if (fresh != NULL) {
        __builtin_memcpy(fresh, old, input < size ? input : size);
    }
    return farkas_allocated(fresh);
}

void *farkas_reallocarray(void *old, __SIZE_TYPE__ count, __SIZE_TYPE__ size)
{
    __SIZE_TYPE__ product;

    if (__builtin_mul_overflow(count, size, &product)) {
        errno = ENOMEM;
        return NULL;
    }
    return farkas_realloc(old, product);
}

void *farkas_aligned_alloc(__SIZE_TYPE__ alignment, __SIZE_TYPE__ size)
{
    if (farkas_allocation_fails(1, size)) {
        return NULL;
    }
#ifdef FARKAS_FREESTANDING
    return farkas_allocated(farkas_memalign(alignment, size));
#else
    return farkas_allocated(aligned_alloc(alignment, size));
#endif
}

int farkas_posix_memalign(void **block, __SIZE_TYPE__ alignment, __SIZE_TYPE__ size)
{
    int invalid = alignment % sizeof(void *) != 0 || alignment == 0
                  || (alignment & (alignment - 1)) != 0;
    int error = !invalid && farkas_allocation_fails(1, size) ? ENOMEM : 0;

#ifdef FARKAS_FREESTANDING
    if (error == 0 && !invalid) {
        *block = farkas_memalign(alignment, size);
    }
    error = invalid ? EINVAL : error;
#else
    error = error != 0 ? error : posix_memalign(block, alignment, size);
#endif
    if (error == 0) {
        farkas_allocated(*block);
    }
    return error;
}

char *farkas_strdup(const char *text)
{
    __SIZE_TYPE__ length = 0;
    char *copy;

    while (text[length] != 0) {
        length++;
    }
    copy = farkas_allocation_fails(1, length) ? NULL : farkas_allocated(malloc(length + 1));
    return copy == NULL ? NULL : __builtin_memcpy(copy, text, length + 1);
}

char *farkas_strndup(const char *text, __SIZE_TYPE__ limit)
{
    __SIZE_TYPE__ length = 0;
    char *copy;

    while (length < limit && text[length] != 0) {
        length++;
    }
    copy = farkas_allocation_fails(1, length) ? NULL : farkas_allocated(malloc(length + 1));
    if (copy != NULL) {
        __builtin_memcpy(copy, text, length);
        copy[length] = 0;
    }
    return copy;
}

__attribute__((noinline)) void farkas_free(void *block)
{
    farkas_released(block);
    if (farkas_input_size(block) == 0) {
        free(block);
    }
}

/* Checks that the source has freed an object of the test once. */
#define expect_freed(object) \
    (farkas_line = __LINE__, farkas_expect_freed(FARKAS_TEXT(#object), &(object)))

static __attribute__((unused)) void farkas_expect_freed(
    const char *what, const volatile void *object)
{
    int i;

    for (i = 0; i < farkas_input_count; i++) {
        if (farkas_inputs[i].address == object && farkas_inputs[i].freed != 1) {
            farkas_differs(what, ": freed %d times, expected once", farkas_inputs[i].freed);
        }
    }
}
#endif

#ifdef FARKAS_ACCESSES
/*
 * Redirected accesses, written by Farkas. With the flags that the Makefile and the top of a suite
 * give, the compiler calls the hooks below before each access to memory. No sanitizer is linked.
 *
 * farkas_reads_give(object, ...)   lists what the next reads of a volatile object give
 * farkas_trace_writes(registers)   records the writes to them
 * farkas_end_accesses()            ends both, after the call
 * expect_write(register, value)    checks the next write
 * expect_no_more_writes()
 */
#ifndef FARKAS_ACCESSES
#define FARKAS_ACCESSES 0 /* then only the last value of each register is checked */
#endif
#ifndef farkas_differs /* a file of findings checks nothing */
#define farkas_differs(what, ...) ((void)(what))
#endif
#ifdef __clang__
#define FARKAS_UNHOOKED __attribute__((used, no_sanitize("coverage"), disable_sanitizer_instrumentation))
#else
#define FARKAS_UNHOOKED __attribute__((used, noinline, no_sanitize_thread))
#endif

#define farkas_reads_give(object, ...) \
    if (!FARKAS_ACCESSES) { \
        farkas_differs(FARKAS_TEXT(#object), ": build this suite with its %s", FARKAS_TEXT("flags")); \
        return; \
    } \
    farkas_hook(object, ((__typeof__(object)[]){__VA_ARGS__}), sizeof((__typeof__(object)[]){__VA_ARGS__}))
#define farkas_trace_writes(object) (farkas_write_count = farkas_checked_writes = 0, farkas_hook(object, 0, 0))
#define farkas_hook(object, values, bytes) \
    farkas_set_hooks(&(struct farkas_hooked){ \
        farkas_hooks, (unsigned char *)&(object), sizeof(object), (const unsigned char *)values, bytes})
#define farkas_end_accesses() farkas_set_hooks(0)
#define expect_write(object, value) \
    (farkas_line = __LINE__, \
     farkas_expect_write(FARKAS_TEXT(#object), (unsigned char *)&(object), sizeof(object), \
                         (const unsigned char *)(__typeof__(object)[]){value}))
#define expect_no_more_writes() (farkas_line = __LINE__, farkas_expect_no_more_writes())

struct farkas_hooked {
    struct farkas_hooked *next;
    unsigned char *start;
    unsigned long size;
    const unsigned char *values; /* null if its writes are recorded */
    unsigned long left;
};
static struct farkas_hooked *volatile farkas_hooks;

/* A write, with the aligned eight bytes around it as they are afterwards. */
static struct farkas_written {
    unsigned char *at, *start;
    unsigned char size, bytes[8];
} farkas_writes[24], *volatile farkas_pending;
static volatile unsigned farkas_write_count;
static unsigned farkas_checked_writes;

static FARKAS_UNHOOKED void farkas_access(const volatile void *address, int writes)
{
    struct farkas_hooked *hooked;
    unsigned long i;

    for (i = 0; farkas_pending && i < farkas_pending->size; i++) {
        farkas_pending->bytes[i] = ((volatile unsigned char *)farkas_pending->start)[i];
    }
    farkas_pending = 0;
    for (hooked = farkas_hooks; hooked; hooked = hooked->next) {
        __UINTPTR_TYPE__ offset = (__UINTPTR_TYPE__)address - (__UINTPTR_TYPE__)hooked->start;

        if (offset < hooked->size && !writes && hooked->left > 0) {
            for (i = 0; i < hooked->size; i++, hooked->left--) {
                ((volatile unsigned char *)hooked->start)[i] = *hooked->values++;
            }
        } else if (offset < hooked->size && writes && !hooked->values) {
            farkas_write_count = farkas_write_count + 1;
            if (farkas_write_count > 24) {
                continue;
            }
            i = offset - offset % 8;
            farkas_pending = &farkas_writes[farkas_write_count - 1];
            farkas_pending->at = hooked->start + offset;
            farkas_pending->start = hooked->start + i;
            farkas_pending->size = (unsigned char)(hooked->size - i < 8 ? hooked->size - i : 8);
        }
    }
}

static FARKAS_UNHOOKED void farkas_set_hooks(struct farkas_hooked *hooks)
{
    farkas_hooks = hooks;
    farkas_access(0, 0);
#ifdef __clang__ /* it calls no hook before an atomic update, which thus reads the first value here */
    if (hooks && hooks->values) {
        unsigned long i;

        for (i = 0; i < hooks->size; i++) {
            ((volatile unsigned char *)hooks->start)[i] = hooks->values[i];
        }
    }
#endif
}

static __attribute__((unused)) void farkas_expect_write(
    const char *what, unsigned char *at, unsigned size, const unsigned char *value)
{
    unsigned number = ++farkas_checked_writes, i;
    struct farkas_written *write = &farkas_writes[(number - 1) % 24];
    unsigned long expected = 0, actual = 0;

    if (!FARKAS_ACCESSES) {
        for (i = 0; i < 24; i++) {
            if (farkas_writes[i].start < at + size && at < farkas_writes[i].at) {
                farkas_writes[i].size = 0;
            }
        }
        write->start = at;
        write->at = at + size;
        write->size = (unsigned char)size;
        __builtin_memcpy(write->bytes, value, size);
    } else if (number > farkas_write_count || write->at < at || write->at >= at + size
               || at < write->start || at + size > write->start + write->size) {
        farkas_differs(what, ": write %d is missing, or goes to another register", (int)number);
    } else if (__builtin_memcmp(write->bytes + (at - write->start), value, size) != 0) {
        for (i = size; i-- > 0;) {
            expected = expected << 8 | value[i];
            actual = actual << 8 | write->bytes[at - write->start + i];
        }
        farkas_differs(what, ": expected a write of %lu, got %lu", expected, actual);
    }
}

static __attribute__((unused)) void farkas_expect_no_more_writes(void)
{
    unsigned i;

    if (farkas_write_count > farkas_checked_writes) {
        farkas_differs(FARKAS_TEXT("registers"), ": expected %d writes, got %d",
                       (int)farkas_checked_writes, (int)farkas_write_count);
    }
    for (i = 0; !FARKAS_ACCESSES && i < farkas_checked_writes && i < 24; i++) {
        if (__builtin_memcmp(farkas_writes[i].bytes, farkas_writes[i].start, farkas_writes[i].size) != 0) {
            farkas_differs(FARKAS_TEXT("registers"), ": write %d has left another value", (int)i + 1);
        }
    }
}

#if FARKAS_ACCESSES
#define FARKAS_HOOK(result, name, parameters) \
    result farkas_##name parameters __asm__("__" #name); \
    FARKAS_UNHOOKED result farkas_##name parameters
#define FARKAS_HOOKS(read, write) \
    FARKAS_HOOK(void, read, (void *at)) { farkas_access(at, 0); } \
    FARKAS_HOOK(void, write, (void *at)) { farkas_access(at, 1); }
#define FARKAS_SIZE(bytes) \
    FARKAS_HOOKS(tsan_read##bytes, tsan_write##bytes) \
    FARKAS_HOOKS(tsan_unaligned_read##bytes, tsan_unaligned_write##bytes) \
    FARKAS_HOOKS(sanitizer_cov_load##bytes, sanitizer_cov_store##bytes)
FARKAS_SIZE(1) FARKAS_SIZE(2) FARKAS_SIZE(4) FARKAS_SIZE(8) FARKAS_SIZE(16) FARKAS_SIZE(_range)
FARKAS_HOOK(void, tsan_init, (void)) {}
FARKAS_HOOK(void, tsan_vptr_update, (void)) {}
FARKAS_HOOK(void, tsan_func_entry, (void)) {}
FARKAS_HOOK(void, tsan_func_exit, (void)) {}
FARKAS_HOOK(void, tsan_atomic_thread_fence, (void)) {}
FARKAS_HOOK(void, tsan_atomic_signal_fence, (void)) {}
#ifdef __clang__
FARKAS_HOOK(void *, tsan_memset, (void *to, int byte, __SIZE_TYPE__ size)) { return __builtin_memset(to, byte, size); }
FARKAS_HOOK(void *, tsan_memcpy, (void *to, void *from, __SIZE_TYPE__ size)) { return __builtin_memmove(to, from, size); }
FARKAS_HOOK(void *, tsan_memmove, (void *to, void *from, __SIZE_TYPE__ size)) { return __builtin_memmove(to, from, size); }
#endif

/* gcc leaves atomic operations to the hooks. A test has only one thread. */
#define FARKAS_UPDATE(type, name, next) \
    FARKAS_HOOK(type, name, (volatile type *at, type value)) \
    { \
        type old = (farkas_access(at, 0), *at); \
        farkas_access(at, 1); \
        *at = (type)(next); \
        return old; \
    }
#define FARKAS_EXCHANGE(type, name) \
    FARKAS_HOOK(unsigned char, name, (volatile type *at, type *expected, type value)) \
    { \
        farkas_access(at, 0); \
        return *at == *expected ? (farkas_access(at, 1), *at = value, 1) : (*expected = *at, 0); \
    }
#define FARKAS_ATOMICS(type, name) \
    FARKAS_HOOK(type, name##_load, (volatile type *at)) { return farkas_access(at, 0), *at; } \
    FARKAS_HOOK(void, name##_store, (volatile type *at, type value)) { farkas_access(at, 1), *at = value; } \
    FARKAS_UPDATE(type, name##_exchange, value) FARKAS_UPDATE(type, name##_fetch_nand, ~(old & value)) \
    FARKAS_UPDATE(type, name##_fetch_add, old + value) FARKAS_UPDATE(type, name##_fetch_sub, old - value) \
    FARKAS_UPDATE(type, name##_fetch_and, old & value) FARKAS_UPDATE(type, name##_fetch_or, old | value) \
    FARKAS_UPDATE(type, name##_fetch_xor, old ^ value) \
    FARKAS_EXCHANGE(type, name##_compare_exchange_strong) FARKAS_EXCHANGE(type, name##_compare_exchange_weak)
FARKAS_ATOMICS(__UINT8_TYPE__, tsan_atomic8) FARKAS_ATOMICS(__UINT16_TYPE__, tsan_atomic16)
FARKAS_ATOMICS(__UINT32_TYPE__, tsan_atomic32) FARKAS_ATOMICS(__UINT64_TYPE__, tsan_atomic64)
#endif
#endif
