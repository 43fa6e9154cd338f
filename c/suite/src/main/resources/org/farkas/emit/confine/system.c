/* System calls. The code under test and its stubs may replace any function of the C library. */

enum {
    CURRENT_FOLDER = -100, /* AT_FDCWD */
    PATH_BYTES = 4096,
    PRIVATE_MODE = 0700,
    FILE_MODE = 0666,
    FOLDER_MODE = 0777,
    SETUP_FAILED = 99
};

static long system_call(long number, long a, long b, long c, long d, long e)
{
    long result;
#if defined(__x86_64__)
    register long fourth __asm__("r10") = d;
    register long fifth __asm__("r8") = e;

    __asm__ volatile("syscall"
                     : "=a"(result)
                     : "a"(number), "D"(a), "S"(b), "d"(c), "r"(fourth), "r"(fifth)
                     : "rcx", "r11", "memory");
#elif defined(__i386__)
    __asm__ volatile("int {$}0x80"
                     : "=a"(result)
                     : "a"(number), "b"(a), "c"(b), "d"(c), "S"(d), "D"(e)
                     : "memory");
#else
    extern long library_system_call(long, ...) __asm__("syscall");

    result = library_system_call(number, a, b, c, d, e);
    result = result < 0 ? -errno : result;
#endif
    return result;
}

/* Each returns the negative error number if the call fails. */
#define CALL4(name, a, b, c, d) system_call(name, (long)(a), (long)(b), (long)(c), (long)(d), 0)
#define CALL3(name, a, b, c) CALL4(name, a, b, c, 0)
#define CALL2(name, a, b) CALL4(name, a, b, 0, 0)
#define CALL1(name, a) CALL4(name, a, 0, 0, 0)

/* O_NONBLOCK keeps a named pipe from stopping the suite. */
static long open_in(long folder, const char *name, int flags)
{
    return CALL4(__NR_openat, folder, name, flags | O_NONBLOCK, FILE_MODE);
}

static void close_file(long file)
{
    CALL1(__NR_close, file);
}

static long length_of(const char *text)
{
    /* Without volatile, the compiler would turn this loop into a call of strlen. */
    const volatile char *end = text;

    while (*end != 0) {
        end++;
    }
    return end - text;
}

/* Returns the rest of the text, or NULL if it has another start. */
static const char *after(const char *text, const char *start)
{
    for (; *start != 0; start++) {
        if (*text++ != *start) {
            return 0;
        }
    }
    return text;
}

static int equals(const char *text, const char *other)
{
    const char *rest = after(text, other);

    return rest != 0 && *rest == 0;
}

static int ends_with(const char *text, const char *end)
{
    long start = length_of(text) - length_of(end);

    return start >= 0 && equals(text + start, end);
}

static void give_up(const char *reason)
{
    static const char start[] = "farkas_confine.c: no test was run, because ";

    CALL3(__NR_write, 2, start, sizeof start - 1);
    CALL3(__NR_write, 2, reason, length_of(reason));
    CALL1(__NR_exit_group, SETUP_FAILED);
}

/* A text that is built piece by piece. */
struct path {
    long length;
    char text[PATH_BYTES];
};

static void append_part(struct path *path, const char *text, long count)
{
    const volatile char *next = text;

    if (path->length + count >= PATH_BYTES) {
        give_up("a path is too long; use a shorter folder\n");
    }
    for (; count > 0; count--) {
        path->text[path->length++] = *next++;
    }
    path->text[path->length] = 0;
}

static void append(struct path *path, const char *text)
{
    append_part(path, text, length_of(text));
}

static void append_number(struct path *path, unsigned long number)
{
    if (number >= 10) {
        append_number(path, number / 10);
    }
    append_part(path, &"0123456789"[number % 10], 1);
}

extern char **environ;

/* Returns the value of an environment variable, or an empty text. The name ends with '='. */
static const char *variable(const char *name)
{
    char **each;

    for (each = environ; *each != 0; each++) {
        if (after(*each, name) != 0) {
            return after(*each, name);
        }
    }
    return "";
}
