/*
 * Linked to a plain test program in a varied trial. It runs the whole program several times, before
 * any initialiser of the source. The first run notes which tests ask for the user, the machine, the
 * time or chance. The later runs repeat only those tests, and give them other answers.
 *
 * The weak functions below are the ways in which a program can learn these things in the sandbox. A
 * stub of the suite takes precedence. VariedRuns.java reads the lines that start with "@farkas".
 */
#include "kernel.h"

/* As the first constants of org.farkas.replay.trial.Influence. */
enum influence { USER, MACHINE, TIME, CHANCE, INFLUENCE_COUNT, UNVARIED = -1 };

enum {
  MAX_TESTS = 1 << 16,
  BLOCK_SLOTS = 1 << 19,
  /* A thousand runs miss an outcome with a probability of 1 % once in 20,000 trials. */
  MAX_CHANCE_RUNS = 1000,
  MAX_TIME_RUNS = 100,
  MIN_REPEATED_RUNS = 100,
  /* These bound the time and the output of a program with many tests. */
  FORKS_PER_INFLUENCE = 12000,
  VERDICTS_PER_INFLUENCE = 100000,
  SECONDS_PER_INFLUENCE = 20,
  /* Later draws are ordinary, so that a loop which rejects extreme numbers ends. */
  EXTREME_DRAWS = 8,
  MANY_PROCESSORS = 96,
  OTHER_USER = 4321,
  SECONDS_IN_EIGHT_YEARS = 8 * 365 * 24 * 3600,
  /* Constants of Linux and glibc. */
  REAL_TIME_CLOCK = 0,
  COARSE_REAL_TIME_CLOCK = 5,
  PROCESSORS_CONFIGURED = 83,
  PROCESSORS_ONLINE = 84,
  MOST_ARENAS = -8,
  SYSTEM_NAME_BYTES = 65,
  SYSTEM_NAME_COUNT = 6
};

/* A basic block that a test has reached, and the number of runs in which it did. */
struct block {
  uint32_t test, address;
  int last_run, runs;
};

/* All processes share this. Test 0 stands for the initialisers of variables. */
static struct shared {
  int test_count, has_blocks;
  unsigned char asked[MAX_TESTS]; /* a bit for each influence */
  struct block blocks[BLOCK_SLOTS];
} *shared;

static struct {
  enum influence varied;
  int number; /* among the runs of that influence, from 0 */
  int started_tests, test, draws;
  uint64_t random_state;
  long clock_offset;
} run = {UNVARIED};

/* What other threads reach depends on timing. */
static __thread int traced_test;

/* The linker defines this for a program of which only the first run is wanted. */
extern const char farkas_runs_once[] __attribute__((weak));

extern int __fork(void);
extern long __sysconf(int name);
extern int mallopt(int parameter, int value);

static int is_varied(enum influence influence) {
  if (shared != 0 && run.varied == UNVARIED) {
    shared->asked[run.test] |= 1 << influence;
  }
  return run.varied == influence;
}

static int has_asked(int test, enum influence influence) {
  return (shared->asked[0] | shared->asked[test]) >> influence & 1;
}

/* SplitMix64. Every test of a run draws the same numbers. */
static uint64_t next_random(void) {
  uint64_t bits = run.random_state += UINT64_C(0x9e3779b97f4a7c15);
  bits = (bits ^ bits >> 30) * UINT64_C(0xbf58476d1ce4e5b9);
  bits = (bits ^ bits >> 27) * UINT64_C(0x94d049bb133111eb);
  return bits ^ bits >> 31;
}

/* The first varied run draws the smallest number, and the second draws the largest. */
static uint32_t draw(void) {
  if (is_varied(CHANCE) && run.number < 2 && run.draws++ < EXTREME_DRAWS) {
    return run.number == 0 ? 0 : UINT32_MAX;
  }
  return (uint32_t)next_random();
}

static void draw_bytes(unsigned char *bytes, size_t size) {
  for (size_t i = 0; i < size; i++) {
    bytes[i] = (unsigned char)draw();
  }
}

#define WEAK __attribute__((weak))
#define SAME_AS(function) __attribute__((weak, alias(#function)))

/* This is std::random_device::_M_getval(). */
WEAK unsigned _ZNSt13random_device9_M_getvalEv(void) {
  return draw();
}

WEAK long random(void) {
  return draw() >> 1;
}

