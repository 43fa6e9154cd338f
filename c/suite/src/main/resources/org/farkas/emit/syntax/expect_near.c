#define expect_near(actual, expected, tolerance) \
    (farkas_line = __LINE__, \
     farkas_expect_near(FARKAS_TEXT(#actual), actual, expected, tolerance))

static void farkas_expect_near(
    const char *what, long double actual, long double expected, long double tolerance)
{
    if (!farkas_near(actual, expected, tolerance)) {
        farkas_differs(what, ": expected about %.17Lg, got %.17Lg", expected, actual);
    }
}
