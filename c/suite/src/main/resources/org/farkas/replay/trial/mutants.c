/*
 * Linked to a test program whose source has a switch for each mutant, behind the container. It runs
 * the program once without a mutant, and then once with each mutant that the arguments name.
 *
 * Each run stands between the lines "@mutant N" and "@status S"; the first run has the number -1.
 * A mutant that the first run does not reach gets the line "@unreached N" instead.
 *
 * The source may define functions of the C library, so this file calls the kernel directly.
 */
#include <asm/unistd.h>

#ifdef __NR_mmap2
#undef __NR_mmap
#define __NR_mmap __NR_mmap2
#endif

extern long syscall(long number, ...);
extern int __register_atfork(void (*before)(void), void (*parent)(void), void (*child)(void), void *);
extern void *__sysv_signal(int number, void (*handler)(int));

enum { sigchld = 17, sigprof = 27, itimer_prof = 2, first_limit_millis = 10000 };

/* Other files of the program may refer to these. No test of a suite gives values to reads. */
__attribute__((weak)) unsigned __farkas_volatile_left;
__attribute__((weak)) unsigned long long __farkas_volatile_values[64];

static struct {
  int timed_out;
  char reached[FARKAS_MUTANTS];
} *shared;

static int chosen = -1;
static long limit_millis = first_limit_millis;

int __farkas_mutant(int number) {
  if (chosen < 0) {
    shared->reached[number] = 1;
  }
  return number == chosen;
}

static void say(const char *word, long number) {
  char line[48], *at = line + sizeof line;
  int length = 0;
  unsigned long rest = number < 0 ? -number : number;
  *--at = '\n';
  do {
    *--at = (char)('0' + rest % 10);
  } while (rest /= 10);
  if (number < 0) {
    *--at = '-';
  }
  while (word[length] != 0) {
    length++;
  }
  while (length > 0) {
    *--at = word[--length];
  }
  syscall(__NR_write, 1, at, line + sizeof line - at);
}

static void time_is_up(int signal) {
  shared->timed_out = 1;
  syscall(__NR_exit_group, 128 + signal);
}

/* The limit is on processor time, so the load of the machine does not matter. */
static void limit_time(long millis) {
  long timer[4] = {0, 0, millis / 1000, millis % 1000 * 1000};
  __sysv_signal(sigprof, time_is_up);
  syscall(__NR_setitimer, itimer_prof, timer, 0L);
}

/* One test that times out is enough; the others might take as long. */
static void before_test(void) {
  if (shared->timed_out) {
    syscall(__NR_exit_group, 1);
  }
}

static void in_test(void) {
  syscall(__NR_dup3, 2, 1, 0); /* keep the output of the source apart from the results */
  limit_time(limit_millis);
}

/* Returns true in the process that is to run the program. */
static int run(int mutant) {
  long usage[18] = {0};
  int status = -1;
  shared->timed_out = 0;
  say("\n@mutant ", mutant);
  long child = syscall(__NR_clone, (long)sigchld, 0L, 0L, 0L, 0L);
  if (child == 0) {
    chosen = mutant;
    __register_atfork(before_test, 0, in_test, 0);
    limit_time(4 * limit_millis);
    return 1;
  }
  if (child < 0 || syscall(__NR_wait4, child, &status, 0, usage) != child) {
    syscall(__NR_exit_group, 1);
  }
  say("\n@status ", status);
  if (mutant < 0) {
    limit_millis = 100 + 4 * ((usage[0] + usage[2]) * 1000 + (usage[1] + usage[3]) / 1000);
  }
  return 0;
}

/* The numbers come in the variable FARKAS_MUTANTS, since the program has its own arguments. */
static void run_all(int count, char **arguments, char **environment) {
  const char *at = "";
  for (; *environment != 0; environment++) {
    static const char name[] = "FARKAS_MUTANTS=";
    unsigned i = 0;
    while (name[i] != 0 && name[i] == (*environment)[i]) {
      i++;
    }
    at = name[i] == 0 ? *environment + i : at;
  }
  shared = (void *)syscall(__NR_mmap, 0L, sizeof *shared, 3, 0x21 /* shared, anonymous */, -1, 0L);
  if (run(-1)) {
    return;
  }
  for (int mutant = 0; *at != 0; at++) {
    if (*at != ',') {
      mutant = 10 * mutant + (*at - '0');
      continue;
    }
    if (!shared->reached[mutant]) {
      say("\n@unreached ", mutant);
    } else if (run(mutant)) {
      return;
    }
    mutant = 0;
  }
  syscall(__NR_exit_group, 0);
}

__attribute__((section(".preinit_array"), used)) static void (*const entry)(int, char **, char **) =
    run_all;