unsigned arc4random(void) SAME_AS(_ZNSt13random_device9_M_getvalEv);
long rand(void) SAME_AS(random);
long lrand48(void) SAME_AS(random);

WEAK long getrandom(void *bytes, size_t size) {
  draw_bytes(bytes, size);
  return (long)size;
}

WEAK int getentropy(void *bytes, size_t size) {
  draw_bytes(bytes, size);
  return 0;
}

int arc4random_buf(void *bytes, size_t size) SAME_AS(getentropy);

/* The first varied run belongs to root, and the second to an ordinary user. */
WEAK unsigned getuid(void) {
  return is_varied(USER) ? run.number * OTHER_USER : (unsigned)farkas_call0(__NR_getuid);
}

unsigned geteuid(void) SAME_AS(getuid);
unsigned getgid(void) SAME_AS(getuid);
unsigned getegid(void) SAME_AS(getuid);

/* The first varied run has one processor, and the second has many. */
WEAK int get_nprocs(void) {
  if (is_varied(MACHINE)) {
    return run.number == 0 ? 1 : MANY_PROCESSORS;
  }
  return (int)__sysconf(PROCESSORS_ONLINE);
}

int get_nprocs_conf(void) SAME_AS(get_nprocs);
/* This is std::thread::hardware_concurrency(). */
int _ZNSt6thread20hardware_concurrencyEv(void) SAME_AS(get_nprocs);

WEAK long sysconf(int name) {
  return name == PROCESSORS_CONFIGURED || name == PROCESSORS_ONLINE ? get_nprocs() : __sysconf(name);
}

/* The names of the host and of the kernel's version differ. Linux on x86 stays the same. */
WEAK int uname(char names[SYSTEM_NAME_COUNT][SYSTEM_NAME_BYTES]) {
  enum { HOST = 1, VERSION = 3 };
  static const char others[2][SYSTEM_NAME_BYTES] = {"1.2.3", "98.76.54-another-machine-with-a-long-name"};
  int status = (int)farkas_call1(__NR_uname, names);
  for (int i = HOST; i <= VERSION && is_varied(MACHINE); i++) {
    farkas_copy(names[i], others[run.number], SYSTEM_NAME_BYTES);
  }
  return status;
}

WEAK int gethostname(char *name, size_t size) {
  char names[SYSTEM_NAME_COUNT][SYSTEM_NAME_BYTES];
  uname(names);
  farkas_copy(name, names[1], size < SYSTEM_NAME_BYTES ? size : SYSTEM_NAME_BYTES);
  return 0;
}

/* Each varied run has another date. Clocks that only measure durations stay as they are. */
WEAK int clock_gettime(int clock, long *time) {
  if (farkas_call2(__NR_clock_gettime, clock, time) < 0) {
    return -1;
  }
  if ((clock == REAL_TIME_CLOCK || clock == COARSE_REAL_TIME_CLOCK) && is_varied(TIME)) {
    time[0] += run.clock_offset;
  }
  return 0;
}

WEAK int gettimeofday(long *time) {
  if (time != 0) {
    clock_gettime(REAL_TIME_CLOCK, time);
    time[1] /= 1000;
  }
  return 0;
}

WEAK long time(long *result) {
  long now[2];
  clock_gettime(REAL_TIME_CLOCK, now);
  if (result != 0) {
    *result = now[0];
  }
  return now[0];
}

/* Only a 64-bit program returns the time point of std::chrono::system_clock::now() in a register. */
#ifdef __x86_64__
WEAK int64_t _ZNSt6chrono3_V212system_clock3nowEv(void) {
  long now[2];
  clock_gettime(REAL_TIME_CLOCK, now);
  return now[0] * INT64_C(1000000000) + now[1];
}
#endif

/* Code that is compiled with -fsanitize-coverage=trace-pc calls this in each basic block. */
void __sanitizer_cov_trace_pc(void) {
  enum { MAX_PROBES = 64 };
  uint32_t address = (uint32_t)(uintptr_t)__builtin_return_address(0);
  uint32_t slot = (address * 2654435761u >> 8) + (uint32_t)traced_test * 40503u;
  for (int probe = 0; traced_test != 0 && probe < MAX_PROBES; probe++) {
    struct block *block = &shared->blocks[(slot + probe) % BLOCK_SLOTS];
    if (block->test == 0) {
      *block = (struct block){traced_test, address, -1, 0};
      shared->has_blocks = 1;
    }
    if (block->test == (uint32_t)traced_test && block->address == address) {
      block->runs += block->last_run != run.number;
      block->last_run = run.number;
      return;
    }
  }
}

