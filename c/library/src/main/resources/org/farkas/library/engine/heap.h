/* The checked heap. It has red zones around its blocks, and is reset between runs. */
#ifndef FARKAS_HEAP_H
#define FARKAS_HEAP_H

#include "base.h"
#include "shadow.h"

enum {
  MAX_BLOCKS = 1 << 16,
  GAP = 32, /* Each side of a block has a red zone of at least this many bytes. */
  MALLOC_ALIGNMENT = 16,
  USUAL_PAINT = 0xa5,
  NO_PAINT = -1,
};

/* A shared library makes its blocks BY_SYSTEM. */
enum allocator { BY_MALLOC, BY_SYSTEM, BY_NEW, BY_NEW_ARRAY };

struct block {
  byte *start;
  size_t size;
  byte live;
  byte of_test; /* The test owns it, so the library must not free it. */
  byte marked; /* The search for leaks has reached it. */
  byte allocator;
};

struct heap {
  size_t start; /* What the initialisers of variables have allocated lies before this offset. */
  size_t used;
  int first_block; /* The blocks of the current run start at this index. */
  int block_count;
  int live_blocks;
  int freed_blocks;
  int address_shift; /* It moves the blocks and the items of the next run. */
  struct block blocks[MAX_BLOCKS];
};

/* Varying the layout shows what depends on addresses or on uninitialised memory. */
struct layout {
  int paint; /* New blocks are filled with this byte, unless it is NO_PAINT. */
  int descends; /* Later blocks get lower addresses. */
  int spacing; /* This many more bytes lie between blocks. */
};

extern struct heap heap;
extern struct layout layout;

/*
 * Fills new memory. The paint is uneven in one layout, or uninitialised objects would always be
 * equal.
 */
byte *paint(byte *start, size_t size);

int heap_has_room(size_t size, size_t alignment);

/* Allocates a block. No address is used twice in a run. The number of a block stands before it. */
byte *allocate(size_t size, size_t alignment, int of_test);

/* Forgets the blocks of the last run. */
void reset_heap(void);

/* Later resets keep the blocks so far. */
void keep_heap(void);

/* Returns the live block of the library at an address, or else ends the run. */
struct block *block_to_free(byte *start);

/* The allocator of the C library keeps these names when the engine replaces its functions. */
void __libc_free(void *block);
void *__libc_realloc(void *old, size_t size);

/* Frees a block, which must come from the same allocator. */
void release(void *start, enum allocator allocator);

void *farkas_heap_malloc(size_t size);

void *farkas_heap_calloc(size_t count, size_t size);

void *farkas_heap_aligned_alloc(size_t alignment, size_t size);

int farkas_heap_posix_memalign(void **block, size_t alignment, size_t size);

void farkas_heap_free(void *start);

void *farkas_heap_realloc(void *old, size_t size);

/* Returns the block that starts at an address. */
static inline struct block *block_at(const void *start) {
  return &heap.blocks[((const int *)start)[-1]];
}

#endif
