/* Records the operands that the library compares, so that arguments can take them. */
#ifndef FARKAS_COMPARISONS_H
#define FARKAS_COMPARISONS_H

#include "base.h"

enum { MAX_OPERAND = 32, MAX_COMPARISONS = 2048 };

struct comparison {
  int id; /* This is the id of the step. */
  int width; /* It is the size of the numbers in bytes, or 0 for memory. */
  int constant; /* The second operand is a constant. */
  int near; /* A neighbour of the next slot has not been reached. */
  int seen;
  int sizes[2];
  union {
    long number;
    byte bytes[MAX_OPERAND];
  } operands[2];
};

struct trace {
  int is_on;
  int count;
  struct comparison *latest; /* No slot has followed it yet. */
  struct comparison *recorded[MAX_COMPARISONS];
};

extern struct trace trace;

#endif
