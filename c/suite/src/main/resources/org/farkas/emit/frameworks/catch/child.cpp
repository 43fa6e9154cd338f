#if FARKAS_PROCESSES
static char farkas_message[1000];

/* The framework must not report the signals of a child process. */
static void farkas_leave()
{
    ${suite}_set_up();
    ${suite}_tear_down();
    farkas_differences.clear();
    for (int each : {SIGABRT, SIGFPE, SIGILL, SIGSEGV, SIGTERM, SIGINT}) {
        std::signal(each, SIG_DFL);
    }
}

#define FARKAS_CHILD(test) \
    test(); \
    if (!farkas_differences.empty()) { \
        std::fputs(farkas_differences.c_str(), stdout); \
        *farkas_progress = FARKAS_DIFFERENT; \
        std::exit(0); \
    }
#define FARKAS_FLUSH std::fflush(stdout)

