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
