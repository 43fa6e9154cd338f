/* Tells whether the results of a scenario repeat in other layouts of memory. */
#ifndef FARKAS_STABILITY_H
#define FARKAS_STABILITY_H

#include "base.h"
#include "observations.h"
#include "scenario.h"

/* Tells whether another run has made the same observation. */
int is_repeated(const struct observation *one, const struct observations *others);

/* Tells whether a pointer is valid in another run too. */
int is_seen(const struct observation *one, const struct observations *others);

/*
 * Tells whether coverage and results depend neither on addresses nor on uninitialised memory.
 * Afterwards, the last run is the FIRST variation, and has only the observations that all of them
 * share.
 */
int is_stable(struct scenario *scenario);

#endif
