/* Runs a scenario. A step whose objects are missing is removed. */
#ifndef FARKAS_RUN_H
#define FARKAS_RUN_H

#include "base.h"
#include "observations.h"
#include "scenario.h"
#include "thunks.h"

enum { NO_STEP = -1 };

/* This is what a step has done. */
struct effect {
  int allocations;
  int callbacks;
  int failed;
  int frees;
  int changes_state;
  long work;
  int has_result; /* The result is not zero, NULL or empty. */
  word result;
};

/* Each step of the last run has its effect here. */
extern struct effect effects[MAX_STEPS];

/* The step with this index only repeats its result of the last run. It is mostly NO_STEP. */
extern int idle_step;

/* Saves the state that each run starts from. */
void save_initial_state(void);

/* Runs a scenario from the initial state. Returns whether it has ended without a fault. */
int execute(struct scenario *scenario, enum variation variation);

#endif
