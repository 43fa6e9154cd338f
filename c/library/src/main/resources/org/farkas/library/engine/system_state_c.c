#include <link.h>
#include <malloc.h>
#include <string.h>

#include "feedback.h"
#include "heap.h"
#include "sanitizer.h"
#include "system_state.h"

enum {
  CHUNK_BYTES = 128,
  MAX_REGIONS = 64,
  MAX_CHANGED_CHUNKS = 4096,
  /* A run changes few chunks, and mostly the same ones. All are compared once in so many runs. */
  RUNS_PER_COMPARISON = 32,
  SPARE_BYTES = 64 << 20,
  THREAD_BYTES = 2048, /* The description of a thread has at least this size in glibc. */
};

struct region {
  byte *start;
  byte *initial;
  size_t size;
};

static struct {
  int is_saved;
  int has_allocated; /* The run may then have left pointers to the heap. */
  int has_lost_track;
  int region_count;
  struct region regions[MAX_REGIONS];
  int changed_count;
  struct region changed[MAX_CHANGED_CHUNKS];
} state;

/* The allocator of the C library is a part of its state, so workers use this memory between runs.
 */
static struct {
  size_t used;
  _Alignas(MALLOC_ALIGNMENT) byte bytes[SPARE_BYTES];
} spare;

void *__libc_memalign(size_t alignment, size_t size);

/* The kernel writes to the part of the thread's description that starts here. */
extern const ptrdiff_t __rseq_offset __attribute__((weak));

static int is_spare(const void *block) {
  return (size_t)((const byte *)block - spare.bytes) < SPARE_BYTES;
}

static void *take_spare(size_t size) {
  size_t room = (size + 2 * MALLOC_ALIGNMENT - 1) & -MALLOC_ALIGNMENT;
  if (size > SPARE_BYTES || room > SPARE_BYTES - spare.used) {
    return 0;
  }
  byte *block = spare.bytes + spare.used + MALLOC_ALIGNMENT;
  ((size_t *)block)[-1] = size;
  spare.used += room;
  return block;
}

EXPORTED void *memalign(size_t alignment, size_t size) {
  if (!run.active) {
    return state.is_saved ? take_spare(size) : __libc_memalign(alignment, size);
  }
  byte *block = allocate(size, MAX(alignment, MALLOC_ALIGNMENT), 0);
  block_at(block)->allocator = BY_SYSTEM;
  state.has_allocated = 1;
  return block;
}

EXPORTED void *aligned_alloc(size_t alignment, size_t size) {
  return memalign(alignment, size);
}

EXPORTED int posix_memalign(void **block, size_t alignment, size_t size) {
  *block = memalign(alignment, size);
  return 0;
}

EXPORTED void *malloc(size_t size) {
  return memalign(MALLOC_ALIGNMENT, size);
}

EXPORTED void *calloc(size_t count, size_t size) {
  void *block = __builtin_mul_overflow(count, size, &size) ? 0 : memalign(MALLOC_ALIGNMENT, size);
  return block ? memset(block, 0, size) : 0;
}

EXPORTED void free(void *block) {
  if (in_heap(block) && run.active) {
    state.has_lost_track |= block_to_free(block)->allocator != BY_SYSTEM;
    farkas_heap_free(block);
  } else if (block && !state.is_saved && !in_heap(block)) {
    __libc_free(block);
  }
}

EXPORTED void *realloc(void *old, size_t size) {
  size_t kept = !old            ? 0
                : in_heap(old)  ? block_to_free(old)->size
                : is_spare(old) ? ((size_t *)old)[-1]
                                : malloc_usable_size(old);
  void *fresh = memalign(MALLOC_ALIGNMENT, size);
  if (fresh) {
    memcpy(fresh, old, MIN(kept, size));
    free(old);
  }
  return fresh;
}

int restores_system_state(void) {
  return 1;
}

