/* With FARKAS_STREAMS, the start-up code connects stdout and stdin to these two functions. */
void farkas_stdout_char(int c);
int farkas_stdin_char(void);

static struct farkas_digest {
    __UINT32_TYPE__ hash; /* FNV-1a, since the board has no room for the text */
    unsigned length;
} farkas_printed;
static const char *farkas_unread;
static unsigned farkas_unread_count;

static void farkas_digest_char(struct farkas_digest *digest, int c)
{
    digest->hash = (digest->hash ^ (unsigned char)c) * (__UINT32_TYPE__)16777619ul;
    digest->length++;
}

void farkas_stdout_char(int c)
{
    farkas_digest_char(&farkas_printed, c);
    farkas_putchar(c);
}

int farkas_stdin_char(void)
{
    if (farkas_unread_count == 0) {
        return -1;
    }
    farkas_unread_count--;
    return *farkas_unread++ & 0xff;
}

#ifdef FARKAS_STREAMS
#if defined(stdout) && defined(_NEWLIB_VERSION) && !defined(_PICOLIBC__)
#define farkas_flush_output() farkas_c_fflush(stdout)
#else
#define farkas_flush_output() ((void)0)
#endif

#define farkas_give_input(text, size) (farkas_unread = (text), farkas_unread_count = (size))
#define farkas_capture_output() \
    (farkas_flush_output(), farkas_printed.hash = 1, farkas_printed.length = 0)
#define expect_output(text) \
    (farkas_flush_output(), farkas_line = __LINE__, \
     farkas_expect_output(FARKAS_TEXT(#text), FARKAS_TEXT(text), sizeof(text) - 1))

static void farkas_expect_output(const char *name, const char *text, unsigned size)
{
    struct farkas_digest expected = {1, 0};

    while (expected.length < size) {
        farkas_digest_char(&expected, farkas_flash_byte(text++));
    }
    if (farkas_printed.length != size || farkas_printed.hash != expected.hash) {
        farkas_differs(FARKAS_TEXT("standard output"), ": expected %s, got %u other characters",
                       name, farkas_printed.length);
    }
}
#else
#define farkas_give_input(text, size) \
    ((void)(text), (void)(size), farkas_skip("the board has no standard input"))
#define farkas_capture_output() ((void)0)
#define expect_output(text) \
    ((void)(farkas_skip_cause = FARKAS_TEXT("its output is compared only with FARKAS_STREAMS")))
#endif
