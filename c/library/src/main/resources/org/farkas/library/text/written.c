/* The start and the checksum of the file that was last measured. */
static char farkas_file_start[1024];
static unsigned long farkas_file_checksum;

/* Returns -1 if the file is missing. */
static __attribute__((unused)) long farkas_file_size(const char *name)
{
    int error = errno;
    int file = farkas_open_at(FARKAS_HERE, name, 0);
    struct farkas_data data = farkas_read_file(file);

    memset(farkas_file_start, 0, sizeof farkas_file_start);
    memcpy(farkas_file_start, data.bytes,
            data.size < sizeof farkas_file_start ? data.size : sizeof farkas_file_start);
    farkas_file_checksum = farkas_checksum(data.bytes, data.size);
    free(data.bytes);
    errno = error;
    return file < 0 ? -1 : (long)data.size;
}

#define expect_file(name, text) \
    do { \
        long file_size = farkas_file_size(name); \
        const char *file_text = farkas_file_start; \
        if (strlen(text) == sizeof(text) - 1 && (long)strlen(file_text) == file_size) { \
            expect_text(file_text, text); \
        } else { \
            expect_int(file_size, (long)sizeof(text) - 1); \
            expect_bytes(file_text, sizeof(text) - 1, text); \
        } \
    } while (0)

#define expect_long_file(name, size, checksum) \
    do { \
        expect_int(farkas_file_size(name), size); \
        expect_unsigned(farkas_file_checksum, checksum); \
    } while (0)
