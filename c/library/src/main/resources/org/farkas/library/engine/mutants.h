/*
 * Runs scenarios on the mutants of the library, which a second copy of it holds. The chosen tests
 * run first. Then a search adds tests for the mutants that have survived them.
 */
#ifndef FARKAS_MUTANTS_H
#define FARKAS_MUTANTS_H

#include "base.h"
#include "scenario.h"

/* Appends a call that may show the state of a random object. */
void append_observer(struct scenario *scenario);

/* Runs this phase, which starts at the given time. Returns the number of restarts of workers. */
int kill_mutants(long start);

#endif
