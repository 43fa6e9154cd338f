/* The part of runtime.c that records calls; RecordedCallFile reads what it writes.
 *
 * A sampled call gets a frame with a snapshot of its inputs, and then of what its callees return.
 * When it ends, it is written if it has set a flag that fewer than two written calls of its
 * function have set. The more samples are in vain, the rarer they get. One thread records at a
 * time, and no thread ever waits. */
#include "calls.h"
#include "snapshot.h"

enum { max_frames = 12, max_misses = 512, max_kept = 128, max_results = 16 };
enum { input_bytes = 24 << 10, input_blocks = 64, result_bytes = 6 << 10, result_blocks = 6 };
enum { frame_bytes = 48 << 10, process_bytes = 16 << 20, run_bytes = 256 << 20 };
enum { flag_words = __farkas_flag_bits / 32, no_unit = 0 };

/* The head of a record in the file. Without a unit, the text of /proc/self/maps follows it. */
struct record {
  unsigned size, pointer_bytes, unit, function;
  char process[id_bytes];
  unsigned flags[flag_words];
};

static struct frame {
  struct __farkas_unit *unit;
  char *stack;
  unsigned call, results;
  struct record record __attribute__((aligned(8)));
  char snapshots[frame_bytes];
} frames[max_frames];

static int depth;
static unsigned calls, written;
static long recording_thread;
static volatile int busy; /* a signal handler may call an instrumented function */

/* The cycles that this process has spent on samples, and when it started. */
static unsigned long long spent, started;

/* Samples may take as long as the test itself, and a few milliseconds more. Those of a function
 * that rarely shows anything new get less. */
static int has_time(unsigned misses, unsigned long long now) {
#ifdef COUNTED_WORK
  return 1;
#else
  enum { allowance_cycles = 6000000 };
  return misses < 2 || spent * (2 + misses / 32) < now - started + 2 * allowance_cycles;
#endif
}

/* Starts the clock, and starts it again in a forked child. */
static void start_clock(void) {
  static long timed;
  long process = call(sys_getpid, 0, 0, 0);
  if (timed != process) timed = process, spent = 0, started = __builtin_ia32_rdtsc();
}

/* A thread records until its last frame ends. If it has exited, or belongs to the parent of a
 * fork, another takes over. */
static int acquire(void) {
  enum { no_such_thread = -3 };
  static long previous;
  long thread = call(sys_gettid, 0, 0, 0), holder = __farkas_load(recording_thread);
  if (holder == thread) {
    if (busy) return 0;
  } else {
    if (holder && call(sys_tgkill, call(sys_getpid, 0, 0, 0), holder, 0) != no_such_thread) return 0;
    if (!__sync_bool_compare_and_swap(&recording_thread, holder, thread)) return 0;
    depth = 0;
  }
  busy = 1;
  if (previous != thread) start_clock();
  reading_thread = previous = thread;
  return 1;
}

static void release(unsigned long long since) {
  spent += __builtin_ia32_rdtsc() - since;
  int idle = depth == 0;
  busy = 0;
  if (idle) __atomic_store_n(&recording_thread, 0, __ATOMIC_RELEASE);
}

static int listens(const struct frame *frame, const struct __farkas_unit *unit) {
  return frame->unit == unit && frame->results < max_results;
}

static void update_listening(struct __farkas_unit *unit) {
  int any = 0;
  for (int i = 0; i < depth; i++) any |= listens(&frames[i], unit);
  __farkas_store(unit->listening, any);
}

static void pop(void) { update_listening(frames[--depth].unit); }

/* Gives the open frames the flags that were set since the last time. A mark writes 1, which
 * becomes 3 here. So no flag is ever cleared, whatever other threads and processes do. */
static void collect_flags(struct __farkas_unit *unit) {
  volatile char *hits = unit->hits;
  for (unsigned first = 0; first < unit->slots; first += word) {
    unsigned long flags = word_at((char *)unit->hits + first);
    for (flags &= ~(flags >> 1) & -1ul / 255; flags; flags &= flags - 1) {
      unsigned slot = first + __builtin_ctzl(flags) / 8;
      hits[slot] = 3;
      for (int i = 0; i < depth; i++)
        if (frames[i].unit == unit) frames[i].record.flags[slot / 32 % flag_words] |= 1u << slot % 32;
    }
  }
}

#ifndef IN_SANDBOX
static void write_record(struct record *record) {
  unsigned long limit[2];
  /* Beyond a limit on the size of files, a write would kill the process. */
  if (call(sys_getrlimit, limit_of_file_size, (long)limit, 0) || limit[0] < 2ul * run_bytes) return;
  record->pointer_bytes = word;
  append(record->process, self.id);
  long file = open_file(FOLDER "/calls", read_write | create | at_end);
  if ((unsigned long)call(sys_lseek, file, 0, from_end) < run_bytes)
    call(sys_write, file, (long)record, record->size);
  call(sys_close, file, 0, 0);
  written += record->size;
}

