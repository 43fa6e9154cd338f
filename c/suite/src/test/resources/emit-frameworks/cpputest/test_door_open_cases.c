/*
 * Tests of unit.c, written by Farkas.
 *
 * The expected values record what the code did when this file was generated.
 * A failing test means that the behaviour has changed, not that it is wrong.
 *
 * The tests are for CppUTest.
 * Build and run them in this folder; clang takes the same flags as gcc:
 *     cc -c farkas_confine.c
 *     gcc -O0 -ffp-contract=off $(pkg-config --cflags cpputest) -c test_door_open_cases.c
 *     g++ $(pkg-config --cflags cpputest) -o test_door_open test_door_open.cpp test_door_open_cases.o \
 *         $(pkg-config --libs cpputest) -lm farkas_confine.o
 *     ./test_door_open    runs all tests; options such as -v and -n work as usual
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

#include <CppUTest/TestHarness_c.h>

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

#define farkas_fail(message) FAIL_TEXT_C_LOCATION(message, __FILE__, farkas_line)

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
    CHECK_EQUAL_C_LONGLONG_TEXT((long long)(expected), (long long)(actual), farkas_where(#actual))

#define expect_unsigned(actual, expected) \
    CHECK_EQUAL_C_ULONGLONG_TEXT((unsigned long long)(expected), (unsigned long long)(actual), \
                                 farkas_where(#actual))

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
    CHECK_EQUAL_C_POINTER_TEXT((const void *)(expected), (const void *)(actual), \
                               farkas_where(#actual))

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
TEST_C(door_open, vector_1)
{
    tries = 0;
    farkas_watch(tries);

    int result = door_open(NULL, -5);

    expect_int(result, -1);
    expect_int(farkas_changed(tries), 1);
    expect_rest_unchanged();
}

/* made by a trial */
TEST_C(door_open, vector_2)
{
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
void test_vector_3(void)
{
    tries = 0;

    int result = door_open(NULL, 0);
    (void)result;
}

/* made by a trial */
/* The call ends with signal 6. */
void test_vector_4(void)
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

TEST_GROUP_C_SETUP(door_open)
{
    farkas_enter();
}

TEST_GROUP_C_TEARDOWN(door_open)
{
    farkas_leave();
}
