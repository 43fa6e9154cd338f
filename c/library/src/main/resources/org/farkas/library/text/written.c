/* Shows a file of the test's folder, unless it is empty or missing. */
static __attribute__((unused)) void show_file(const char *name)
{
    int error = errno;
    struct farkas_data data = farkas_read_file(farkas_open_at(FARKAS_HERE, name, 0));

    if (data.size > 0) {
        show_word(name);
        row_put('=');
        show_bytes(data.bytes, data.size);
    }
    free(data.bytes);
    errno = error;
}
