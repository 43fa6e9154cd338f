/* Time limit for one test, in seconds. */
#ifndef FARKAS_SECONDS
#define FARKAS_SECONDS 60
#endif

/* Each test has its own test case, named after it. */
static __attribute__((unused)) TCase *farkas_case(Suite *suite, const char *title)
{
    TCase *made = tcase_create(title);

    tcase_add_checked_fixture(made, farkas_enter, farkas_leave);
    tcase_set_timeout(made, FARKAS_SECONDS);
    suite_add_tcase(suite, made);
    return made;
}

/* Whether a test can have its own process. If not, says that it is skipped. */
static __attribute__((unused)) int farkas_forks(SRunner *runner, const char *title)
{
    if (srunner_fork_status(runner) != CK_FORK) {
        __builtin_printf("SKIP %s: it needs its own process\n", title);
        return 0;
    }
    return 1;
}

/* The test case of a test whose call ends the process. */
static __attribute__((unused)) TCase *farkas_ending_case(Suite *suite, const char *title)
{
    TCase *made = tcase_create(title);

    tcase_add_checked_fixture(made, farkas_reset, NULL);
    tcase_set_timeout(made, FARKAS_SECONDS);
    suite_add_tcase(suite, made);
    return made;
}

