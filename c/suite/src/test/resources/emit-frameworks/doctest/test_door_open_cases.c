/*
 * Tests of door_open() in unit.c, written by Farkas.
 *
 * The expected values record what the code did when this file was generated.
 * A failing test means that the behaviour has changed, not that it is wrong.
 *
 * The tests are for doctest.
 * Build and run them in this folder; clang takes the same flags as gcc:
 *     cc -c farkas_confine.c
 *     gcc -O0 -ffp-contract=off -c test_door_open_cases.c
 *     g++ -o test_door_open test_door_open.cpp test_door_open_cases.o -pthread -lm farkas_confine.o
 *     ./test_door_open    runs all tests
 *
 * A test whose call ends the process, or that needs fresh static variables, forks.
 */

/* The source under test. */
#include "unit.c"

#if !defined(FARKAS_ONE_PROCESS) && !defined(FARKAS_FREESTANDING) \
    && (defined(__unix__) || defined(__APPLE__))
#define FARKAS_PROCESSES 1
#else
#define FARKAS_PROCESSES 0
#endif

/* Library functions are declared here, since headers might clash with names of the source. */
extern int (atexit)(void (*function)(void));
extern void (_exit)(int status);
#if FARKAS_PROCESSES
extern int (fork)(void);
extern int (waitpid)(int process, int *status, int options);
extern unsigned int (alarm)(unsigned int seconds);
extern void (exit)(int status);
extern void *(mmap)(
    void *address, __SIZE_TYPE__ size, int protection, int flags, int file, long offset);
#endif

#ifndef NULL
#define NULL ((void *)0)
#endif

static int farkas_index = -1; /* index of the array element being compared, if in a loop */
static __attribute__((unused)) int farkas_line; /* line of the current expectation */
static char farkas_message[1000];

#define FARKAS_TEXT(text) text

/* Describes the value being compared. */
static __attribute__((unused)) const char *farkas_where(const char *what)
{
    if (farkas_index >= 0) {
        __builtin_snprintf(farkas_message, sizeof farkas_message, "%s at index %d", what,
                           farkas_index);
    } else {
        __builtin_snprintf(farkas_message, sizeof farkas_message, "%s", what);
    }
    return farkas_message;
}

/* Reports a difference. */
#define farkas_differs(what, ...) \
    do { \
        unsigned long farkas_used = __builtin_strlen(farkas_where(what)); \
\
        __builtin_snprintf(farkas_message + farkas_used, sizeof farkas_message - farkas_used, \
                           __VA_ARGS__); \
        farkas_fail(farkas_message); \
    } while (0)

extern void test_door_open_report(const char *file, int line, const char *message);

#define farkas_fail(message) test_door_open_report(__FILE__, farkas_line, message)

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

/* Resets the state of the previous test. Each test sets the file-scope variables itself. */
static void farkas_reset(void)
{
    farkas_index = -1;
}

/*
 * vector 1
 *   made by a trial
 */
void test_door_open_1(void)
{
    tries = 0;

    int result = door_open(NULL, -5);

    expect_int(result, -1);
    expect_int(tries, 1);
}

/*
 * vector 2
 *   made by a trial
 */
void test_door_open_2(void)
{
    struct door d[2] = {0};

    tries = 0;

    int result = door_open(d, 21);

    expect_int(result, 42);
    expect_int(tries, 1);
    expect_int(d[0].open, 1);
    expect_unsigned(d[0].uses, 2);
    expect_double(d[0].angle, 0.5);
    expect_chars(d[0].label, "o");
    expect_pointer(d[0].next, NULL);
    expect_int(d[1].open, 0);
    expect_unsigned(d[1].uses, 0);
    expect_double(d[1].angle, 0.0);
    expect_chars(d[1].label, "");
    expect_pointer(d[1].next, NULL);
}

/*
 * vector 3
 *   made by a trial
 * The call exits with status 3.
 */
void test_door_open_3(void)
{
    tries = 0;

    int result = door_open(NULL, 0);
    (void)result;
}

/*
 * vector 4
 *   made by a trial
 * The call ends with signal 6.
 */
void test_door_open_4(void)
{
    tries = 0;

    int result = door_open(NULL, 1);
    (void)result;
}

/* A test whose call ends the process must not look like the end of all tests. */
static int farkas_inside; /* whether the running test is expected to return */

static void farkas_at_exit(void)
{
    if (farkas_inside) {
        _exit(112);
    }
}

static void farkas_enter(void)
{
    static int registered;

    if (!registered) {
        registered = 1;
        atexit(farkas_at_exit);
    }
    farkas_reset();
    farkas_inside = 1;
}

static void farkas_leave(void)
{
    farkas_inside = 0;
}

void test_door_open_set_up(void)
{
    farkas_enter();
}

void test_door_open_tear_down(void)
{
    farkas_leave();
}
