/*
 * Runs scenarios on the mutants of the library, which a second copy of it holds. A search looks for
 * scenarios that kill the mutants which have survived the rows.
 */
#ifndef FARKAS_MUTANTS_H
#define FARKAS_MUTANTS_H

#include "base.h"
#include "json.h"
#include "scenario.h"

/* A scenario is the first to kill these mutants. */
struct kills {
  int count;
  int *mutants;
};

/* No mutant runs after this time. */
void limit_mutants(long millis);

/* Tries survivors less often if the work is behind its time, and else more often. */
void pace_mutants(int is_late);

/* Runs the living mutants that the last run reaches. Returns whether the scenario kills one. */
int challenge(struct scenario *scenario, struct kills *kills);

/* Lets exactly the mutants live that a command names. */
void revive_mutants(const struct json *command);

/* Prints up to so many new rows that kill survivors. Returns the number of restarts of workers. */
int search_killers(long millis, int most);

#endif
