/* The file with the rows defines row_reset(). */
#define ROW_RUN(...) do { row_start(); row_reset(); TRY(__VA_ARGS__); } while (0)
