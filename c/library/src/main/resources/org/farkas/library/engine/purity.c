#include "purity.h"

#include "hash.h"
#include "heap.h"
#include "sanitizer.h"
#include "thunks.h"

enum { MAX_HASHED_BYTES = 1 << 16 };

struct purity purity;

uint64_t variables_hash(void) {
  uint64_t sum = 0;
  for (struct variable *each = variables.all; each < variables.all + variables.count; each++) {
    if (!each->of_test && !each->of_mutants) {
      sum = sum * 31 + hash(each->start, each->size);
    }
  }
  return sum;
}

int has_changed_variables(void) {
  return purity.has_changed_before || variables_hash() != purity.known_variables;
}

void before_static(void) {
  if (purity.static_depth++ == 0 && purity.learns) {
    purity.has_changed_before = has_changed_variables();
  }
}

void after_static(void) {
  if (--purity.static_depth == 0 && purity.learns) {
    purity.known_variables = variables_hash();
  }
}

uint64_t state_hash(int count) {
  uint64_t sum = farkas_device_checksum() + variables_hash();
  for (struct block *each = heap.blocks + heap.first_block; each < heap.blocks + count; each++) {
    sum = sum * 31 + each->live * hash(each->start, MIN(each->size, MAX_HASHED_BYTES));
  }
  return sum;
}
