/*
 * Findings in unit.c, written by Farkas.
 *
 * Each test below triggers the fault named in its comment. Undefined behaviour may
 * go unnoticed: compile with -fsanitize=address,undefined to detect it.
 *
 * Build and run in this folder; clang takes the same flags as gcc:
 *     cc -c farkas_confine.c
 *     gcc -O0 -ffp-contract=off -o findings_average findings_average.c -lm farkas_confine.o
 *     ./findings_average      runs all tests, each in its own process
 *     ./findings_average 3    runs only test 3, without fork(), for debugging
 *
 * Where fork() is available, tests are isolated and may exit, abort or hang.
 * Without fork(), or with -DFARKAS_ONE_PROCESS, all tests run in one process. Tests
 * that end it are then skipped, and so are tests that need the initial value of a
 * variable that an earlier test uses. -DFARKAS_ONLY=3 runs only test 3.
 */

/* The source under test. */
#include "unit.c"

#if !defined(FARKAS_ONE_PROCESS) && !defined(FARKAS_FREESTANDING) \
    && (defined(__unix__) || defined(__APPLE__))
#define FARKAS_PROCESSES 1
#else
#define FARKAS_PROCESSES 0
#endif

/* Library functions are declared here, since headers might clash with names of the source. */
#if FARKAS_PROCESSES
extern int (dprintf)(int file, const char *format, ...);
extern int (fork)(void);
extern int (waitpid)(int process, int *status, int options);
extern unsigned int (alarm)(unsigned int seconds);
extern int (dup)(int file);
extern int (dup2)(int file, int other);
extern void (exit)(int status);
extern void *(mmap)(
    void *address, __SIZE_TYPE__ size, int protection, int flags, int file, long offset);
static int farkas_output = 1; /* where the results go */
#define farkas_print(...) dprintf(farkas_output, __VA_ARGS__)
#elif !defined(FARKAS_FREESTANDING)
extern int (printf)(const char *format, ...);
#define farkas_print(...) printf(__VA_ARGS__)
#endif

#ifndef NULL
#define NULL ((void *)0)
#endif

struct farkas_finding {
    const char *title;
    void (*run)(void);
};

/* Resets the state of the previous test. Each test sets the file-scope variables itself. */
static void farkas_reset(void)
{
}

/* made by a trial */
/* Finding: what goes wrong */
/* The call ends with signal 6. */
static void vector_2(void)
{
    int result = average(NULL, 7);
    (void)result;
}

/* made by a trial */
/* Finding: what goes wrong */
/* The call ends with signal 8. */
static void vector_3(void)
{
    int values = 0;

    int result = average(&values, 0);
    (void)result;
}

static const struct farkas_finding farkas_findings[] = {
    {"vector 2", vector_2},
    {"vector 3", vector_3},
};

/* Time limit for one run, in seconds. */
#ifndef FARKAS_SECONDS
#define FARKAS_SECONDS 60
#endif

#if FARKAS_PROCESSES
/* The progress of the child process, in shared memory. The exit status is not enough,
 * because the source under test may exit with any status. */
#if !defined(__linux__)
#define FARKAS_SHARED 0x1001 /* MAP_SHARED | MAP_ANONYMOUS */
#elif (defined(__mips__) || defined(__xtensa__)) && !defined(__i386__) && !defined(__x86_64__)
#define FARKAS_SHARED 0x801
#else
#define FARKAS_SHARED 0x21
#endif

enum { FARKAS_RUNNING, FARKAS_ALL_EQUAL, FARKAS_DIFFERENT };

static volatile int *farkas_progress;

static int farkas_share_progress(void)
{
    if (farkas_progress == NULL) {
        void *page = mmap(NULL, sizeof(int), 3 /* read and write */, FARKAS_SHARED, -1, 0);

        if (page == (void *)-1) {
            return 0;
        }
        farkas_progress = (volatile int *)page;
    }
    *farkas_progress = FARKAS_RUNNING;
    return 1;
}

/* Runs one finding in a child process and prints how it ended. Returns whether it ran. */
static int farkas_run(const struct farkas_finding *finding)
{
    int status = 0;
    int child = farkas_share_progress() ? fork() : -1;

    if (child == 0) {
        dup2(2, 1); /* keep the output of the source apart from the results */
        alarm(FARKAS_SECONDS);
        farkas_reset();
        finding->run();
        *farkas_progress = FARKAS_ALL_EQUAL;
        exit(0);
    }
    if (child < 0 || waitpid(child, &status, 0) != child) {
        farkas_print("# could not start a process for this run\n");
        return 0;
    }
    if ((status & 0x7f) != 0) {
        farkas_print("# killed by signal %d\n", status & 0x7f);
    } else if (*farkas_progress == FARKAS_RUNNING) {
        farkas_print("# exited with status %d\n", status >> 8 & 0xff);
    } else {
        farkas_print("# returned; use a sanitizer to detect the undefined behaviour\n");
        farkas_print("# (for an uninitialised read, use MemorySanitizer or Valgrind)\n");
    }
    return 1;
}
#endif

int main(int argc, char **argv)
{
    int count = (int)(sizeof farkas_findings / sizeof farkas_findings[0]);
    int only = 0;
    int missed = 0;
    int i;

#if FARKAS_PROCESSES
    farkas_output = dup(1);
#endif
    if (argc > 1) {
        const char *digit;

        for (digit = argv[1]; *digit >= '0' && *digit <= '9' && only <= count; digit++) {
            only = only * 10 + (*digit - '0');
        }
        if (only < 1 || only > count) {
            farkas_print("usage: %s [number of a finding, 1 to %d]\n", argv[0], count);
            return 2;
        }
    }
    for (i = only > 0 ? only - 1 : 0; i < (only > 0 ? only : count); i++) {
        const struct farkas_finding *finding = &farkas_findings[i];

        farkas_print("finding %d - %s\n", i + 1, finding->title);
#if FARKAS_PROCESSES
        if (only == 0) {
            missed += !farkas_run(finding);
            continue;
        }
#endif
        farkas_reset();
        finding->run();
    }
    return missed > 0;
}
