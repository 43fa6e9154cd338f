/* Without a program, the standard library of C++ keeps its state, and a run only closes streams. */
#include <stdio.h>

#include "streams.h"
#include "system_state.h"

int restores_system_state(void) {
  return 0;
}

void register_system_variables(void) {}

void save_system_state(void) {}

void reset_system_state(UNUSED int is_careful) {
  free_all_streams();
}

int visit_system_state(UNUSED int (*visit)(byte *start, size_t size)) {
  return 0;
}

int has_lost_track_of_blocks(void) {
  return 0;
}
