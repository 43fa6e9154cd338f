#define SHOW_EACH(array, ...) do { \
    size_t index; \
    for (index = 0; index < sizeof array / sizeof *array; index++) __VA_ARGS__; \
} while (0)
