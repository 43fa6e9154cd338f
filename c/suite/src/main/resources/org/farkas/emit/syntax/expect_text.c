#define expect_text(actual, text) \
    (farkas_line = __LINE__, \
     farkas_expect_text(FARKAS_TEXT(#actual), (const char *)(actual), FARKAS_TEXT(#text), text))

static void farkas_expect_text(
    const char *what, const char *actual, const char *name, const char *text)
{
    unsigned long i = 0;

    if (actual == NULL) {
        farkas_differs(what, ": expected %s, got NULL", name);
        return;
    }
    while (text[i] != 0 && actual[i] == text[i]) {
        i++;
    }
    if (actual[i] != text[i]) {
#ifdef FARKAS_FREESTANDING
        farkas_differs(
            what, ": expected %s, got 0x%02x as character %lu", name, actual[i] & 0xff, i);
#else
        farkas_differs(what, ": expected %s, got %s", name, farkas_shown(actual, -1, i));
#endif
    }
}
