/* Writes a string literal to a new file, and returns its name. */
#define farkas_new_file(name, text) farkas_write_file(name, text, sizeof(text) - 1)

static __attribute__((unused)) char *farkas_write_file(const char *name, const void *bytes, size_t size)
{
    FILE *stream = fopen(name, "wb");

    farkas_require(stream != NULL && fwrite(bytes, 1, size, stream) == size && fclose(stream) == 0, name);
    errno = 0;
    return (char *)(uintptr_t)name;
}

/* Opens a file for reading and writing. */
static __attribute__((unused)) int farkas_open_descriptor(const char *name)
{
    return farkas_open_at(FARKAS_HERE, name, 2 /* O_RDWR */);
}
