#include "shared.h"

#include "shadow.h"

#include <sys/mman.h>

void *share(size_t size) {
  long start = __sync_fetch_and_add(&shared->used, (size + 15) & -16);
  if (start + (long)size > ARENA_BYTES) {
    _exit(0);
  }
  return ARENA + start;
}

void prepare_shared(void) {
  map(ARENA, ARENA_BYTES, MAP_SHARED);
  share(sizeof *shared);
}