/* The places of the program and its libraries turn addresses into names. */
static void write_maps(void) {
  static struct {
    struct record record;
    char text[64 << 10];
  } maps;
  long file = open_file("/proc/self/maps", 0), size = 0, more;
  while ((more = call(sys_read, file, (long)maps.text + size, sizeof maps.text - size)) > 0)
    size += more;
  call(sys_close, file, 0, 0);
  maps.record.unit = no_unit;
  maps.record.size = sizeof maps.record + size;
  write_record(&maps.record);
  written++; /* also after a failure */
}
#endif

static void keep_if_new(struct frame *frame) {
  struct __farkas_function *function = &frame->unit->functions[frame->record.function];
  unsigned fresh = 0;
  for (int i = 0; i < flag_words; i++) {
    fresh |= frame->record.flags[i] & ~function->twice[i];
    function->twice[i] |= frame->record.flags[i] & function->once[i];
    function->once[i] |= frame->record.flags[i];
  }
  if (!fresh) return;
  if (!written) write_maps();
  write_record(&frame->record);
  function->misses = ++function->kept < max_kept ? function->misses / 2 : max_misses;
  __farkas_store(frame->unit->waits[frame->record.function], 0);
}

static unsigned push(struct __farkas_unit *unit, unsigned function, unsigned list,
                     const void **roots, char *stack) {
  /* A longjmp leaves frames behind. An inlined call has the stack of its caller. */
  for (struct frame *top; depth > 0 && (top = &frames[depth - 1])->stack <= stack; pop())
    if (top->stack == stack && (top->unit != unit || top->record.function != function)) break;
  if (depth == max_frames) return 0;
  collect_flags(unit);
  struct frame *frame = &frames[depth++];
  frame->unit = unit;
  frame->stack = stack;
  frame->results = 0;
  frame->record.unit = unit->offset;
  frame->record.function = function;
  for (int i = 0; i < flag_words; i++) frame->record.flags[i] = 0;
  frame->record.size = sizeof frame->record + take_snapshot((void *)frame->snapshots, input_bytes,
                                                            input_blocks, unit->types, list, roots);
  __farkas_store(unit->listening, 1);
  return frame->call = ++calls;
}

/* Returns the number of the call for __farkas_leave, or 0 if it is not sampled. */
unsigned __farkas_enter(struct __farkas_unit *unit, unsigned function, unsigned list,
                        const void **roots) {
  enum { pause_calls = 4 };
  unsigned long long now = __builtin_ia32_rdtsc();
  unsigned misses = unit->functions[function].misses, step = misses / 32, number = 0;
  /* The gaps vary, because a fixed one would always meet the same call in a loop. */
  int wait = step * step * step + misses % (step + 1);
  if (misses >= max_misses || written >= process_bytes) {
    wait = -1;
  } else if (!self.id[0] || !has_time(misses, now)) {
    wait += pause_calls;
  } else {
    unit->functions[function].misses++;
    if (acquire()) {
      number = push(unit, function, list, roots, __builtin_frame_address(0));
      release(now);
    }
  }
  __farkas_store(unit->waits[function], wait);
  return number;
}

void __farkas_leave(unsigned number) {
  unsigned long long now = __builtin_ia32_rdtsc();
  if (!acquire()) return;
  while (depth > 0 && frames[depth - 1].call > number) pop();
  if (depth > 0 && frames[depth - 1].call == number) {
    collect_flags(frames[depth - 1].unit);
    keep_if_new(&frames[depth - 1]);
    pop();
  }
  release(now);
}

/* The roots are the result of a callee, and its pointer arguments. */
void __farkas_returned(struct __farkas_unit *unit, unsigned site, unsigned list,
                       const void **roots) {
  static unsigned long long result[result_bytes / 8];
  unsigned long long now = __builtin_ia32_rdtsc();
  if (!acquire()) {
    __farkas_store(unit->listening, 0); /* or each call of this thread would come here */
    return;
  }
  unsigned size = take_snapshot((void *)result, result_bytes, result_blocks, unit->types, list, roots);
  ((struct snapshot *)result)->site = site;
  for (struct frame *frame = frames; frame < frames + depth; frame++) {
    if (!listens(frame, unit)) continue;
    int fits = frame->record.size + size <= frame_bytes;
    frame->results = fits ? frame->results + 1 : max_results;
    unsigned long long *end = (void *)((char *)&frame->record + frame->record.size);
    for (unsigned i = 0; fits && i < size / 8; i++) end[i] = result[i];
    frame->record.size += fits ? size : 0;
  }
  update_listening(unit);
  release(now);
}
