/*
 * Tests of load() in unit.c, written by Farkas.
 *
 * The expected values record what the code did when this file was generated.
 * A failing test means that the behaviour has changed, not that it is wrong.
 *
 * Build and run in this folder; clang takes the same flags as gcc:
 *     cc -c farkas_confine.c
 *     gcc -O0 -ffp-contract=off -o test_load test_load.c -lm farkas_confine.o
 *     ./test_load      runs all tests, each in its own process
 *     ./test_load 3    runs only test 3, without fork(), for debugging
 *
 * Where fork() is available, tests are isolated and may exit, abort or hang.
 * Without fork(), or with -DFARKAS_ONE_PROCESS, all tests run in one process. Tests
 * that end it are then skipped, and so are tests that need the initial value of a
 * variable that an earlier test uses. -DFARKAS_ONLY=3 runs only test 3.
 *
 * A cross-compiler builds this file for a board: see 'farkas run --help'.
 */

/* Without an operating system, or with -DFARKAS_BOARD=1, the suite runs on a board. */
#if defined(FARKAS_BOARD) ? FARKAS_BOARD \
    : !(defined(__unix__) || defined(__linux__) || defined(__APPLE__) || defined(_WIN32))
#define FARKAS_FREESTANDING
#endif

/* The source under test. */
#define malloc farkas_malloc
#define realloc farkas_realloc
#define free farkas_free
#include "unit.c"
#undef malloc
#undef realloc
#undef free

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
#include "farkas_board.h"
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

__attribute__((noinline)) void farkas_free(void *block)
{
    farkas_released(block);
    if (farkas_input_size(block) == 0) {
        free(block);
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

#define malloc farkas_malloc
#define realloc farkas_realloc
#define free farkas_free
/* Resets the state of the previous test. Each test sets the file-scope variables itself. */
static void farkas_reset(void)
{
    farkas_differences = 0;
    farkas_index = -1;
    farkas_failing_count = 0;
    farkas_allocations = 0;
    farkas_input_count = 0;
}

/*
 * vector 1
 *   made by a trial
 */
static void test_load_1(void)
{
    char b_data[8] = {0};
    struct block b = {.data = b_data};

    farkas_input(b_data);
    farkas_input(b);

    int result = load(&b, 5);

    expect_int(result, 0);
    expect_int(b.size, 5);
    expect_not_null(b.data);
    expect_chars(b_data, "");
}

/*
 * vector 2
 *   made by a trial
 */
static void test_load_2(void)
{
    struct block b = {0};

    farkas_input(b);
    farkas_fail_allocations(0);

    int result = load(&b, 8);

    expect_int(result, -1);
    expect_int(b.size, 0);
    expect_pointer(b.data, NULL);
}

/*
 * vector 3
 *   made by a trial
 * The call exits with status 3.
 */
static void test_load_3(void)
{
    int result = load(NULL, -1);
    (void)result;
}

/*
 * vector 4
 *   made by a trial
 * The call ends with signal 6.
 */
static void test_load_4(void)
{
    int result = load(NULL, 1001);
    (void)result;
}

static const struct farkas_test farkas_tests[] = {
    FARKAS_ROW("vector 1", test_load_1, FARKAS_RETURNS, 0),
    FARKAS_ROW("vector 2", test_load_2, FARKAS_RETURNS, 0),
    FARKAS_ROW("vector 3", test_load_3, FARKAS_EXITS, 3),
    FARKAS_ROW("vector 4", test_load_4, FARKAS_IS_KILLED, 6),
};
#undef malloc
#undef realloc
#undef free

#ifdef FARKAS_FREESTANDING
int main(int argc, char **argv)
{
    return farkas_main(farkas_tests, sizeof farkas_tests / sizeof farkas_tests[0], argc, argv);
}
#else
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

/* Runs one test in a child process. Returns whether it passed. */
static int farkas_run(const struct farkas_test *test)
{
    int status = 0;
    int child = farkas_share_progress() ? fork() : -1;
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

int main(int argc, char **argv)
{
    int count = (int)(sizeof farkas_tests / sizeof farkas_tests[0]);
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
