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
