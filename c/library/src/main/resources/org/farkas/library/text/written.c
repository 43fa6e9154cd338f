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
        expect_int(farkas_file_size(name), sizeof(text) - 1); \
        expect_bytes(farkas_file_start, sizeof(text) - 1, text); \
    } while (0)

#define expect_long_file(name, size, checksum) \
    do { \
        expect_int(farkas_file_size(name), size); \
        expect_unsigned(farkas_file_checksum, checksum); \
    } while (0)
