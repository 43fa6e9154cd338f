/* The start. The suite runs in a child, and its parent cleans up however the suite ends. */

enum {
    SIGNAL_HANGUP = 1,
    SIGNAL_INTERRUPT = 2,
    SIGNAL_QUIT = 3,
    SIGNAL_KILL = 9,
    SIGNAL_TERMINATE = 15,
    SIGNAL_CHILD = 17,
    SET_SIGNAL_MASK = 2,   /* SIG_SETMASK */
    DO_NOT_WAIT = 1,       /* WNOHANG */
    END_WITH_PARENT = 1,   /* PR_SET_PDEATHSIG */
    SET_DUMPABLE = 4,      /* PR_SET_DUMPABLE */
    SIGNAL_IN_STATUS = 0x7f
};

#define SIGNAL_BIT(signal) (1u << ((signal) - 1))

static const __UINT64_TYPE__ awaited_signals = SIGNAL_BIT(SIGNAL_HANGUP)
    | SIGNAL_BIT(SIGNAL_INTERRUPT) | SIGNAL_BIT(SIGNAL_QUIT) | SIGNAL_BIT(SIGNAL_TERMINATE)
    | SIGNAL_BIT(SIGNAL_CHILD);

/* This name of fork() is not one that a suite replaces. */
#ifdef __GLIBC__
extern int start_child(void) __asm__("__fork");
#else
extern int start_child(void) __asm__("fork");
#endif

static void use_default_action(int signal)
{
    static const long default_action[8] = {0};

    CALL4(__NR_rt_sigaction, signal, default_action, 0, sizeof awaited_signals);
}

static void set_signal_mask(const __UINT64_TYPE__ *mask, __UINT64_TYPE__ *previous)
{
    CALL4(__NR_rt_sigprocmask, SET_SIGNAL_MASK, mask, previous, sizeof *mask);
}

/* Waits for the suite, cleans up, and ends as the suite did. */
static void supervise(long suite)
{
    static const __UINT64_TYPE__ no_signals = 0;
    static int status;
    int signal;

    while (CALL3(__NR_wait4, suite, &status, DO_NOT_WAIT) == 0) {
        signal = (int)CALL4(__NR_rt_sigtimedwait, &awaited_signals, 0, 0, sizeof awaited_signals);
        if (signal > 0 && signal != SIGNAL_CHILD) {
            CALL2(__NR_kill, suite, signal);
        }
    }
    deliver_reports();
    for_each_coverage_file(remove_if_empty);
    remove_root();
    signal = status & SIGNAL_IN_STATUS;
    if (signal != 0) {
        CALL2(__NR_prctl, SET_DUMPABLE, 0);
        use_default_action(signal);
        set_signal_mask(&no_signals, 0);
        CALL2(__NR_kill, CALL1(__NR_getpid, 0), signal);
    }
    CALL1(__NR_exit_group, signal != 0 ? 128 + signal : status >> 8);
}

/* Returns only in the child. */
static void leave_supervisor(void)
{
    static __UINT64_TYPE__ previous_mask;
    long suite;

    use_default_action(SIGNAL_CHILD);
    set_signal_mask(&awaited_signals, &previous_mask);
    suite = start_child();
    if (suite < 0) {
        remove_root();
        give_up("it cannot start a process; end some others\n");
    }
    if (suite > 0) {
        supervise(suite);
    }
    CALL2(__NR_prctl, END_WITH_PARENT, SIGNAL_KILL);
    set_signal_mask(&previous_mask, 0);
}

static int is_debugged(void)
{
    long file = open_in(CURRENT_FOLDER, "/proc/self/status", O_RDONLY);
    long size = CALL3(__NR_read, file, block, sizeof block - 1);
    const char *tracer;

    close_file(file);
    block[size < 0 ? 0 : size] = 0;
    tracer = after_part(block, "TracerPid:\t");
    return tracer != 0 && *tracer != '0';
}

static void confine(int count, char **arguments)
{
    make_root();
    set_temporary_folder();
    redirect_reports(environ);
#ifdef __GLIBC__ /* Other C libraries pass no arguments to a constructor. */
    redirect_reports(arguments + (count > 0));
#endif
    /* A debugger stays with the first process. The temporary folder then remains, with any report. */
    if (!is_debugged()) {
        leave_supervisor();
    }
    prepare_landlock();
    provide_data_files((handled_rights & TRUNCATE) != 0);
    if (CALL1(__NR_chdir, work.text) != 0) {
        give_up("it cannot enter its temporary folder; free some disk space, or set TMPDIR\n");
    }
    if (ruleset >= 0) {
        enter_landlock();
    }
}

/* The priority 0 comes before those of all constructors. */
static void (*first_constructor)(int, char **)
    __attribute__((section(".init_array.00000"), used)) = confine;
#endif
