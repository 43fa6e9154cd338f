/* Checks that a pointer is not NULL. If it is, the test ends, since the next checks follow it. */
#define expect_object(pointer) \
    do { \
        if (farkas_line = __LINE__, \
            !farkas_expect_object(FARKAS_TEXT(#pointer), (const void *)(pointer))) { \
            return; \
        } \
    } while (0)

static int farkas_expect_object(const char *what, const void *actual)
{
    if (actual == NULL) {
        farkas_differs(what, ": expected a non-NULL pointer, got NULL");
    }
    return actual != NULL;
}
