/*
 * The run-time of AddressSanitizer for a library that runs many tests in one process. The checks
 * are inline, so shadow memory has its usual place. Only that of the program, the heap, the stack
 * and the shared libraries is mapped; any other access of the library is a fault.
 */
#define _GNU_SOURCE 1
#include <errno.h>
#include <signal.h>
#include <stdarg.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

typedef unsigned char byte;

#define MIN(a, b) ({ __typeof__((a) + (b)) x_ = (a), y_ = (b); x_ < y_ ? x_ : y_; })
#define MAX(a, b) ({ __typeof__((a) + (b)) v_ = (a), w_ = (b); v_ > w_ ? v_ : w_; })
#define COUNT(array) (int)(sizeof(array) / sizeof *(array))

/* FaultRun.java has the numbers up to INVALID_FREE. */
enum fault {
  NO_FAULT, OUT_OF_BOUNDS, NULL_POINTER, DIVISION, OVERFLOW, SHIFT, USE_AFTER_FREE, INVALID_FREE,
  ASSERTION, BEYOND_ARGUMENT, UNDEFINED, UNUSABLE
};

/* Ends the run. The file that includes this one defines it. */
static _Noreturn void fail(enum fault kind, const void *address);

enum { RED_ZONE = 0xfa, FREED = 0xfd, AROUND_ARGUMENT = 0xfb };
enum { HEAP_BYTES = 48 << 20, STACK_BYTES = 9 << 20, MAX_BLOCKS = 1 << 16, GAP = 32 };
#define HEAP ((byte *)0x500000000000)

extern byte __executable_start[], __data_start[], _end[];

enum allocator { BY_MALLOC, BY_NEW, BY_NEW_ARRAY };

static struct block {
  byte *start;
  size_t size;
  byte live, of_test, marked, allocator;
} blocks[MAX_BLOCKS];
static int block_count, live_blocks, freed_blocks;
static size_t heap_used;

/* What the initialisers of variables have allocated lies before the blocks of a run. */
static int first_block;
static size_t heap_start;
static byte *stack_top;

/* Varying these shows what depends on addresses or on uninitialised memory. */
static struct layout {
  int paint; /* -1 leaves new blocks as they are */
  int descends, spacing;
} layout = {0xa5};

static struct variable {
  byte *start, *initial;
  size_t size;
  int of_test, of_mutants;
} variables[8192];
static int variable_count;

static inline signed char *shadow(const void *address) {
  return (signed char *)(((uintptr_t)address >> 3) + 0x7fff8000);
}

static inline int in_heap(const void *address) { return (uintptr_t)address - (uintptr_t)HEAP < HEAP_BYTES; }

static inline int in_program(const void *address) {
  return (byte *)address >= __executable_start && (byte *)address < _end;
}

static inline int is_valid(const void *address) {
  signed char valid = *shadow(address);
  return valid == 0 || (int)((uintptr_t)address & 7) < valid;
}

/* Safe for any address. */
static int is_readable(const void *address) {
  return (in_heap(address) || in_program(address)) && is_valid(address);
}

static void make_valid(byte *start, size_t size) {
  memset(shadow(start), 0, size / 8);
  if (size % 8) *shadow(start + size) = size % 8;
}

static void *map(void *start, size_t size, int flags) {
  void *at = mmap(start, size, PROT_READ | PROT_WRITE, flags | MAP_FIXED | MAP_ANONYMOUS | MAP_NORESERVE, -1, 0);
  if (at == MAP_FAILED) _exit(3);
  return at;
}

static void map_shadow(const void *start, size_t size) {
  map((void *)((uintptr_t)shadow(start) & -4096), size / 8 + 8192, MAP_PRIVATE);
}

