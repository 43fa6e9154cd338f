static int farkas_keeps_blocks;

static __attribute__((unused)) void farkas_start_row(void)
{
    row_start();
    RESETS
    farkas_failing_count = 0;
    farkas_input_count = 0;
    farkas_keeps_blocks = !CHECKS_LEAKS;
}

static __attribute__((unused)) void farkas_show_leaks(void)
{
    if (!farkas_keeps_blocks && farkas_free_blocks() > 0) {
        show_word("leaks memory");
    }
}

#define ROW_RUN(...) do { farkas_start_row(); __VA_ARGS__; farkas_show_leaks(); } while (0)

/* The text of these calls differs between machines or builds, so it is not compared. */
#define ROW_THAT_VARIES(call) ROW_RUN(call)

#define ROW(call, expected) do { \
    ROW_RUN(call); \
    farkas_line = __LINE__; \
    farkas_expect_text(FARKAS_TEXT(#call), row_text(), FARKAS_TEXT(#expected), expected); \
} while (0)
