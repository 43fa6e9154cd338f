#include "allocations.h"

#include "faults.h"
#include "feedback.h"
#include "heap.h"
#include "interceptors.h"
#include "shadow.h"

/*
 * The place of a failed allocation also holds the caller of its caller, shifted by this many bits.
 */
enum { CALLER_SHIFT = 24 };

struct allocations allocations;

EXPORTED void farkas_fail_allocation(int number) {
  allocations.failing = allocations.count + number;
}

static inline __attribute__((always_inline)) int allocation_fails(void) {
  if (++allocations.count != allocations.failing) {
    return 0;
  }
  void **caller = *(void ***)__builtin_frame_address(0);
  run.failed_allocation =
      __builtin_return_address(0)
      + ((size_t)(stack_top - (byte *)caller) < STACK_BYTES ? (long)caller[1] << CALLER_SHIFT : 0);
  errno = ENOMEM;
  return 1;
}

EXPORTED void farkas_free(void *block) {
  farkas_heap_free(block);
}

EXPORTED void *farkas_malloc(size_t size) {
  return allocation_fails() ? 0 : farkas_heap_malloc(size);
}

EXPORTED void *farkas_calloc(size_t count, size_t size) {
  return allocation_fails() ? 0 : farkas_heap_calloc(count, size);
}

EXPORTED void *farkas_realloc(void *old, size_t size) {
  return (size || !old) && allocation_fails() ? 0 : farkas_heap_realloc(old, size);
}

EXPORTED void *farkas_aligned_alloc(size_t to, size_t size) {
  return allocation_fails() ? 0 : farkas_heap_aligned_alloc(to, size);
}

EXPORTED int farkas_posix_memalign(void **block, size_t to, size_t size) {
  return allocation_fails() ? ENOMEM : farkas_heap_posix_memalign(block, to, size);
}

EXPORTED void *farkas_reallocarray(void *old, size_t count, size_t size) {
  if (__builtin_mul_overflow(count, size, &size)) {
    fail(UNUSABLE, 0);
  }
  return farkas_realloc(old, size);
}

EXPORTED char *farkas_strndup(const char *from, size_t limit) {
  size_t length = text_length(from, limit);
  char *to = farkas_calloc(length + 1, 1);
  return to ? memcpy(to, from, length) : 0;
}

EXPORTED char *farkas_strdup(const char *from) {
  return farkas_strndup(from, HEAP_BYTES);
}
