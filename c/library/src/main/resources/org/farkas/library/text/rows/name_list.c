#define SHOW_NAME(type, value, ...) do { \
    const type all[] = {__VA_ARGS__}; \
    size_t index = 0; \
    while (index < sizeof all / sizeof *all && all[index] != (value)) index++; \
    show_name(#__VA_ARGS__, index, (long long)(value)); \
} while (0)
