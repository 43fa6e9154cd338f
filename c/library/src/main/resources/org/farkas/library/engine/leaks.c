#include "leaks.h"

#include "heap.h"
#include "sanitizer.h"
#include "shadow.h"

/* Marks the blocks that some bytes point to, directly or not. Returns their number. */
static int mark_from(byte *start, size_t size) {
  int count = 0;
  for (byte **at = (byte **)start; (byte *)(at + 1) <= start + size; at++) {
    for (struct block *each = heap.blocks + heap.first_block;
         in_heap(*at) && *at >= HEAP + heap.start && each < heap.blocks + heap.block_count;
         each++) {
      if ((size_t)(*at - each->start) < each->size && each->live && !each->of_test
          && !each->marked) {
        each->marked = 1;
        count += 1 + mark_from(each->start, each->size);
      }
    }
  }
  return count;
}

int leaked_blocks(void) {
  int count = heap.live_blocks;
  for (int i = heap.first_block; count && i < heap.block_count; i++) {
    heap.blocks[i].marked = 0;
  }
  for (struct variable *each = variables.all; count && each < variables.all + variables.count;
       each++) {
    if (!each->of_test) {
      count -= mark_from(each->start, each->size);
    }
  }
  return count;
}
