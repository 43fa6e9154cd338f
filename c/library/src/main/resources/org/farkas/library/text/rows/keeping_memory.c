/* The variables of the library hold memory after these calls. */
#define KEEPING_MEMORY(...) do { __VA_ARGS__; farkas_keeps_blocks = 1; } while (0)
