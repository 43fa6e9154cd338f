/* Opens a temporary stream that holds a text. It is discarded after the test. */
#define farkas_file(text) farkas_open(text, sizeof(text) - 1)

#ifdef FARKAS_FREESTANDING
static FILE *farkas_files[8];

static FILE *farkas_open(const char *text, unsigned int size)
{
#if defined(_NEWLIB_VERSION) && !defined(_PICOLIBC__)
    extern FILE *farkas_fmemopen(void *buffer, __SIZE_TYPE__ size, const char *mode)
        __asm__("fmemopen");
    static unsigned char count;
    FILE *stream = farkas_fmemopen(NULL, size + 256, "w+");
    fpos_t start;

    if (stream != NULL && fgetpos(stream, &start) == 0
        && fwrite(text, 1, size, stream) == size && fsetpos(stream, &start) == 0) {
        return farkas_files[count++ % 8] = stream;
    }
#endif
    (void)text;
    (void)size;
    (void)farkas_files;
    farkas_skip("the board cannot open a stream in memory");
}
#else
extern FILE *(fmemopen)(void *buffer, __SIZE_TYPE__ size, const char *mode);

static FILE *farkas_files[64];

static FILE *farkas_open(const char *text, unsigned int size)
{
    static unsigned int count;
    FILE *stream = (fmemopen)(NULL, size + 65536, "w+");
    fpos_t start; /* rewind and fseek may be stubs */

    if (stream == NULL || fgetpos(stream, &start) != 0
        || fwrite(text, 1, size, stream) != size || fsetpos(stream, &start) != 0) {
        __builtin_trap();
    }
    farkas_files[count % 64] = stream;
    count++;
    return stream;
}
#endif