void register_system_variables(void) {
  const ElfW(Rela) *relocations = 0;
  const ElfW(Sym) *symbols = 0;
  size_t size = 0;
  for (const ElfW(Dyn) *each = _DYNAMIC; each->d_tag != DT_NULL; each++) {
    relocations = each->d_tag == DT_RELA ? (void *)each->d_un.d_ptr : relocations;
    symbols = each->d_tag == DT_SYMTAB ? (void *)each->d_un.d_ptr : symbols;
    size = each->d_tag == DT_RELASZ ? each->d_un.d_val : size;
  }
  for (size_t i = 0; i < size / sizeof *relocations; i++) {
    byte *start = (byte *)relocations[i].r_offset;
    if (ELF64_R_TYPE(relocations[i].r_info) == R_X86_64_COPY && start >= __data_start) {
      variables.all[variables.count++] = (struct variable){
          .start = start, .size = symbols[ELF64_R_SYM(relocations[i].r_info)].st_size};
    }
  }
}

static void add_region(byte *start, size_t size) {
  if (state.region_count < MAX_REGIONS) {
    state.regions[state.region_count++] = (struct region){start, take_spare(size), size};
  }
}

/* The part of a segment that is read-only after relocation cannot change. */
static int add_regions(struct dl_phdr_info *file, UNUSED size_t size, UNUSED void *unused) {
  ElfW(Addr) fixed_end = 0;
  for (const ElfW(Phdr) *each = file->dlpi_phdr; each < file->dlpi_phdr + file->dlpi_phnum;
       each++) {
    fixed_end = each->p_type == PT_GNU_RELRO ? each->p_vaddr + each->p_memsz : fixed_end;
  }
  for (const ElfW(Phdr) *each = file->dlpi_phdr; each < file->dlpi_phdr + file->dlpi_phnum;
       each++) {
    ElfW(Addr) start = MAX(each->p_vaddr, fixed_end);
    ElfW(Addr) end = each->p_vaddr + each->p_memsz;
    if (each->p_type == PT_LOAD && each->p_flags & PF_W && file->dlpi_addr && end > start) {
      add_region((byte *)file->dlpi_addr + start, end - start);
    } else if (each->p_type == PT_TLS && file->dlpi_tls_data) {
      add_region(file->dlpi_tls_data, each->p_memsz);
    }
  }
  return 0;
}

void save_system_state(void) {
  state.is_saved = 1;
  dl_iterate_phdr(add_regions, 0);
  add_region(__builtin_thread_pointer(),
             &__rseq_offset && __rseq_offset > 0 ? __rseq_offset : THREAD_BYTES);
  for (struct region *each = state.regions; each < state.regions + state.region_count; each++) {
    memcpy(each->initial, each->start, each->size);
  }
}

static int is_known_change(const byte *start) {
  for (int i = 0; i < state.changed_count; i++) {
    if (state.changed[i].start == start) {
      return 1;
    }
  }
  return 0;
}

static void find_changes_in(struct region part) {
  if (memcmp(part.start, part.initial, part.size) == 0) {
    return;
  }
  if (part.size > CHUNK_BYTES) {
    size_t half = (part.size / 2 + CHUNK_BYTES - 1) & -CHUNK_BYTES;
    find_changes_in((struct region){part.start, part.initial, half});
    find_changes_in((struct region){part.start + half, part.initial + half, part.size - half});
  } else if (!is_known_change(part.start)) {
    if (state.changed_count == MAX_CHANGED_CHUNKS) {
      stop(EXIT_NO_RESOURCES, "the shared libraries change too much memory");
    }
    state.changed[state.changed_count++] = part;
  }
}

static void find_changes(void) {
  for (int i = 0; i < state.region_count; i++) {
    find_changes_in(state.regions[i]);
  }
}

static void restore_from(int first) {
  for (struct region *each = state.changed + first; each < state.changed + state.changed_count;
       each++) {
    memcpy(each->start, each->initial, each->size);
  }
}

void reset_system_state(int is_careful) {
  int known = state.changed_count;
  restore_from(0);
  if (is_careful || state.has_allocated || feedback.started_runs % RUNS_PER_COMPARISON == 0) {
    find_changes();
    restore_from(known);
  }
  state.has_allocated = 0;
  state.has_lost_track = 0;
}

int visit_system_state(int (*visit)(byte *start, size_t size)) {
  int sum = 0;
  if (state.has_allocated) {
    find_changes();
    for (int i = 0; i < state.changed_count; i++) {
      sum += visit(state.changed[i].start, state.changed[i].size);
    }
  }
  return sum;
}

int has_lost_track_of_blocks(void) {
  return state.has_lost_track;
}
