#ifdef FARKAS_FREESTANDING
#define farkas_other_number(name) 0
#define farkas_other_bytes(name, size) 0
#define farkas_call_differs(stub, calls, format, ...) \
    farkas_differs(FARKAS_TEXT(stub), format, __VA_ARGS__)
#else
/* The last argument that was not as expected, and its value. */
static __attribute__((unused)) const char *farkas_other_name, *farkas_other_text;
static __attribute__((unused)) long long farkas_other_value;

static __attribute__((unused)) int farkas_other(const char *name, const char *text, long long value)
{
    farkas_other_name = name;
    farkas_other_text = text;
    farkas_other_value = value;
    return 0;
}

/* Of pointers and fractions, only the name is shown. */
#define farkas_other_number(name) \
    __builtin_choose_expr( \
        __builtin_classify_type(farkas_call->name) < 5, \
        farkas_other(#name, NULL, (long long)__builtin_choose_expr( \
            __builtin_classify_type(farkas_call->name) < 5, farkas_call->name, 0)), \
        farkas_other(#name, "different", 0))
#define farkas_other_bytes(name, size) \
    farkas_other(#name, farkas_shown((const void *)farkas_call->name, size, 0), 0)
#define farkas_call_differs(stub, calls, format, ...) \
    do { \
        if (calls == 0 || farkas_other_name == NULL) { \
            farkas_differs(stub, format " (calls: %d)", __VA_ARGS__, calls); \
        } else if (farkas_other_text == NULL) { \
            farkas_differs(stub, format ", but %s is %lld", __VA_ARGS__, farkas_other_name, \
                           farkas_other_value); \
        } else { \
            farkas_differs(stub, format ", but %s is %s", __VA_ARGS__, farkas_other_name, \
                           farkas_other_text); \
        } \
    } while (0)
#endif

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
            farkas_call_differs(#stub, stub##_calls, ": expected a call with %s", \
                                FARKAS_TEXT(#arguments)); \
        } \
    } while (0)
#define farkas_with(name, value) \
    (farkas_call->name == (__typeof__(farkas_call->name))(value) || farkas_other_number(name))
#define farkas_with_near(name, value, tolerance) \
    (farkas_near(farkas_call->name, value, tolerance) || farkas_other_number(name))
#define farkas_with_start(name, bytes, shown) \
    (__builtin_memcmp((const void *)farkas_call->name, bytes, sizeof(bytes) - 1) == 0 \
     || farkas_other_bytes(name, shown))
#define farkas_with_bytes(name, bytes) farkas_with_start(name, bytes, (long)sizeof(bytes) - 1)
#define farkas_with_text(name, text) farkas_with_start(name, text "\0", -1)
