/* Callbacks without addresses read what the test has fed in, or what other callbacks have written. */
static unsigned char farkas_pipe_bytes[2048];
static size_t farkas_pipe_start;
static size_t farkas_pipe_end;

static __attribute__((unused)) void farkas_feed(const void *data, size_t size)
{
    if (size > 0 && size <= sizeof farkas_pipe_bytes - farkas_pipe_end) {
        memcpy(farkas_pipe_bytes + farkas_pipe_end, data, size);
        farkas_pipe_end += size;
    }
}

static __attribute__((unused)) size_t farkas_take(void *data, size_t size)
{
    size = size < farkas_pipe_end - farkas_pipe_start ? size : farkas_pipe_end - farkas_pipe_start;
    memcpy(data, farkas_pipe_bytes + farkas_pipe_start, size);
    farkas_pipe_start += size;
    return size;
}

/* As fgets() does. */
static __attribute__((unused)) size_t farkas_take_line(char *line, size_t room)
{
    size_t size = 0;

    while (size + 1 < room && farkas_take(line + size, 1) == 1 && line[size++] != '\n') {
    }
    line[size] = 0;
    return size;
}
