#define expect_long_double(actual, expected) \
    (farkas_line = __LINE__, \
     farkas_expect_long_double(FARKAS_TEXT(#actual), (long double)(actual), \
                               (long double)(expected)))

/* Checks that the numbers are equal, including the sign of zero, or both NaN. */
static void farkas_expect_long_double(const char *what, long double actual, long double expected)
{
    int same = actual == expected && __builtin_signbit(actual) == __builtin_signbit(expected);

    if (!same && !(actual != actual && expected != expected)) {
        farkas_differs(what, ": expected %.21Lg, got %.21Lg", expected, actual);
    }
}
