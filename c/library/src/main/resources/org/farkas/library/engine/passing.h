/*
 * Undefined behaviour after which a C library can go on. UndefinedBehaviorSanitizer calls a handler
 * for it, which notes the place and returns.
 */
#ifndef FARKAS_PASSING_H
#define FARKAS_PASSING_H

#include "base.h"

/* PassableFault.java explains these. */
// clang-format off
#define PASSABLE_FAULTS(X) \
  X(SIGNED_OVERFLOW) \
  X(SHIFT) \
  X(NULL_ARGUMENT) \
  X(MISALIGNED) \
  X(POINTER_OVERFLOW) \
  X(FLOAT_CONVERSION) \
  X(FUNCTION_TYPE) \
  X(INVALID_BOOL) \
  X(NULL_FOR_NO_BYTES) \
  X(NULL_PLUS_ZERO) \
  X(OFFSET_OF_NULL)
// clang-format on

#define AS_PASSABLE(name) PASSED_##name,

enum passable { PASSABLE_FAULTS(AS_PASSABLE) PASSABLE_KINDS };

enum { MAX_PASSED = 16 };

/* The data of each check starts with its place in the source. */
struct location {
  const char *file;
  unsigned line;
  unsigned column;
};

struct passed_fault {
  enum passable kind;
  const struct location *where;
  void *code; /* This is an address in the code of the check. */
  /* This function has got NULL as the argument with this number. The name may be unknown. */
  const char *function;
  int argument;
  /* The search notes here what the run had done before. */
  int step;
  int failures;
  int oddities;
};

/* These are the faults of the current run, each once, in their order. */
struct passed {
  int count;
  struct passed_fault all[MAX_PASSED];
};

extern struct passed passed;
extern const char *const passable_names[PASSABLE_KINDS];

/* Hears of a new fault. The search and the meter each define it. */
void on_passed(struct passed_fault *fault);

/* Says that the last NULL arguments were for a call that touches no bytes. */
void excuse_null(const char *function, int count);

#endif
