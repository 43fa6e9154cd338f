/* Runs a scenario. A step whose objects are missing is removed. */
#ifndef FARKAS_RUN_H
#define FARKAS_RUN_H

#include "base.h"
#include "observations.h"
#include "scenario.h"
#include "thunks.h"

/* This is what a step has done. */
struct effect {
  int allocations;
  int callbacks;
  int failed;
  int changes_state;
  int has_result; /* The result is not zero, NULL or empty. */
};

/* Each step of the last run has its effect here. */
extern struct effect effects[MAX_STEPS];

/* A repeated call that has thrown. No row can show that, so its run has failed. */
struct late_throw {
  int id; /* This is the id of the step. */
  int rounds; /* So many calls have returned before. */
};

extern struct late_throw late_throw;

/* The stubs of the system set this, so that a row says whether it needs them. */
extern int farkas_used_stub;

/* Saves the state that each run starts from. */
void save_initial_state(void);

/* Runs a scenario from the initial state. Returns whether it has ended without a fault. */
int execute(struct scenario *scenario, enum variation variation);

#endif
