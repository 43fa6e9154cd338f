extern FILE *fmemopen(void *data, size_t size, const char *mode);

/* An unbuffered stream on memory. */
static __attribute__((unused)) FILE *farkas_open_memory(void *data, size_t size, const char *mode)
{
    FILE *stream = fmemopen(data, size, mode);

    setbuf(stream, NULL);
    return stream;
}
