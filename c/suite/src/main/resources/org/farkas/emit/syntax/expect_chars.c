/* Checks that the array holds the text, followed by zeros. */
#define expect_chars(array, text) \
    (farkas_line = __LINE__, \
     farkas_expect_chars(FARKAS_TEXT(#array), (const void *)(array), sizeof(array), \
                         farkas_spelling(#text), text, sizeof(text) - 1))

#ifdef FARKAS_FREESTANDING
#define farkas_spelling(text) 0 /* a board has no room for it */
#else
#define farkas_spelling(text) text
#endif

static void farkas_expect_chars(const char *what, const void *array, unsigned long size,
                                const char *name, const char *text, unsigned long length)
{
    const unsigned char *actual = array;
    unsigned long i;

    (void)name;
    for (i = 0; i < size; i++) {
        unsigned char expected = i < length ? (unsigned char)text[i] : 0;

        if (actual[i] != expected) {
#ifdef FARKAS_FREESTANDING
            farkas_differs(
                what, "[%lu]: expected character 0x%02x, got 0x%02x", i, expected, actual[i]);
#else
            while (size > 0 && actual[size - 1] == 0) {
                size--;
            }
            farkas_differs(what, ": expected %s, got %s", name, farkas_shown(actual, (long)size, i));
#endif
            return;
        }
    }
}
