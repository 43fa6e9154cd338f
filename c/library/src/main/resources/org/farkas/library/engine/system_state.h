/*
 * The variables and the heap of the C library, and of the other shared libraries. In C, and for a
 * C++ program, they allocate from the checked heap during a run, and each run starts with their
 * initial bytes. So a scenario does not depend on the ones before it, even if it calls getopt() or
 * exit().
 */
#ifndef FARKAS_SYSTEM_STATE_H
#define FARKAS_SYSTEM_STATE_H

#include "base.h"

/* Tells whether each run starts with the initial bytes. */
int restores_system_state(void);

/* Adds the variables of shared libraries that lie in the program, such as optind. */
void register_system_variables(void);

/* Saves what each run of this worker starts from. */
void save_system_state(void);

/* Prepares the next run. A careful reset does not rely on what earlier runs have changed. */
void reset_system_state(int is_careful);

/* Offers each piece of memory that the run may have changed. Returns the sum of the answers. */
int visit_system_state(int (*visit)(byte *start, size_t size));

/* Tells whether a shared library has freed or moved a block that the tested one had allocated. */
int has_lost_track_of_blocks(void);

#endif
