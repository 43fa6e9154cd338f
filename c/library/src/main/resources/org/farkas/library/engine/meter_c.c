/* What the meter needs only for C: the C library may free or move a block of the tested one. */
#include <stdlib.h>

#include "heap.h"

EXPORTED void free(void *block) {
  if (in_heap(block)) {
    farkas_heap_free(block);
  } else {
    __libc_free(block);
  }
}

EXPORTED void *realloc(void *old, size_t size) {
  return in_heap(old) ? farkas_heap_realloc(old, size) : __libc_realloc(old, size);
}
