#define REPEAT(times, ...) do { int i; for (i = 0; i < times; i++) { __VA_ARGS__; } } while (0)
