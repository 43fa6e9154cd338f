
/* Runs a test in a child process and checks how that process ends. */
static void farkas_expect_end(void (*test)(void), enum farkas_ending ending, int code)
{
    const char *wrong = farkas_in_process(test, ending, code);

    if (wrong != NULL) {
        fail_msg("%s", wrong);
    }
}
#else
#define farkas_expect_end(test, ending, code) ((void)(test), skip())
#endif
