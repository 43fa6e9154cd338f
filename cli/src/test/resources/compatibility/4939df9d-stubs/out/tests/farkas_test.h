/* Expectations and the test runner for the suites in this folder, written by Farkas. */
#pragma GCC diagnostic push
#pragma GCC diagnostic ignored "-Wunused-function"

#if !defined(FARKAS_ONE_PROCESS) && (defined(__unix__) || defined(__APPLE__))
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
#else
extern int (printf)(const char *format, ...);
#define farkas_print(...) printf(__VA_ARGS__)
#endif

#ifndef NULL
#define NULL ((void *)0)
#endif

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
#define farkas_watch_padded(object, padding) \
    farkas_add_watch(#object, &(object), sizeof(object), padding, \
                     __builtin_alloca(sizeof(struct farkas_watched) + 2 * sizeof(object)))
#define farkas_ignore(part) farkas_ignore_bytes(&(part), sizeof(part))
#define farkas_changed(part) (farkas_ignore(part), (part))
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

    for (i = 0; text != NULL && i + 1 < size && text[i] != 0; i++) {
        to[i] = text[i];
    }
    to[i] = 0;
}

/* Builds a float or double from its bits, for a NaN with a payload. */
static __attribute__((unused)) float farkas_float(unsigned int bits)
{
    union { unsigned int bits; float value; } both;

    both.bits = bits;
    return both.value;
}

static __attribute__((unused)) double farkas_double(unsigned long long bits)
{
    union { unsigned long long bits; double value; } both;

    both.bits = bits;
    return both.value;
}

#define expect_int(actual, expected) \
    (farkas_line = __LINE__, \
     farkas_expect_int(#actual, (long long)(actual), #expected, (long long)(expected)))

static void farkas_expect_int(
    const char *what, long long actual, const char *name, long long expected)
{
    if (actual != expected) {
        farkas_differs(what, ": expected %s (%lld), got %lld", name, expected, actual);
    }
}

#define expect_unsigned(actual, expected) \
    (farkas_line = __LINE__, \
     farkas_expect_unsigned(#actual, (unsigned long long)(actual), (unsigned long long)(expected)))

static void farkas_expect_unsigned(
    const char *what, unsigned long long actual, unsigned long long expected)
{
    if (actual != expected) {
        farkas_differs(what, ": expected 0x%llx, got 0x%llx", expected, actual);
    }
}

#define expect_true(condition) \
    (farkas_line = __LINE__, farkas_expect_true(#condition, !!(condition)))

static void farkas_expect_true(const char *what, int holds)
{
    if (!holds) {
        farkas_differs(what, ": does not hold");
    }
}

#define expect_double(actual, expected) \
    (farkas_line = __LINE__, \
     farkas_expect_double(#actual, (double)(actual), (double)(expected)))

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
     farkas_expect_long_double(#actual, (long double)(actual), (long double)(expected)))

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
     farkas_expect_pointer(#actual, (const void *)(actual), #expected, (const void *)(expected)))

static void farkas_expect_pointer(
    const char *what, const void *actual, const char *name, const void *expected)
{
    if (actual != expected) {
        farkas_differs(what, ": expected %s (%p), got %p", name, (void *)expected, (void *)actual);
    }
}

#define expect_not_null(actual) \
    (farkas_line = __LINE__, farkas_expect_not_null(#actual, (const void *)(actual)))

static void farkas_expect_not_null(const char *what, const void *actual)
{
    if (actual == NULL) {
        farkas_differs(what, ": expected a non-NULL pointer, got NULL");
    }
}

/* Checks that the array holds the text, followed by zeros. */
#define expect_chars(array, text) \
    (farkas_line = __LINE__, \
     farkas_expect_chars(#array, (const void *)(array), sizeof(array), text, sizeof(text) - 1))

static void farkas_expect_chars(
    const char *what, const void *array, unsigned long size, const char *text, unsigned long length)
{
    const unsigned char *actual = array;
    unsigned long i;

    for (i = 0; i < size; i++) {
        unsigned char expected = i < length ? (unsigned char)text[i] : 0;

        if (actual[i] != expected) {
            farkas_differs(
                what, "[%lu]: expected character 0x%02x, got 0x%02x", i, expected, actual[i]);
            return;
        }
    }
}

#define expect_bytes(address, size, bytes) \
    (farkas_line = __LINE__, farkas_expect_bytes(#address, (const void *)(address), size, bytes))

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
     farkas_expect_ints(#actual, (const void *)(actual), (const void *)(expected), \
                        sizeof(expected) / (size), size))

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

/* Checks that two arrays of float or double are equal. */
#define expect_doubles(actual, expected, size) \
    (farkas_line = __LINE__, \
     farkas_expect_doubles(#actual, (const void *)(actual), (const void *)(expected), \
                           sizeof(expected) / (size), size))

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

/* How a test's call is expected to end, with its exit status or its signal. */
enum farkas_ending { FARKAS_RETURNS, FARKAS_EXITS, FARKAS_IS_KILLED };

struct farkas_test {
    const char *title;
    void (*run)(void);
    enum farkas_ending ending;
    int code;
};

static void farkas_reset(void);

/* Time limit for one test, in seconds. */
#ifndef FARKAS_SECONDS
#define FARKAS_SECONDS 60
#endif

#if FARKAS_PROCESSES
/* The progress of the child process, in shared memory. The exit status is not enough,
 * because the source under test may exit with any status. */
#if !defined(__linux__)
#define FARKAS_SHARED 0x1001 /* MAP_SHARED | MAP_ANONYMOUS */
#elif defined(__mips__) || defined(__xtensa__)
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
    return farkas_differences == 0 && test->ending == FARKAS_RETURNS;
}

static int farkas_main(const struct farkas_test *farkas_tests, int count, int argc, char **argv)
{
    int only = 0;
    int failed = 0;
    int i;

#if FARKAS_PROCESSES
    farkas_output = dup(1);
#endif
    if (argc > 1) {
        const char *digit;

        for (digit = argv[1]; *digit >= '0' && *digit <= '9' && only <= count; digit++) {
            only = only * 10 + (*digit - '0');
        }
        if (only < 1 || only > count) {
            farkas_print("usage: %s [number of a test, 1 to %d]\n", argv[0], count);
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
        if (test->ending != FARKAS_RETURNS && only == 0) {
            farkas_print("ok %d - %s # SKIP it ends its process\n", i + 1, test->title);
            continue;
        }
        passed = farkas_run_here(test);
#endif
        farkas_print("%s %d - %s\n", passed ? "ok" : "not ok", i + 1, test->title);
        failed += !passed;
    }
    return failed > 0;
}

#pragma GCC diagnostic pop
