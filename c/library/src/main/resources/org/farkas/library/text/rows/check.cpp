#define ROW_RUN(...) do { row_start(); RESETS TRY(__VA_ARGS__); } while (0)

/* The text of these calls differs between machines or builds, so it is not compared. */
#define ROW_THAT_VARIES(call) ROW_RUN(call)

#define ROW(call, expected) do { ROW_RUN(call); COMPARISON; } while (0)
