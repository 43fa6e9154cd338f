#if FARKAS_PROCESSES
extern int (setenv)(const char *name, const char *value, int overwrite);

/* In a child process, a failing assertion prints its message and aborts. */
#define FARKAS_CHILD(test) (setenv("CMOCKA_TEST_ABORT", "1", 1), test())
#define FARKAS_FLUSH (void)0

