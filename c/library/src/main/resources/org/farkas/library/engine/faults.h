/* Finds the kind and the place of a fault. */
#ifndef FARKAS_FAULTS_H
#define FARKAS_FAULTS_H

#include "base.h"

#include <signal.h>

/* The kinds up to INVALID_FREE can be findings. FaultRun.java knows them by their names. */
// clang-format off
#define FAULTS(X) \
  X(NO_FAULT) \
  X(OUT_OF_BOUNDS) \
  X(NULL_POINTER) \
  X(DIVISION) \
  X(OVERFLOW) \
  X(SHIFT) \
  X(PASSED) \
  X(USE_AFTER_FREE) \
  X(INVALID_FREE) \
  X(ASSERTION) \
  X(BEYOND_ARGUMENT) \
  X(UNDEFINED) \
  X(UNUSABLE)
// clang-format on

/* A run is lost for one of these causes. LossCause.java explains them. */
// clang-format off
#define CAUSES(X) \
  X(LIMIT) \
  X(FAULT) \
  X(PASSED_FAULT) \
  X(MISUSE) \
  X(ASSERTION) \
  X(CRASH) \
  X(TOO_LONG) \
  X(MEMORY) \
  X(EXIT) \
  X(LEAK) \
  X(UNSTABLE) \
  X(SYSTEM_CALL) \
  X(OUTSIDE_PATH) \
  X(NO_FOLDER) \
  X(STANDARD_STREAM) \
  X(MISSING_FUNCTION)
// clang-format on

#define AS_CAUSE(name) LOST_BY_##name,

enum fault { FAULTS(AS_CONSTANT) };
enum cause { CAUSES(AS_CAUSE) };

enum { MAX_FRAMES = 8, DETAIL_BYTES = 64 };

/* This tells why a run is UNUSABLE. Each run starts with zeros. */
struct discarded {
  enum cause cause;
  char detail[DETAIL_BYTES];
};

extern struct discarded discarded;

/* Ends a run that no test can repeat. The detail is a name or some words for the user. */
_Noreturn void discard(enum cause cause, const char *detail);

/* Ends the run with the return addresses of a fault. The search and the meter each define it. */
_Noreturn void end_with(enum fault kind, const void *address, void **frames);

/* Ends the run with a fault at the caller. */
_Noreturn void fail(enum fault kind, const void *address);

/* Handles a signal as a fault of the library. */
void fail_by_signal(int signal, siginfo_t *cause, void *context);

#endif
