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
  X(USE_AFTER_FREE) \
  X(INVALID_FREE) \
  X(ASSERTION) \
  X(BEYOND_ARGUMENT) \
  X(UNDEFINED) \
  X(UNUSABLE)
// clang-format on

enum fault { FAULTS(AS_CONSTANT) };

enum { MAX_FRAMES = 8 };

/* Ends the run with the return addresses of a fault. The search and the meter each define it. */
_Noreturn void end_with(enum fault kind, const void *address, void **frames);

/* Ends the run with a fault at the caller. */
_Noreturn void fail(enum fault kind, const void *address);

/* Handles a signal as a fault of the library. */
void fail_by_signal(int signal, siginfo_t *cause, void *context);

#endif
