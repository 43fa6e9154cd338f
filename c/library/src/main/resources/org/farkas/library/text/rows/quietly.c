#define ROW_QUIETLY(...) __VA_ARGS__
#define TRY(...) __VA_ARGS__
