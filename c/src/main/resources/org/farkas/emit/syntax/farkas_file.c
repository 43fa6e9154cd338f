/* Opens a temporary stream that holds a text. It is discarded after the test. */
extern FILE *(fmemopen)(void *buffer, __SIZE_TYPE__ size, const char *mode);

#define farkas_file(text) farkas_open(text, sizeof(text) - 1)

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