static void prepare_memory(int count, char **arguments) {
  stack_top = (byte *)arguments;
  map_shadow(0, (uintptr_t)_end);
  map_shadow(stack_top - STACK_BYTES, STACK_BYTES + (1 << 20));
#ifdef FARKAS_CPP
  /* Exceptions, threads and frameworks have their memory from the C library. */
  map_shadow(sbrk(0), 256 << 20);
  map_shadow((byte *)stdout - (1024 << 20), 1088 << 20);
#else
  map_shadow((byte *)stdout - (256 << 20), 320 << 20);
#endif
  map_shadow(map(HEAP, HEAP_BYTES, MAP_PRIVATE), HEAP_BYTES);
  memset(shadow(HEAP), RED_ZONE, HEAP_BYTES / 8);
}

__attribute__((section(".preinit_array"), used)) static void (*const memory_entry)(int, char **) = prepare_memory;

static _Noreturn void report(const byte *address, size_t size) {
  while (size-- > 1 && is_valid(address)) address++;
  byte poison = *shadow(address) > 0 ? shadow(address)[1] : *shadow(address);
  fail(poison == FREED ? USE_AFTER_FREE : poison == AROUND_ARGUMENT ? BEYOND_ARGUMENT : OUT_OF_BOUNDS, address);
}

static void check(const void *start, size_t size) {
  if (size == 0) return;
  const byte *last = (byte *)start + MIN(size, HEAP_BYTES) - 1;
  signed char *at = shadow(start), *end = shadow(last);
  while (at + 8 <= end && *(uint64_t *)at == 0) at += 8;
  while (at < end && *at == 0) at++;
  if (at < end || !is_valid(last)) report(start, size);
}

/* With even paints alone, uninitialised elements and objects would always compare as equal. */
static byte *paint(byte *start, size_t size) {
  if (layout.paint >= 0) memset(start, layout.paint, size);
  for (size_t i = 0; layout.descends && i < MIN(size, 1024); i++) start[i] = 0x40 + (i + block_count) * 23 % 61;
  return start;
}

/* No address is used twice in a run. The number of a block stands before it. */
static byte *allocate(size_t size, size_t alignment, int of_test) {
  size_t room = ((size + 15) & -16) + 2 * GAP + layout.spacing + (alignment > 16 ? alignment : 0);
  if ((size | alignment) > HEAP_BYTES / 4 || heap_start + heap_used + room > HEAP_BYTES || block_count == MAX_BLOCKS) {
    fail(UNUSABLE, 0);
  }
  byte *base = HEAP + (layout.descends ? HEAP_BYTES - heap_used - room : heap_start + heap_used);
  byte *start = (byte *)(((uintptr_t)base + GAP + alignment - 1) & -alignment);
  heap_used += room;
  if (of_test) memset(shadow(base), AROUND_ARGUMENT, room / 8);
  else paint(start, size);
  make_valid(start, size);
  ((int *)start)[-1] = block_count;
  blocks[block_count++] = (struct block){start, size, 1, of_test};
  live_blocks += !of_test;
  return start;
}

static void reset_heap(void) {
  memset(shadow(layout.descends ? HEAP + HEAP_BYTES - heap_used : HEAP + heap_start), RED_ZONE, heap_used / 8);
  heap_used = live_blocks = freed_blocks = 0, block_count = first_block;
}

/* Later resets keep the blocks so far. */
static void keep_heap(void) { heap_start += heap_used, first_block = block_count, heap_used = live_blocks = 0; }

static struct block *block_to_free(byte *start) {
  unsigned number = in_heap(start - GAP) && in_heap(start) ? ((int *)start)[-1] : -1;
  if (number >= block_count || blocks[number].start != start || !blocks[number].live || blocks[number].of_test) {
    fail(INVALID_FREE, start);
  }
  return &blocks[number];
}

void *farkas_heap_malloc(size_t size) { return allocate(size, 16, 0); }

void *farkas_heap_calloc(size_t count, size_t size) {
  if (__builtin_mul_overflow(count, size, &size)) fail(UNUSABLE, 0);
  return memset(allocate(size, 16, 0), 0, size);
}

void *farkas_heap_aligned_alloc(size_t alignment, size_t size) {
  if (__builtin_popcountl(alignment) != 1 || size % alignment) fail(UNDEFINED, 0);
  return allocate(size, MAX(alignment, 16), 0);
}