/* A plain program starts each test with one call. A test that this run does not vary is not started. */
__attribute__((weak)) int fork(void) {
  if (shared == 0 || run.test != 0 || run.started_tests + 1 == MAX_TESTS) {
    return __fork();
  }
  int test = ++run.started_tests;
  if (run.varied != UNVARIED && !has_asked(test, run.varied)) {
    return -1;
  }
  int child = __fork();
  if (child == 0) {
    run.test = test;
    traced_test = test;
    farkas_call2(__NR_dup2, 2, 1); /* The source may print much, and this discards it. */
  } else if (run.varied == UNVARIED) {
    shared->test_count = test;
  }
  return child;
}

/* Prints a word and three numbers that are not negative. The suite may have a stub for printf. */
static void report(const char *word, uint32_t first, uint32_t second, uint32_t third) {
  static const char start[] = "\n@farkas ";
  uint32_t numbers[] = {first, second, third};
  char line[64];
  char *end = line + sizeof start - 1;
  farkas_copy(line, start, sizeof start - 1);
  while (*word != 0) {
    *end++ = *word++;
  }
  for (int i = 0; i < 3; i++) {
    uint32_t power = 1;
    while (numbers[i] / power >= 10) {
      power *= 10;
    }
    for (*end++ = ' '; power > 0; power /= 10) {
      *end++ = (char)('0' + numbers[i] / power % 10);
    }
  }
  *end++ = '\n';
  farkas_call3(__NR_write, 1, line, end - line);
}

static void report_blocks(void) {
  for (int slot = 0; shared->has_blocks && slot < BLOCK_SLOTS; slot++) {
    struct block *block = &shared->blocks[slot];
    if (block->test != 0) {
      report("block", block->test, block->address, block->runs);
      block->test = 0;
    }
  }
}

static int smaller(int one, int other) {
  return one < other ? one : other;
}

static int runs_of(enum influence influence) {
  int asking = 0;
  for (int test = 1; test <= shared->test_count; test++) {
    asking += has_asked(test, influence);
  }
  if (asking == 0 || influence == USER || influence == MACHINE) {
    return asking == 0 ? 0 : 2;
  }
  int affordable = smaller(FORKS_PER_INFLUENCE / asking, VERDICTS_PER_INFLUENCE / shared->test_count);
  int wanted = influence == CHANCE ? MAX_CHANCE_RUNS : MAX_TIME_RUNS;
  return affordable < MIN_REPEATED_RUNS ? MIN_REPEATED_RUNS : smaller(wanted, affordable);
}

/* Returns 1 in the process that is to run the program, and 0 in the caller after that has ended. */
static int start_run(enum influence varied, int number) {
  int child = __fork();
  if (child == 0) {
    run.varied = varied;
    run.number = number;
    run.random_state = varied == CHANCE || varied == TIME ? number + 1 : 0;
    if (varied == TIME) {
      run.clock_offset = (uint32_t)next_random() % SECONDS_IN_EIGHT_YEARS;
      run.random_state = 0;
    }
    return 1;
  }
  farkas_call4(__NR_wait4, child, 0, 0, 0);
  return 0;
}

__attribute__((constructor(101))) static void run_all(void) {
  shared = farkas_map(0, sizeof *shared, farkas_map_shared | farkas_map_no_reserve);
  if (shared == 0) {
    farkas_exit(1);
  }
  mallopt(MOST_ARENAS, 1); /* The arenas of many threads would exceed the sandbox's address space. */
  if (start_run(UNVARIED, 0)) {
    return;
  }
  report_blocks();
  for (int test = 1; test <= shared->test_count; test++) {
    report("asked", test, shared->asked[0] | shared->asked[test], 0);
  }
  report("end", INFLUENCE_COUNT, 1, 0);
  for (enum influence varied = USER; varied < INFLUENCE_COUNT && !farkas_runs_once; varied++) {
    uint64_t deadline = farkas_nanos() + SECONDS_PER_INFLUENCE * UINT64_C(1000000000);
    int wanted = runs_of(varied);
    int runs = 0;
    for (; runs < wanted && (runs < 2 || farkas_nanos() < deadline); runs++) {
      if (start_run(varied, runs)) {
        return;
      }
    }
    report_blocks();
    report("end", varied, runs, 0);
  }
  farkas_exit(0);
}
