/* Checks the arguments of one call of a stub, counted from 1. */
#define expect_nth_call(stub, number, arguments) \
    do { \
        __typeof__(&stub##_arguments[0]) farkas_call = &stub##_arguments[(number) - 1]; \
\
        farkas_line = __LINE__; \
        if (!(arguments)) { \
            farkas_call_differs(#stub, stub##_calls, ": expected call %d with %s", number, \
                                FARKAS_TEXT(#arguments)); \
        } \
    } while (0)
