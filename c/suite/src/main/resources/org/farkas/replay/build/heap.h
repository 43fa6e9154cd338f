/*
 * The heap of a C++ program in a sanitized build or in a build for searches. It never reuses a
 * block, and it knows which bytes are valid.
 *
 * A region has one shadow byte for each 8 bytes: the number of valid bytes, or a farkas_poison.
 */
enum farkas_poison { farkas_freed = 0xfd, farkas_out_of_scope = 0xf8, farkas_header = 0xfa };

struct farkas_region {
  uintptr_t start, size;
  unsigned char *shadow;
};

enum { farkas_heap_bytes = 256 << 20, farkas_largest_block = 32 << 20, farkas_heap_gap = 32 };

static struct farkas_region farkas_heap;
static uintptr_t farkas_heap_low, farkas_heap_high; /* the unused part lies between them */
static unsigned farkas_heap_spacing, farkas_heap_descends;
static unsigned char farkas_paint; /* the value of memory that the program has not written */

static void farkas_heap_exhausted(void);
static void farkas_bad_release(const void *block, int twice);

static void farkas_watch(struct farkas_region *region, uintptr_t start, uintptr_t size) {
  region->shadow = farkas_map(0, size / 8 + 8, farkas_map_private | farkas_map_no_reserve);
  if (region->shadow == 0) {
    farkas_exit(3);
  }
  region->start = start;
  region->size = size;
}

static int farkas_lies_in(const struct farkas_region *region, const void *address) {
  return (uintptr_t)address - region->start < region->size;
}

static unsigned char *farkas_shadow_of(const struct farkas_region *region, const void *address) {
  return region->shadow + ((uintptr_t)address - region->start) / 8;
}

static int farkas_is_valid(const struct farkas_region *region, const void *address) {
  unsigned char valid = *farkas_shadow_of(region, address);
  return valid <= 8 && ((uintptr_t)address & 7) < valid;
}

/* The start is a multiple of 8. */
static void farkas_make_valid(const struct farkas_region *region, const void *start, uintptr_t size) {
  unsigned char *shadow = farkas_shadow_of(region, start);
  farkas_fill(shadow, 8, size / 8);
  shadow[size / 8] = size % 8;
}

/* An allocation of 0 bytes has a header too. */
static int farkas_is_block(const void *block) {
  return farkas_lies_in(&farkas_heap, (const char *)block - 8) && (uintptr_t)block % 16 == 0
      && farkas_shadow_of(&farkas_heap, block)[-1] == farkas_header;
}

static size_t farkas_size_of(const void *block) {
  return ((const size_t *)block)[-1];
}

static void farkas_heap_prepare(void) {
  if (farkas_heap.size == 0) {
    void *memory = farkas_map(0, farkas_heap_bytes, farkas_map_private | farkas_map_no_reserve);
    if (memory == 0) {
      farkas_exit(3);
    }
    farkas_watch(&farkas_heap, (uintptr_t)memory, farkas_heap_bytes);
    farkas_heap_low = farkas_heap.start;
    farkas_heap_high = farkas_heap.start + farkas_heap_bytes;
  }
}

static void *farkas_heap_aligned_alloc(size_t alignment, size_t size) {
  farkas_heap_prepare();
  alignment = alignment < 16 ? 16 : alignment;
  uintptr_t room = ((size + 15) & ~(uintptr_t)15) + alignment + farkas_heap_gap + farkas_heap_spacing;
  if (size > farkas_largest_block || alignment > farkas_largest_block
      || room > farkas_heap_high - farkas_heap_low) {
    farkas_heap_exhausted();
    return 0;
  }
  uintptr_t start = farkas_heap_descends ? farkas_heap_high -= room : (farkas_heap_low += room) - room;
  char *block = (char *)((start + farkas_heap_gap + alignment - 1) & ~(uintptr_t)(alignment - 1));
  ((size_t *)(void *)block)[-1] = size;
  farkas_shadow_of(&farkas_heap, block)[-1] = farkas_header;
  farkas_make_valid(&farkas_heap, block, size);
  farkas_fill(block, farkas_paint, size);
  return block;
}

static void *farkas_heap_malloc(size_t size) {
  return farkas_heap_aligned_alloc(16, size);
}

static void *farkas_heap_calloc(size_t count, size_t size) {
  size_t bytes;
  void *block = farkas_heap_malloc(__builtin_mul_overflow(count, size, &bytes) ? SIZE_MAX : bytes);
  if (block != 0) {
    farkas_fill(block, 0, bytes);
  }
  return block;
}

static void farkas_heap_free(void *block) {
  if (farkas_is_block(block)) {
    uintptr_t granules = (farkas_size_of(block) + 7) / 8;
    farkas_fill(farkas_shadow_of(&farkas_heap, block) - 1, farkas_freed, granules + 1);
    farkas_fill(block, farkas_paint, farkas_size_of(block));
  } else if (block != 0) {
    farkas_bad_release(block,
        farkas_lies_in(&farkas_heap, (char *)block - 8)
            && farkas_shadow_of(&farkas_heap, block)[-1] == farkas_freed);
  }
}

static void *farkas_heap_realloc(void *block, size_t size) {
  void *fresh = farkas_heap_malloc(size);
  if (fresh != 0) {
    if (farkas_is_block(block)) {
      farkas_copy(fresh, block, farkas_size_of(block) < size ? farkas_size_of(block) : size);
    }
    farkas_heap_free(block);
  }
  return fresh;
}

static int farkas_heap_posix_memalign(void **block, size_t alignment, size_t size) {
  if (alignment < sizeof(void *) || (alignment & (alignment - 1)) != 0) {
    return 22; /* EINVAL */
  }
  *block = farkas_heap_aligned_alloc(alignment, size);
  return *block == 0 ? farkas_enomem : 0;
}

#define __real_malloc farkas_heap_malloc
#define __real_calloc farkas_heap_calloc
#define __real_realloc farkas_heap_realloc
#define __real_aligned_alloc farkas_heap_aligned_alloc
#define __real_posix_memalign farkas_heap_posix_memalign
#define __real_free farkas_heap_free
