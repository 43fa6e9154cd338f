/*
 * A recording: a run of a C++ test that logs events in place of its trace (FARKAS_OBSERVE).
 *
 * Its request starts with 0 and then farkas_recording, whose outputs each have the address of a
 * pointer, the bytes of its type's name with the NUL, and that name. An ordinary request follows.
 * An event is a number and three blocks: kind, path and value. Each has its size first; numbers
 * and padding are 32 bits wide.
 *
 * This file has the log, the heap, and what differs between the runs of a test. observer.h has the rest.
 */
#include <signal.h>

/* As org.farkas.testcase.observed.Recorder.Pass. */
enum { farkas_pass_first, farkas_pass_second, farkas_pass_before, farkas_pass_releasing, farkas_pass_nan };

static struct farkas_recording {
  uint64_t pass, last_step, skips_idle, released, output_count, outputs[];
} *farkas_recording; /* null in other runs */

enum farkas_origin { farkas_dead, farkas_of_observer, farkas_of_malloc, farkas_of_new, farkas_of_new_array };
enum { farkas_most_blocks = 4096, farkas_most_painted = 65536 };

/* They are mapped, so that the search for leaks does not find them. */
static struct farkas_block {
  char *start;
  size_t size;
  int origin, reached;
} *farkas_blocks;
static int farkas_block_count, farkas_next_origin;
static int farkas_test_runs;
static void **farkas_guard; /* where a failing observer goes on; null outside observers */

extern char __executable_start[], __data_start[], _end[];
extern void *__real_malloc(size_t size);
extern void __real_free(void *block);

/* Called in the server for each request. */
static void farkas_parse_recording(void) {
  farkas_recording = 0;
  if (*farkas_cursor == 0) {
    farkas_recording = (struct farkas_recording *)(farkas_cursor + 1);
    farkas_cursor = farkas_recording->outputs;
    for (uint64_t i = 0; i < farkas_recording->output_count; i++) {
      farkas_cursor += 2 + farkas_padded(farkas_cursor[1]) / 8;
    }
  }
}

static size_t farkas_length(const char *text, size_t limit) {
  size_t length = 0;
  while (length < limit && text[length] != 0) length++;
  return length;
}

static uint32_t *farkas_put_block(uint32_t *to, const void *bytes, size_t size) {
  *to = size;
  farkas_copy(to + 1, bytes, size);
  return to + 1 + (size + 3) / 4;
}

/* The event counts only once it is whole, because reading the value may fault. */
static void farkas_event(const char *kind, int number, const char *path, const void *value, size_t size) {
  size_t kind_size = farkas_length(kind, SIZE_MAX), path_size = farkas_length(path, SIZE_MAX);
  uint32_t used = farkas_recorder.shared->word_count, *to = farkas_recorder.words + used;
  if (used + (kind_size + path_size + size) / 4 + 8 > farkas_recorder.trace_capacity) farkas_exit(0);
  *to = number;
  to = farkas_put_block(farkas_put_block(farkas_put_block(to + 1, kind, kind_size), path, path_size), value, size);
  farkas_recorder.shared->word_count = to - farkas_recorder.words;
}

/* An observer that faults, ends the run or calls a stub is skipped. */
static __attribute__((noinline)) void farkas_abandon_observer(void) {
  if (farkas_guard != 0) __builtin_longjmp(farkas_guard, 1);
}

/* The index is one in NativeRun.UNDEFINED. */
static void farkas_record_undefined(int index) {
  if (farkas_test_runs) {
    farkas_abandon_observer();
    farkas_event("undefined", index, "", 0, 0);
    farkas_exit(0);
  }
}

/* These checks count only in a recording; see org.farkas.frontend.clang.nativecode.SanitizerChecks. */
void __ubsan_handle_shift_exponent_minimal(void) { farkas_record_undefined(0); }
void __ubsan_handle_invalid_builtin_minimal(void) { farkas_record_undefined(8); }
void __ubsan_handle_builtin_unreachable(void) { farkas_abandon_observer(); }
void __farkas_check_overflow(int overflows) {
  if (overflows) farkas_record_undefined(7);
}
void __farkas_check_pointer(uintptr_t pointer, unsigned alignment) {
  if (pointer == 0 || (pointer & (alignment - 1)) != 0) farkas_record_undefined(2);
}
void __farkas_check_offset(uintptr_t base, uintptr_t result) {
  if ((base == 0) != (result == 0) || ((intptr_t)(result - base) < 0) != (result < base)) farkas_record_undefined(3);
}

static int farkas_is_second(void) { return farkas_recording->pass == farkas_pass_second; }

enum { farkas_local_pattern = 0xaa, farkas_second_pattern = 0x5b, farkas_nan_pattern = 0xff };

static void farkas_paint_over(void *start, size_t size, unsigned char first) {
  unsigned char pattern = farkas_recording->pass == farkas_pass_nan ? farkas_nan_pattern : farkas_is_second() ? farkas_second_pattern : first;
  farkas_fill(start, pattern, size < farkas_most_painted ? size : farkas_most_painted);
}

void __farkas_paint_local(void *start, uint64_t size) {
  if (farkas_test_runs) farkas_paint_over(start, size, farkas_local_pattern);
}

static __attribute__((noinline)) void farkas_paint_stack(size_t size) {
  char *below = __builtin_alloca(size);
  farkas_paint_over(below, size, 0);
  __asm__ volatile("" : : "r"(below) : "memory");
}

