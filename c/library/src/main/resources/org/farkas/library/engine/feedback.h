/*
 * What the instrumented library tells the search. A goal is a slot, or a note such as "this output
 * is not empty". A feature is a goal with the magnitude of its count.
 * Details are goals that get only a few more tests: loops, and comparisons of equal numbers.
 */
#include <setjmp.h>
#include <sys/time.h>

enum { MAX_WORK = 500000, MAX_OPERAND = 32 };

/* The current or last run. */
static struct {
  int active, step, touched_count, oddities, failures;
  long work;
  uint64_t path; /* a hash of its slots in order */
  enum fault fault;
  const void *address;
  void *frames[MAX_FRAMES], *failed_allocation;
} run;

static jmp_buf run_start;
static unsigned *counts;
static int *touched;
static byte *first_steps;
static struct entry **cheapest; /* by goal */

static _Noreturn void end_with(enum fault kind, const void *address, void **frames) {
  if (!run.active) _exit(5);
  run.fault = kind, run.address = address;
  memcpy(run.frames, frames, sizeof run.frames);
  __asan_handle_no_return();
  _longjmp(run_start, 1);
}

static long started_runs, work_limit = MAX_WORK;

static void on_signal(int signal, siginfo_t *cause, void *context) {
  static long runs_at_tick;
  if (signal == SIGVTALRM && (!run.active || runs_at_tick != started_runs)) {
    runs_at_tick = started_runs;
    return;
  }
  fail_by_signal(signal, cause, context);
}

static void catch_faults(void) {
  static byte stack[1 << 16];
  static const int signals[] = {SIGSEGV, SIGBUS, SIGILL, SIGFPE, SIGTRAP, SIGABRT, SIGVTALRM};
  struct sigaction action = {.sa_sigaction = on_signal, .sa_flags = SA_SIGINFO | SA_ONSTACK | SA_NODEFER | SA_RESTART};
  sigaltstack(&(stack_t){stack, 0, sizeof stack}, 0);
  for (int i = 0; i < COUNT(signals); i++) sigaction(signals[i], &action, 0);
  setitimer(ITIMER_VIRTUAL, &(struct itimerval){{0, 100000}, {0, 100000}}, 0);
}

static struct comparison {
  int id, width; /* of the step; in bytes, or 0 for memory */
  int constant, near, seen, sizes[2];
  union { long number; byte bytes[MAX_OPERAND]; } operands[2]; /* a constant is the second */
} comparisons[2048], *latest, *recorded[2048];
static int tracing, recorded_count, current_id;

static inline void hit(unsigned goal) {
  if (counts[goal]++ == 0) {
    touched[run.touched_count++] = goal;
    first_steps[goal] = run.step;
  }
}

static int notes_wanted, current_operation;
static unsigned started_calls;
static struct { unsigned call, count; } *in_call; /* by slot */

static int is_detail(int goal) { return goal >= slot_count + NOTES; }

static inline void note_detail(uint64_t subject) {
  unsigned goal = slot_count + NOTES + (subject * 0x9e3779b97f4a7c15 >> 40) % NOTES;
  if (notes_wanted && !counts[goal]) hit(goal);
}

static struct thread *running_thread;
static void step_in_thread(void);

void __farkas_step(unsigned slot) {
  if (!run.active) return;
  if (running_thread) return step_in_thread();
  if (in_call[slot].call != started_calls) in_call[slot].call = started_calls, in_call[slot].count = 0;
  if (++in_call[slot].count == 3) note_detail(slot);
  hit(slot);
  run.path = run.path * 31 + slot;
  if (++run.work > work_limit) fail(UNUSABLE, 0);
  if (latest) {
    /* The slots of a decision are neighbours. */
    latest->near |= !cheapest[slot + 1] || !cheapest[slot - (slot > 0)];
    latest = 0;
  }
}

static int goal_of_note(long subject, int operation) { return slot_count + mix(subject * 4099 + operation) % NOTES; }

void farkas_note(long subject) {
  unsigned goal = goal_of_note(subject, current_operation);
  if (notes_wanted && !counts[goal]) hit(goal);
}

/* Keeps a random one of the comparisons at each place. */
static struct comparison *record(uintptr_t place) {
  struct comparison *each = &comparisons[mix(place) % COUNT(comparisons)];
  if (each->seen++ == 0) recorded[recorded_count++] = each, each->near = 0;
  if (!one_in(each->seen)) return 0;
  each->id = current_id;
  return latest = each;
}

static __attribute__((noinline)) void compared_numbers(void *place, int width, int constant, uint64_t value, uint64_t other) {
  int is_address = value >> 44 == 7 || other >> 44 == 7;
  struct comparison *each = (value > 1 || other > 0) && !is_address ? record((uintptr_t)place) : 0;
  if (each) each->width = width, each->constant = constant, each->operands[0].number = value, each->operands[1].number = other;
}

