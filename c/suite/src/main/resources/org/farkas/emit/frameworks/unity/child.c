#if FARKAS_PROCESSES
/* In a child process, a failing assertion returns here after it has printed its message. */
#define FARKAS_CHILD(test) \
    do { \
        if (TEST_PROTECT()) { \
            test(); \
        } \
        if (Unity.CurrentTestFailed) { \
            *farkas_progress = FARKAS_DIFFERENT; \
            exit(0); \
        } \
    } while (0)
#define FARKAS_FLUSH fflush(stdout)