int farkas_heap_posix_memalign(void **block, size_t alignment, size_t size) {
  if (__builtin_popcountl(alignment) != 1 || alignment < 8) fail(UNDEFINED, 0);
  *block = allocate(size, MAX(alignment, 16), 0);
  return 0;
}

static void release(void *start, enum allocator allocator) {
  struct block *block = block_to_free(start);
  if (block->allocator != allocator) fail(INVALID_FREE, start);
  memset(shadow(start), FREED, (block->size + 7) / 8);
  block->live = 0;
  live_blocks -= block >= blocks + first_block, freed_blocks++;
}

void farkas_heap_free(void *start) {
  if (start) release(start, BY_MALLOC);
}

void *farkas_heap_realloc(void *old, size_t size) {
  size_t kept = old ? MIN(block_to_free(old)->size, size) : 0;
  void *fresh = old && size == 0 ? 0 : memcpy(allocate(size, 16, 0), old, kept);
  farkas_heap_free(old);
  return fresh;
}

char *farkas_heap_strdup(const char *text) {
  size_t size = strlen(text) + 1;
  return check(text, size), memcpy(allocate(size, 16, 0), text, size);
}

#define REPORTS(size) \
  void __asan_report_load##size(byte *address) { report(address, size); } \
  void __asan_report_store##size(byte *address) { report(address, size); } \
  void __asan_load##size(byte *address) { check(address, size); } \
  void __asan_store##size(byte *address) { check(address, size); }
REPORTS(1) REPORTS(2) REPORTS(4) REPORTS(8) REPORTS(16)
void __asan_report_load_n(byte *address, size_t size) { report(address, size); }
void __asan_report_store_n(byte *address, size_t size) { report(address, size); }
void __asan_loadN(byte *address, size_t size) { check(address, size); }
void __asan_storeN(byte *address, size_t size) { check(address, size); }

#define SETS_SHADOW(value) void __asan_set_shadow_##value(void *at, size_t size) { memset(at, 0x##value, size); }
SETS_SHADOW(00) SETS_SHADOW(f1) SETS_SHADOW(f2) SETS_SHADOW(f3) SETS_SHADOW(f5) SETS_SHADOW(f8)

void __asan_alloca_poison(byte *start, size_t size) {
  memset(shadow(start - 32), RED_ZONE, (size + 31) / 32 * 4 + 8);
  make_valid(start, size);
}

void __asan_allocas_unpoison(byte *top, byte *bottom) {
  if (top && top < bottom) memset(shadow(top), 0, (bottom - top) / 8);
}

/* Frames that longjmp leaves do not clear their red zones. */
static void clear_stack(byte *from) {
  if ((size_t)(stack_top - from) < STACK_BYTES) memset(shadow(from), 0, (stack_top - from) / 8);
}

void __asan_handle_no_return(void) { clear_stack(__builtin_frame_address(0)); }

struct global {
  byte *start;
  size_t size, size_with_red_zone;
  const char *name, *file;
  size_t unused[3];
};

void __asan_register_globals(const struct global *all, size_t count) {
  for (const struct global *each = all; each < all + count; each++) {
    memset(shadow(each->start), RED_ZONE, each->size_with_red_zone / 8);
    make_valid(each->start, each->size);
    if (each->start >= __data_start && variable_count < COUNT(variables)) {
      variables[variable_count++] = (struct variable){each->start, 0, each->size, !strncmp(each->name, "farkas_", 7),
          strstr(each->file, "/farkas_mutated.") != 0};
    }
  }
}

void __asan_unregister_globals(void) {}
void __asan_init(void) {}
void __asan_version_mismatch_check_v8(void) {}
void __asan_poison_stack_memory(void) {}
void __asan_unpoison_stack_memory(void) {}
void __sanitizer_cov_bool_flag_init(void) {}
void __asan_before_dynamic_init(void) {}
void __asan_after_dynamic_init(void) {}