static void compared(const void *left, size_t left_size, const void *right, size_t right_size) {
  struct comparison *each = tracing ? record(touched[MAX(run.touched_count - 1, 0)] * 8 + below(8)) : 0;
  if (each) {
    each->width = each->constant = 0;
    memcpy(each->operands[0].bytes, left, each->sizes[0] = MIN(left_size, MAX_OPERAND));
    memcpy(each->operands[1].bytes, right, each->sizes[1] = MIN(right_size, MAX_OPERAND));
  }
}

/* With this, the thunks call the copy of the library that has the mutants. */
int farkas_mutating;
enum { NO_MUTANT = -1 };
static int active_mutant, mutant_step;

/* The living mutants that the last run without a mutant has reached, and for each its kinds of nearness. */
static int *reached_mutants, reached_count;
static byte *nearness;
static unsigned before_comparison[8], before_count;

_Bool __farkas_switch_on(int number) {
  if (!run.active) return 0;
  if (++run.work > work_limit) fail(UNUSABLE, 0);
  if (number == active_mutant) return mutant_step = MIN(mutant_step, run.step), 1;
  if (active_mutant == NO_MUTANT && !mutants[number].is_killed) {
    if (!nearness[number]) nearness[number] = 1 << REACHED, reached_mutants[reached_count++] = number;
    before_comparison[before_count++ % COUNT(before_comparison)] = number;
  }
  return 0;
}

static void note_nearness(long difference) {
  int kind = difference == 0 ? EQUAL : difference == 1 ? ONE_MORE : difference == -1 ? ONE_LESS : difference > 0 ? FAR_MORE : FAR_LESS;
  for (before_count = MIN(before_count, COUNT(before_comparison)); before_count;) nearness[before_comparison[--before_count]] |= 1 << kind;
}

#define COMPARED(width, constant, value, other) \
  if (before_count) note_nearness(extended((long)a - b, 8 * width, 1)); \
  if (a == b && a - 2ul < 1ul << 32) note_detail((uintptr_t)__builtin_return_address(0)); \
  if (tracing) compared_numbers(__builtin_return_address(0), width, constant, value, other);
#define COMPARES(width, type) \
  void __sanitizer_cov_trace_cmp##width(type a, type b) { COMPARED(width, 0, a, b) } \
  void __sanitizer_cov_trace_const_cmp##width(type a, type b) { COMPARED(width, 1, b, a) }
COMPARES(1, uint8_t) COMPARES(2, uint16_t) COMPARES(4, uint32_t) COMPARES(8, uint64_t)

void __sanitizer_cov_trace_switch(uint64_t value, uint64_t *cases) {
  for (int i = 0; tracing && i < MIN(cases[0], 6); i++) {
    compared_numbers(__builtin_return_address(0) + i, cases[1] / 8, 1, value, cases[2 + below(cases[0])]);
  }
}

/* The allocation functions fail as those of a suite do. */
static long allocations, failing_allocation;

void farkas_fail_allocation(int number) { failing_allocation = allocations + number; }

static inline __attribute__((always_inline)) int allocation_fails(void) {
  if (++allocations != failing_allocation) return 0;
  void **caller = __builtin_frame_address(1);
  run.failed_allocation = __builtin_return_address(0) + ((size_t)(stack_top - (byte *)caller) < STACK_BYTES ? (long)caller[1] << 24 : 0);
  return errno = ENOMEM;
}

void farkas_free(void *block) { farkas_heap_free(block); }
void *farkas_malloc(size_t size) { return allocation_fails() ? 0 : farkas_heap_malloc(size); }
void *farkas_calloc(size_t count, size_t size) { return allocation_fails() ? 0 : farkas_heap_calloc(count, size); }
void *farkas_realloc(void *old, size_t size) { return (size || !old) && allocation_fails() ? 0 : farkas_heap_realloc(old, size); }
void *farkas_aligned_alloc(size_t to, size_t size) { return allocation_fails() ? 0 : farkas_heap_aligned_alloc(to, size); }
int farkas_posix_memalign(void **block, size_t to, size_t size) { return allocation_fails() ? ENOMEM : farkas_heap_posix_memalign(block, to, size); }

void *farkas_reallocarray(void *old, size_t count, size_t size) {
  if (__builtin_mul_overflow(count, size, &size)) fail(UNUSABLE, 0);
  return farkas_realloc(old, size);
}

char *farkas_strndup(const char *from, size_t limit) {
  size_t length = text_length(from, limit);
  char *to = farkas_calloc(length + 1, 1);
  return to ? memcpy(to, from, length) : 0;
}

char *farkas_strdup(const char *from) { return farkas_strndup(from, HEAP_BYTES); }
void farkas_unusable(void) { fail(UNUSABLE, 0); }
