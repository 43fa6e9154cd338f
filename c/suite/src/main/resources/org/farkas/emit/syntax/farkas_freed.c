/* Checks that the source has freed an object of the test once. */
#define expect_freed(object) \
    (farkas_line = __LINE__, farkas_expect_freed(FARKAS_TEXT(#object), &(object)))

static __attribute__((unused)) void farkas_expect_freed(
    const char *what, const volatile void *object)
{
    int i;

    for (i = 0; i < farkas_input_count; i++) {
        if (farkas_inputs[i].address == object && farkas_inputs[i].freed != 1) {
            farkas_differs(what, ": freed %d times, expected once", farkas_inputs[i].freed);
        }
    }
}
