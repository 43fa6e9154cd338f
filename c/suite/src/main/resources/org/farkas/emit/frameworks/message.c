static int farkas_index = -1; /* index of the array element being compared, if in a loop */
static __attribute__((unused)) int farkas_line; /* line of the current expectation */
static char farkas_message[1000];

#define FARKAS_TEXT(text) text

/* Describes the value being compared. */
static __attribute__((unused)) const char *farkas_where(const char *what)
{
    if (farkas_index >= 0) {
        __builtin_snprintf(farkas_message, sizeof farkas_message, "%s at index %d", what,
                           farkas_index);
    } else {
        __builtin_snprintf(farkas_message, sizeof farkas_message, "%s", what);
    }
    return farkas_message;
}

/* Reports a difference. */
#define farkas_differs(what, ...) \
    do { \
        unsigned long farkas_used = __builtin_strlen(farkas_where(what)); \
\
        __builtin_snprintf(farkas_message + farkas_used, sizeof farkas_message - farkas_used, \
                           __VA_ARGS__); \
        farkas_fail(farkas_message); \
    } while (0)
