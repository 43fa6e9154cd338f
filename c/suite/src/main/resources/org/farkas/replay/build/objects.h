/*
 * Lets the runs of a C++ program share a process in a build for searches. Before each run, the
 * variables of the program and of libstdc++ and the heap get the contents that the constructors
 * left. That resets global objects, static locals, locked mutexes and exceptions in flight.
 *
 * The C library keeps its own heap, because its variables are not restored.
 */
#include <link.h>

enum { farkas_most_ranges = 16, farkas_most_restored_bytes = 32 << 20 };

static struct farkas_range {
  unsigned char *start, *copy;
  uintptr_t size;
} farkas_ranges[farkas_most_ranges];
static unsigned farkas_range_count;
static uintptr_t farkas_heap_start_of_runs;

/* The run-time's own variables; see runtime.c. */
extern unsigned char __start_farkas_data[], __stop_farkas_data[], __start_farkas_bss[], __stop_farkas_bss[];

static void farkas_heap_exhausted(void) {
  if (farkas_fuzzing) {
    farkas_end_as(farkas_too_long);
  }
}

/* A block outside this heap may be one of the C library; it leaks. */
static void farkas_bad_release(const void *block, int twice) {
  if (farkas_fuzzing && farkas_lies_in(&farkas_heap, block)) {
    farkas_end_as(farkas_faulty);
  }
}

/* operator new and operator delete, for libstdc++. Its other forms call these. */
#if __SIZEOF_POINTER__ == 8
__attribute__((weak)) void *_Znwm(size_t size) { return farkas_heap_malloc(size); }
#else
__attribute__((weak)) void *_Znwj(size_t size) { return farkas_heap_malloc(size); }
#endif
__attribute__((weak)) void _ZdlPv(void *block) { farkas_heap_free(block); }

static void farkas_save_range(unsigned char *start, unsigned char *end) {
  unsigned char *own[2][2] = {{__start_farkas_data, __stop_farkas_data}, {__start_farkas_bss, __stop_farkas_bss}};
  for (int i = 0; i < 2; i++) {
    if (start <= own[i][0] && own[i][0] < end) {
      farkas_save_range(start, own[i][0]);
      farkas_save_range(own[i][1], end);
      return;
    }
  }
  if (start < end) {
    unsigned char *copy = farkas_map(0, (uintptr_t)(end - start), farkas_map_private);
    if (copy == 0 || farkas_range_count == farkas_most_ranges) {
      farkas_die(farkas_end_memory);
    }
    farkas_copy(copy, start, (uintptr_t)(end - start));
    farkas_ranges[farkas_range_count++] = (struct farkas_range){start, copy, (uintptr_t)(end - start)};
  }
}

static int farkas_is_restored(const char *module) {
  for (const char *at = module; *at != 0; at++) {
    if (farkas_same(at, "libstdc++", 9)) {
      return 1;
    }
  }
  return *module == 0;
}

/* Saves the writable segments after their read-only start, and the thread-local variables. */
static int farkas_save_module(struct dl_phdr_info *module, size_t size, void *unused) {
  const ElfW(Phdr) *first = module->dlpi_phdr, *last = first + module->dlpi_phnum;
  uintptr_t read_only_end = 0;
  for (const ElfW(Phdr) *each = first; each < last; each++) {
    read_only_end = each->p_type == PT_GNU_RELRO ? each->p_vaddr + each->p_memsz : read_only_end;
  }
  for (const ElfW(Phdr) *each = first; each < last && farkas_is_restored(module->dlpi_name); each++) {
    unsigned char *base = (unsigned char *)module->dlpi_addr, *local = module->dlpi_tls_data;
    if (each->p_type == PT_LOAD && (each->p_flags & PF_W)) {
      farkas_save_range(base + (each->p_vaddr > read_only_end ? each->p_vaddr : read_only_end), base + each->p_vaddr + each->p_memsz);
    } else if (each->p_type == PT_TLS && local != 0) {
      farkas_save_range(local, local + each->p_memsz);
    }
  }
  return 0;
}

extern void *__cxa_get_globals(void) __attribute__((weak));

/* A program with more variables than can be copied for each run keeps its state. */
static int farkas_can_restore(void) {
  extern char __data_start[], _end[];
  return (uintptr_t)(_end - __data_start) <= farkas_most_restored_bytes;
}

static void farkas_save_objects(void) {
  if (!farkas_can_restore()) {
    return;
  }
  if (__cxa_get_globals != 0) {
    __cxa_get_globals(); /* makes the thread-local variables of libstdc++ visible */
  }
  farkas_heap_prepare();
  dl_iterate_phdr(farkas_save_module, 0);
  farkas_heap_start_of_runs = farkas_heap_low;
  farkas_save_range((unsigned char *)farkas_heap.start, (unsigned char *)farkas_heap_low);
  farkas_save_range(farkas_heap.shadow, farkas_shadow_of(&farkas_heap, (void *)farkas_heap_low));
}

static void farkas_move(void *to, const void *from, uint64_t size);

static void farkas_restore_objects(void) {
  if (!farkas_can_restore()) {
    return;
  }
  for (unsigned i = 0; i < farkas_range_count; i++) {
    farkas_move(farkas_ranges[i].start, farkas_ranges[i].copy, farkas_ranges[i].size);
    farkas_work += farkas_ranges[i].size / 6;
  }
  uintptr_t used = farkas_heap_low - farkas_heap_start_of_runs;
  farkas_heap_low = farkas_heap_start_of_runs;
  farkas_fill(farkas_shadow_of(&farkas_heap, (void *)farkas_heap_low), 0, used / 8);
  farkas_work += used / 2;
  farkas_allocated_bytes = 0;
}

/* The templates of the library have no marks, so their work is counted by their accesses. */
static inline void farkas_check_heap(const void *address) {
  farkas_work += 12;
  if (farkas_fuzzing && farkas_lies_in(&farkas_heap, address) && !farkas_is_valid(&farkas_heap, address)) {
    farkas_end_as(farkas_faulty);
  }
}
