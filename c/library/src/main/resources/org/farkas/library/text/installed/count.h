static int row_count, row_failures;

static inline void row_check(const char *file, int line, const char *call, const char *expected)
{
    row_count++;
    if (strcmp(row_text(), expected) == 0) return;
    row_failures++;
    printf("%s:%d: %s\n  expected: %s\n  got:      %s\n", file, line, call, expected, row_text());
    fflush(stdout);
}

static inline int rows_done(void) { printf("%d of %d rows passed\n", row_count - row_failures, row_count); return row_failures != 0; }
#define ROW(call, expected) do { ROW_RUN(call); row_check(__FILE__, __LINE__, #call, expected); } while (0)
