/* C has no classes and no threads, so most of these functions do nothing. */
#include "language.h"

#include "thunks.h"

/* The thunks of C choose the copy of the library themselves. */
const struct language language = {.suite_checks_leaks = 1, .mutated_thunks = farkas_thunks};

struct thunk_extra farkas_extra;
long farkas_lengths[MAX_LENGTHS];

void reset_language(void) {}

void destroy_variables(void) {}

void prepare_exit(void) {}

int run_threads(void) {
  return 0;
}

void step_in_thread(void) {}

void *farkas_upcast(UNUSED int from, UNUSED int to, void *object) {
  return object;
}

void farkas_show(UNUSED int type, UNUSED const void *object) {}

void farkas_reset_streams(UNUSED void (*print)(int stream, const char *text, size_t size)) {}
