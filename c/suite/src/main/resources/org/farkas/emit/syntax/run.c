/* Time limit for one test, in seconds. */
#ifndef FARKAS_SECONDS
#define FARKAS_SECONDS 60
#endif

/* The number of the only test to run, for targets without a command line; 0 for all. */
#ifndef FARKAS_ONLY
#define FARKAS_ONLY 0
#endif

#if FARKAS_PROCESSES
${progress}${relay}
/* Runs one test in a child process. Returns whether it passed. */
static int farkas_run(const struct farkas_test *test)
{
    int status = 0;
    int child = farkas_share_progress() ? ${fork}() : -1;
    int signal;
    int ended;

    if (child == 0) {
        dup2(2, 1); /* keep the output of the source apart from the results */
        alarm(FARKAS_SECONDS);
        farkas_reset();
        test->run();
        *farkas_progress = farkas_differences == 0 ? FARKAS_ALL_EQUAL : FARKAS_DIFFERENT;
        exit(0);
    }
    if (child < 0 || waitpid(child, &status, 0) != child) {
        farkas_print("# could not start a process for this test\n");
        return 0;
    }
    signal = status & 0x7f;
    status = status >> 8 & 0xff;
    ended = *farkas_progress != FARKAS_RUNNING;
    if (test->ending == FARKAS_IS_KILLED && signal == test->code && !ended) {
        return 1;
    }
    if (signal != 0) {
        farkas_print("# killed by signal %d%s\n", signal, signal == 14 ? ": timed out" : "");
        return 0;
    }
    if (test->ending == FARKAS_EXITS && status == test->code && !ended) {
        return 1;
    }
    if (!ended || status != 0) {
        farkas_print("# exited with status %d\n", status);
        return 0;
    }
    if (test->ending != FARKAS_RETURNS) {
        farkas_print("# returned unexpectedly\n");
        return 0;
    }
    return *farkas_progress == FARKAS_ALL_EQUAL;
}
#endif

/* Runs one test in this process. Returns whether it passed. */
static int farkas_run_here(const struct farkas_test *test)
{
    farkas_reset();
    test->run();
#ifdef FARKAS_SOURCE_PRINTS
    farkas_print("\n"); /* the source may have left its last line open */
#endif
    return farkas_differences == 0 && test->ending == FARKAS_RETURNS;
}

${main}
    int only = FARKAS_ONLY;
    int failed = 0;
    int skipped = 0;
    int i;

#if FARKAS_PROCESSES
    farkas_output = dup(1);
#endif
    if (argc > 1) {
        const char *digit;

        only = 0;
        for (digit = argv[1]; *digit >= '0' && *digit <= '9' && only <= count; digit++) {
            only = only * 10 + (*digit - '0');
        }
    }
    if (argc > 1 || only != 0) {
        if (only < 1 || only > count) {
            farkas_print("usage: %s [number of a test, 1 to %d]\n", argc > 0 ? argv[0] : "", count);
            return 2;
        }
    } else {
        farkas_print("1..%d\n", count);
    }
    for (i = only > 0 ? only - 1 : 0; i < (only > 0 ? only : count); i++) {
        const struct farkas_test *test = &farkas_tests[i];
        int passed;

#if FARKAS_PROCESSES
        passed = only > 0 ? farkas_run_here(test) : farkas_run(test);
#else
        if (only == 0 && (test->ending != FARKAS_RETURNS || test->code == FARKAS_FRESH)) {
            farkas_print("ok %d - %s # SKIP it needs its own process\n", i + 1, test->title);
            skipped++;
            continue;
        }
        passed = farkas_run_here(test);
#endif
        farkas_print("%s %d - %s\n", passed ? "ok" : "not ok", i + 1, test->title);
        failed += !passed;
    }
    if (skipped > 0) {
        farkas_print("# skipped %d of %d tests; run each by its number\n", skipped, count);
    }
    return failed > 0;
}
