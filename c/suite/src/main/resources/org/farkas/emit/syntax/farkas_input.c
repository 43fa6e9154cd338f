/* A test's standard input comes from a pipe. */
#ifndef FARKAS_FREESTANDING
extern int (pipe)(int ends[2]);
extern int (dup2)(int file, int other);
extern int (close)(int file);
extern __PTRDIFF_TYPE__ (write)(int file, const void *from, __SIZE_TYPE__ size);
#endif

#ifdef stdin
extern int (getc)(FILE *stream);
extern void (clearerr)(FILE *stream);
#endif

#define farkas_standard_input(text) farkas_feed(text, sizeof(text) - 1)

static void farkas_feed(const char *text, unsigned int size)
{
#ifndef FARKAS_FREESTANDING
    int ends[2];
#endif
#if defined(stdin) && (!defined(FARKAS_FREESTANDING) || defined(FARKAS_STREAMS))
    static int fed;

    while (fed && getc(stdin) != EOF) {
        /* unread input of the previous test */
    }
    clearerr(stdin);
    fed = 1;
#endif
#ifdef FARKAS_FREESTANDING
    farkas_give_input(text, size);
#else
    if (pipe(ends) != 0 || write(ends[1], text, size) != (int)size || dup2(ends[0], 0) != 0) {
        __builtin_trap();
    }
    close(ends[0]);
    close(ends[1]);
#endif
}
