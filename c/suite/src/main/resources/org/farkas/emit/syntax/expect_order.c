/* The counters of the first commands that the running test has called. */
static __attribute__((unused)) const int *farkas_order[16];
static __attribute__((unused)) unsigned farkas_order_count;

#define farkas_command(stub) \
    (farkas_order_count < 16 ? (void)(farkas_order[farkas_order_count++] = &stub##_calls) : (void)0)

/* Checks the order of the first calls of commands. */
#define expect_order(...) \
    do { \
        const int *const farkas_wanted[] = {__VA_ARGS__}; \
        unsigned farkas_n = 0; \
\
        while (farkas_n < sizeof farkas_wanted / sizeof *farkas_wanted \
               && farkas_n < farkas_order_count \
               && farkas_order[farkas_n] == farkas_wanted[farkas_n]) { \
            farkas_n++; \
        } \
        farkas_line = __LINE__; \
        if (farkas_n < sizeof farkas_wanted / sizeof *farkas_wanted) { \
            farkas_differs(FARKAS_TEXT("the order of calls"), ": expected %s, but call %u differs", \
                           FARKAS_TEXT(#__VA_ARGS__), farkas_n + 1); \
        } \
    } while (0)
