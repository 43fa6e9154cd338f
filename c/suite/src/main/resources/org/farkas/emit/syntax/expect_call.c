/* Checks that at least one recorded call of a stub has these arguments. */
#define expect_call(stub, arguments) \
    do { \
        __typeof__(&stub##_arguments[0]) farkas_call = stub##_arguments; \
        int farkas_left = stub##_calls < 16 ? stub##_calls : 16; \
\
        for (; farkas_left > 0 && !(arguments); farkas_left--) { \
            farkas_call++; \
        } \
        farkas_line = __LINE__; \
        if (farkas_left == 0) { \
            farkas_differs(FARKAS_TEXT(#stub), ": expected a call with %s", \
                           FARKAS_TEXT(#arguments)); \
        } \
    } while (0)
#define farkas_with(name, value) (farkas_call->name == (__typeof__(farkas_call->name))(value))
#define farkas_with_near(name, value, tolerance) farkas_near(farkas_call->name, value, tolerance)
#define farkas_with_bytes(name, bytes) \
    (__builtin_memcmp((const void *)farkas_call->name, bytes, sizeof(bytes) - 1) == 0)
#define farkas_with_text(name, text) farkas_with_bytes(name, text "\0")
