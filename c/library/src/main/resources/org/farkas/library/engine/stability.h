/* Tells whether the results of a scenario repeat in other layouts of memory, or with other code. */
#ifndef FARKAS_STABILITY_H
#define FARKAS_STABILITY_H

#include "base.h"
#include "observations.h"
#include "scenario.h"

/* These are the observations of an earlier run, which a changed library must not repeat. */
extern struct observations expected;

/* Tells whether another run has made the same observation. */
int is_repeated(const struct observation *one, const struct observations *others);

/* Runs a scenario with its views. It mutes those that fault. */
int execute_observed(struct scenario *scenario, enum variation variation);

/*
 * Tells whether coverage and results depend neither on addresses nor on uninitialised memory. It
 * mutes the views and outputs that do. Afterwards, the last run is the FIRST variation.
 */
int is_stable(struct scenario *scenario);

/* Tells whether a scenario takes the same path and shows the same at many addresses. */
int ignores_addresses(struct scenario *scenario);

void expect_last_run(void);

/* Returns the first expected observation that the last run lacks, or NULL. */
const struct observation *missed_observation(void);

#endif