static struct farkas_block *farkas_block_of(const void *address) {
  for (int i = farkas_block_count - 1; i >= 0 && address != 0; i--) {
    struct farkas_block *each = &farkas_blocks[i];
    if (each->origin != farkas_dead && (address == each->start || (uintptr_t)address - (uintptr_t)each->start < each->size)) return each;
  }
  return 0;
}

/* Called by operator new before it calls malloc, and by operator delete before it calls free. */
void __farkas_observe_new(int array) {
  if (farkas_next_origin == 0) farkas_next_origin = array ? farkas_of_new_array : farkas_of_new;
}

static uint64_t *farkas_reads, farkas_read_count; /* see child.h */

/* The test will take such an input from the matching allocator. Its later values mean nothing. */
static void farkas_record_freed_input(void *start) {
  const char *allocator = farkas_next_origin == farkas_of_new ? "new" : farkas_next_origin == farkas_of_new_array ? "new_array" : "malloc";
  farkas_next_origin = 0;
  for (uint64_t i = 0; farkas_test_runs && farkas_guard == 0 && i < farkas_read_count; i++) {
    if (farkas_reads[2 * i] == (uintptr_t)start) {
      farkas_event("frees", i, allocator, 0, 0);
      farkas_paint_over(start, farkas_reads[2 * i + 1], farkas_local_pattern);
      return;
    }
  }
  farkas_record_undefined(9);
}

/* Notes a new block, of which the first bytes have a value. */
static void *farkas_track(void *start, size_t size, size_t written) {
  if (farkas_recording != 0 && start != 0) {
    if (farkas_blocks == 0) farkas_blocks = farkas_map(0, farkas_most_blocks * sizeof *farkas_blocks, farkas_map_private);
    if (written < size) farkas_paint_over((char *)start + written, size - written, 0);
    if (farkas_blocks != 0 && farkas_block_count < farkas_most_blocks) {
      int origin = farkas_guard != 0 ? farkas_of_observer : farkas_next_origin != 0 ? farkas_next_origin : farkas_of_malloc;
      farkas_blocks[farkas_block_count++] = (struct farkas_block){start, size, origin, 0};
    }
  }
  farkas_next_origin = 0;
  return start;
}

static void *farkas_track_moved(void *old, void *start, size_t size) {
  struct farkas_block *block = start != 0 ? farkas_block_of(old) : 0;
  if (block != 0) block->origin = farkas_dead;
  return farkas_track(start, size, block != 0 ? block->size : old != 0 ? size : 0);
}

/* Whether a freed block stays allocated, so that no other gets its address. */
static int farkas_quarantines(void *start) {
  farkas_next_origin = 0;
  struct farkas_block *block = farkas_block_of(start);
  if (block == 0) return 0;
  block->origin = farkas_dead;
  farkas_paint_over(block->start, block->size, 0);
  return block->size <= farkas_most_painted;
}

/* operator delete, for the blocks that the compiled part of libstdc++ frees. */
__attribute__((weak)) void _ZdlPv(void *block) {
  if (!farkas_quarantines(block)) __real_free(block);
}

#if __SIZEOF_POINTER__ == 4
/* runtime.cpp has operator new only for 64 bits. */
extern void _ZSt17__throw_bad_allocv(void);
__attribute__((weak)) void *_Znwj(size_t size) {
  __farkas_observe_new(0);
  void *block = farkas_track(__real_malloc(size), size, 0);
  if (block == 0) _ZSt17__throw_bad_allocv();
  return block;
}
__attribute__((weak)) void *_Znaj(size_t size) { return __farkas_observe_new(1), _Znwj(size); }
#endif

static void farkas_reach(const char *start, size_t size) {
  for (size_t at = 0; at + sizeof(void *) <= size; at += sizeof(void *)) {
    struct farkas_block *block = farkas_block_of(*(void *const *)(start + at));
    if (block != 0 && !block->reached) {
      block->reached = 1;
      farkas_reach(block->start, block->size);
    }
  }
}

static int farkas_has_leaked(const struct farkas_block *block) { return block->origin >= farkas_of_malloc && !block->reached; }

static int farkas_count_leaks(int first) {
  int leaks = 0;
  for (int i = first; i < farkas_block_count; i++) leaks += farkas_has_leaked(&farkas_blocks[i]);
  return leaks;
}

/* The clocks are real, except in a recording. All parts of its two dates differ. */
static int farkas_read_clock(int clock, long *time) {
  static uint64_t reads;
  if (farkas_recording == 0) return farkas_call2(__NR_clock_gettime, clock, time) < 0 ? -1 : 0;
  uint64_t now = farkas_is_second() ? 2014382706987654321 + ++reads * 20000001 : 1741000000123456789 + ++reads * 1000;
  time[0] = now / 1000000000, time[1] = now % 1000000000;
  return 0;
}

__attribute__((weak)) int clock_gettime(int clock, long *time) { return farkas_read_clock(clock, time); }

__attribute__((weak)) int gettimeofday(long *time, void *zone) {
  if (time != 0) farkas_read_clock(0, time), time[1] /= 1000;
  return 0;
}

__attribute__((weak)) long time(long *to) {
  long now[2];
  farkas_read_clock(0, now);
  return to != 0 ? *to = now[0] : now[0];
}

__attribute__((weak)) long clock(void) {
  long now[2];
  farkas_read_clock(2 /* of the process */, now);
  return now[0] % 1000 * 1000000 + now[1] / 1000;
}
