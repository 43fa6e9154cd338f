#include "leaks.h"

#include "heap.h"
#include "sanitizer.h"
#include "shadow.h"
#include "system_state.h"

/* Marks the blocks that some bytes point to, directly or not. Returns their number. */
static int mark_from(byte *start, size_t size, int only_of_system) {
  int count = 0;
  for (byte **at = (byte **)start; (byte *)(at + 1) <= start + size; at++) {
    for (struct block *each = heap.blocks + heap.first_block;
         in_heap(*at) && *at >= HEAP + heap.start && each < heap.blocks + heap.block_count;
         each++) {
      if ((size_t)(*at - each->start) < each->size && each->live && !each->of_test && !each->marked
          && (!only_of_system || each->allocator == BY_SYSTEM)) {
        each->marked = 1;
        count += 1 + mark_from(each->start, each->size, only_of_system);
      }
    }
  }
  return count;
}

/* A stale pointer in the C library, such as that of strtok(), must not hide a leak. */
static int mark_from_system(byte *start, size_t size) {
  return mark_from(start, size, 1);
}

int leaked_blocks(void) {
  int count = heap.live_blocks;
  for (int i = heap.first_block; count && i < heap.block_count; i++) {
    heap.blocks[i].marked = 0;
  }
  for (struct variable *each = variables.all; count && each < variables.all + variables.count;
       each++) {
    if (!each->of_test) {
      count -= mark_from(each->start, each->size, 0);
    }
  }
  return count ? count - visit_system_state(mark_from_system) : 0;
}

int keeps_blocks(void) {
  for (int i = heap.first_block; i < heap.block_count; i++) {
    if (heap.blocks[i].live && !heap.blocks[i].of_test && heap.blocks[i].allocator != BY_SYSTEM) {
      return 1;
    }
  }
  return has_lost_track_of_blocks();
}
