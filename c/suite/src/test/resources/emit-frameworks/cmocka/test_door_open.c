/*
 * Tests of unit.c, written by Farkas.
 *
 * The expected values record what the code did when this file was generated.
 * A failing test means that the behaviour has changed, not that it is wrong.
 *
 * The tests are for cmocka.
 * Build and run them in this folder; clang takes the same flags as gcc:
 *     cc -c farkas_confine.c
 *     gcc -O0 -ffp-contract=off $(pkg-config --cflags cmocka) \
 *         -o test_door_open test_door_open.c $(pkg-config --libs cmocka) -lm farkas_confine.o
 *     ./test_door_open    runs all tests; CMOCKA_TEST_FILTER and CMOCKA_MESSAGE_OUTPUT work as usual
 *
 * A test whose call ends the process runs in its own process. All tests do so if state,
 * such as a static local, would otherwise carry over between tests. Without fork(), or
 * with -DFARKAS_ONE_PROCESS, these tests are skipped.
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

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <cmocka.h>
#undef expect_double /* cmocka 2.0 has a macro of this name for mocks */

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

#define farkas_fail(message) (print_error("%s\n", message), _fail(__FILE__, farkas_line))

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

/* Padding of the watched types; see farkas_watch_padded(). */
static const unsigned padding_of_door[] = {40, 4, 4, 0, 0};

/* Resets the state of the previous test. Each test sets the file-scope variables itself. */
static void farkas_reset(void)
{
    farkas_index = -1;
    farkas_watch_list = 0;
}

/* made by a trial */
static void test_vector_1(void **farkas_state)
{
    (void)farkas_state;

    tries = 0;
    farkas_watch(tries);

    int result = door_open(NULL, -5);

    expect_int(result, -1);
    expect_int(farkas_changed(tries), 1);
    expect_rest_unchanged();
}

/* made by a trial */
static void test_vector_2(void **farkas_state)
{
    (void)farkas_state;
    struct door d[2] = {0};

    tries = 0;
    farkas_watch(tries);
    farkas_watch_padded(d, padding_of_door);

    int result = door_open(d, 21);

    expect_int(result, 42);
    expect_int(farkas_changed(tries), 1);
    expect_int(farkas_changed(d[0].open), 1);
    expect_unsigned(farkas_changed(d[0].uses), 2);
    expect_double(farkas_changed(d[0].angle), 0.5);
    expect_chars(farkas_changed_bytes(d[0].label), "o");
    expect_pointer(farkas_changed(d[0].next), d);
    expect_rest_unchanged();
}

/* made by a trial */
/* The call exits with status 3. */
static void test_vector_3_call(void)
{
    tries = 0;

    int result = door_open(NULL, 0);
    (void)result;
}

/* made by a trial */
/* The call ends with signal 6. */
static void test_vector_4_call(void)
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

static int farkas_setup(void **state)
{
    (void)state;
    farkas_enter();
    return 0;
}

static int farkas_teardown(void **state)
{
    (void)state;
    farkas_leave();
    return 0;
}

/* How a test's call is expected to end, with its exit status or its signal. */
enum farkas_ending { FARKAS_RETURNS, FARKAS_EXITS, FARKAS_IS_KILLED };

#if FARKAS_PROCESSES
extern int (setenv)(const char *name, const char *value, int overwrite);

/* In a child process, a failing assertion prints its message and aborts. */
#define FARKAS_CHILD(test) (setenv("CMOCKA_TEST_ABORT", "1", 1), test())
#define FARKAS_FLUSH (void)0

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

/* Time limit for one test, in seconds. */
#ifndef FARKAS_SECONDS
#define FARKAS_SECONDS 60
#endif

/* Runs a test in a child process. Returns an error message, or NULL if it ended as expected. */
static const char *farkas_in_process(void (*test)(void), enum farkas_ending ending, int code)
{
    int status = 0;
    int signal;
    int child;
    int ended;

    FARKAS_FLUSH;
    child = farkas_share_progress() ? fork() : -1;
    if (child == 0) {
        alarm(FARKAS_SECONDS);
        farkas_leave();
        FARKAS_CHILD(test);
        *farkas_progress = FARKAS_ALL_EQUAL;
        exit(0);
    }
    if (child < 0 || waitpid(child, &status, 0) != child) {
        return "could not start a process for this test";
    }
    signal = status & 0x7f;
    status = status >> 8 & 0xff;
    ended = *farkas_progress != FARKAS_RUNNING;
    if (!ended && (ending == FARKAS_IS_KILLED ? signal == code
                   : ending == FARKAS_EXITS && signal == 0 && status == code)) {
        return NULL;
    }
    if (signal != 0) {
        __builtin_snprintf(farkas_message, sizeof farkas_message,
                           "its process was killed by signal %d%s", signal,
                           signal == 14 ? ": timed out" : "");
    } else if (!ended || status != 0) {
        __builtin_snprintf(farkas_message, sizeof farkas_message,
                           "its process exited with status %d", status);
    } else if (*farkas_progress == FARKAS_DIFFERENT) {
        return "an expectation failed in its process";
    } else if (ending != FARKAS_RETURNS) {
        return "the call returned unexpectedly";
    } else {
        return NULL;
    }
    return farkas_message;
}

/* Runs a test in a child process and checks how that process ends. */
static void farkas_expect_end(void (*test)(void), enum farkas_ending ending, int code)
{
    const char *wrong = farkas_in_process(test, ending, code);

    if (wrong != NULL) {
        fail_msg("%s", wrong);
    }
}
#else
#define farkas_expect_end(test, ending, code) ((void)(test), skip())
#endif

static void test_vector_3(void **farkas_state)
{
    (void)farkas_state;
    farkas_expect_end(test_vector_3_call, FARKAS_EXITS, 3);
}

static void test_vector_4(void **farkas_state)
{
    (void)farkas_state;
    farkas_expect_end(test_vector_4_call, FARKAS_IS_KILLED, 6);
}

int main(void)
{
    static const struct CMUnitTest tests[] = {
        {"vector 1", test_vector_1, farkas_setup, farkas_teardown, NULL},
        {"vector 2", test_vector_2, farkas_setup, farkas_teardown, NULL},
        {"vector 3", test_vector_3, farkas_setup, farkas_teardown, NULL},
        {"vector 4", test_vector_4, farkas_setup, farkas_teardown, NULL},
    };

    return cmocka_run_group_tests_name("door_open", tests, NULL, NULL) != 0;
}
