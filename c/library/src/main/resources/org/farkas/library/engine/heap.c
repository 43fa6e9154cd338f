#include "heap.h"

#include "faults.h"
#include "shadow.h"

enum { MAX_BLOCK_BYTES = HEAP_BYTES / 4, UNEVEN_PAINT_BYTES = 1024 };

struct heap heap;
struct layout layout = {.paint = USUAL_PAINT};

byte *paint(byte *start, size_t size) {
  if (layout.paint >= 0) {
    memset(start, layout.paint, size);
  }
  for (size_t i = 0; layout.descends && i < MIN(size, UNEVEN_PAINT_BYTES); i++) {
    start[i] = 0x40 + (i + heap.block_count) * 23 % 61;
  }
  return start;
}

static size_t room_for(size_t size, size_t alignment) {
  return ((size + 15) & -16) + 2 * GAP + layout.spacing
         + (alignment > MALLOC_ALIGNMENT ? alignment : 0);
}

int heap_has_room(size_t size, size_t alignment) {
  return (size | alignment) <= MAX_BLOCK_BYTES
         && heap.start + heap.used + room_for(size, alignment) <= HEAP_BYTES
         && heap.block_count < MAX_BLOCKS;
}

byte *allocate(size_t size, size_t alignment, int of_test) {
  if (!heap_has_room(size, alignment)) {
    discard(LOST_BY_MEMORY, "");
  }
  size_t room = room_for(size, alignment);
  byte *base = HEAP + (layout.descends ? HEAP_BYTES - heap.used - room : heap.start + heap.used);
  byte *start = (byte *)(((uintptr_t)base + GAP + alignment - 1) & -alignment);
  heap.used += room;
  if (of_test) {
    memset(shadow(base), AROUND_ARGUMENT, room / 8);
  } else {
    paint(start, size);
  }
  make_valid(start, size);
  ((int *)start)[-1] = heap.block_count;
  heap.blocks[heap.block_count++] =
      (struct block){.start = start, .size = size, .live = 1, .of_test = of_test};
  heap.live_blocks += !of_test;
  return start;
}

void reset_heap(void) {
  memset(shadow(layout.descends ? HEAP + HEAP_BYTES - heap.used : HEAP + heap.start), RED_ZONE,
         heap.used / 8);
  heap.used = 0;
  heap.live_blocks = 0;
  heap.freed_blocks = 0;
  heap.block_count = heap.first_block;
}

void keep_heap(void) {
  heap.start += heap.used;
  heap.first_block = heap.block_count;
  heap.used = 0;
  heap.live_blocks = 0;
}

struct block *block_to_free(byte *start) {
  unsigned number = in_heap(start - GAP) && in_heap(start) ? ((int *)start)[-1] : -1;
  if (number >= (unsigned)heap.block_count || heap.blocks[number].start != start
      || !heap.blocks[number].live || heap.blocks[number].of_test) {
    fail(INVALID_FREE, start);
  }
  return &heap.blocks[number];
}

void release(void *start, enum allocator allocator) {
  struct block *block = block_to_free(start);
  if (block->allocator != allocator && (block->allocator != BY_SYSTEM || allocator != BY_MALLOC)) {
    fail(INVALID_FREE, start);
  }
  memset(shadow(start), FREED, (block->size + 7) / 8);
  block->live = 0;
  heap.live_blocks -= block >= heap.blocks + heap.first_block;
  heap.freed_blocks++;
}

EXPORTED void *farkas_heap_malloc(size_t size) {
  return allocate(size, MALLOC_ALIGNMENT, 0);
}

EXPORTED void *farkas_heap_calloc(size_t count, size_t size) {
  if (__builtin_mul_overflow(count, size, &size)) {
    discard(LOST_BY_MEMORY, "");
  }
  return memset(allocate(size, MALLOC_ALIGNMENT, 0), 0, size);
}

EXPORTED void *farkas_heap_aligned_alloc(size_t alignment, size_t size) {
  if (__builtin_popcountl(alignment) != 1 || size % alignment) {
    fail(UNDEFINED, 0);
  }
  return allocate(size, MAX(alignment, MALLOC_ALIGNMENT), 0);
}

EXPORTED int farkas_heap_posix_memalign(void **block, size_t alignment, size_t size) {
  if (__builtin_popcountl(alignment) != 1 || alignment < 8) {
    fail(UNDEFINED, 0);
  }
  *block = allocate(size, MAX(alignment, MALLOC_ALIGNMENT), 0);
  return 0;
}

/* In a suite and in C++, the C library hands out blocks of its own heap. */
static int is_foreign(const void *block) {
  return (const byte *)block >= _end && !in_heap(block)
         && (size_t)(stack_top - (const byte *)block) >= STACK_BYTES;
}

EXPORTED void farkas_heap_free(void *start) {
  if (is_foreign(start)) {
    __libc_free(start);
  } else if (start) {
    release(start, BY_MALLOC);
  }
}

EXPORTED void *farkas_heap_realloc(void *old, size_t size) {
  if (is_foreign(old)) {
    return __libc_realloc(old, size);
  }
  size_t kept = old ? MIN(block_to_free(old)->size, size) : 0;
  void *fresh = old && size == 0 ? 0 : memcpy(allocate(size, MALLOC_ALIGNMENT, 0), old, kept);
  farkas_heap_free(old);
  return fresh;
}

EXPORTED char *farkas_heap_strdup(const char *text) {
  size_t size = strlen(text) + 1;
  check(text, size);
  return memcpy(allocate(size, MALLOC_ALIGNMENT, 0), text, size);
}
