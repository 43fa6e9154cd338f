extern long farkas_read_from(int file, void *to, size_t size) __asm__("read");
extern long farkas_seek(int file, long offset, int origin) __asm__("lseek");
extern int farkas_close_file(int file) __asm__("close");

/* The contents of a file. A zero follows them. */
struct farkas_data { char *bytes; size_t size; };

/* Reads a file and closes it. One that cannot be read is empty. */
static __attribute__((unused)) struct farkas_data farkas_read_file(int file)
{
    long size = farkas_seek(file, 0, SEEK_END);
    struct farkas_data data;

    data.size = size < 0 ? 0 : (size_t)size;
    data.bytes = (char *)calloc(data.size + 1, 1);
    farkas_seek(file, 0, SEEK_SET);
    farkas_read_from(file, data.bytes, data.size);
    farkas_close_file(file);
    return data;
}
