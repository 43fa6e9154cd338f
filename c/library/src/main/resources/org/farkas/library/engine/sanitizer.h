/* The hooks that AddressSanitizer calls, and the variables that it registers. */
#ifndef FARKAS_SANITIZER_H
#define FARKAS_SANITIZER_H

#include "base.h"

enum { MAX_VARIABLES = 8192 };

/* Each run starts with the initial bytes of a variable. */
struct variable {
  byte *start;
  byte *initial;
  size_t size;
  int of_test; /* It belongs to the thunks or to the engine, and not to the library. */
  int of_mutants; /* It belongs to the second copy of the library. */
};

struct variables {
  int count;
  struct variable all[MAX_VARIABLES];
};

extern struct variables variables;

#endif
