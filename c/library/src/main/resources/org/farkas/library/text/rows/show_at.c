/* Shows a value with its label and the index i, unless it is zero, NULL or empty. */
#define SHOW_AT(label, ...) do { \
    struct row_state outer = row_now; \
    char name[96]; \
    snprintf(name, sizeof name, label "[%d]=", (int)i); \
    show_word(name); \
    __VA_ARGS__; \
    if (row_now.values == outer.values) row_now = outer; \
} while (0)
