/*
 * The parts of the search that differ between C and C++. The link chooses language_c.c or
 * language_cpp.c.
 */
#ifndef FARKAS_LANGUAGE_H
#define FARKAS_LANGUAGE_H

#include "base.h"
#include "thunks.h"

typedef void (*thunk)(word *arguments, word *result);

struct language {
  int is_cpp;
  int suite_checks_leaks;
  int suite_checks_printing;
  const thunk *mutated_thunks; /* These run while farkas_mutating is set. */
};

extern const struct language language;

/* Prepares the next run. */
void reset_language(void);

/* Ends the variables of a test, as the end of its function does. */
void destroy_variables(void);

/* Lets exit() destroy the static objects of the program that is about to start. */
void prepare_exit(void);

/* Gives each thread a time slice. Returns how many have not ended. */
int run_threads(void);

/* Counts a slot in a thread other than the test's own. */
void step_in_thread(void);

/* In C++, the thunks define these. */
void *farkas_upcast(int from, int to, void *object);
void farkas_show(int type, const void *object);
void farkas_reset_streams(void (*print)(int stream, const char *text, size_t size));

#endif
