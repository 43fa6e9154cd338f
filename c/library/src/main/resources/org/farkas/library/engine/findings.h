/* Keeps the scenarios whose faults are probably mistakes of the library. */
#ifndef FARKAS_FINDINGS_H
#define FARKAS_FINDINGS_H

#include "base.h"
#include "scenario.h"

/*
 * Returns the first address in the library. All faults after one unchecked allocation count as one.
 */
void *fault_place(void);

/* Tells whether the fault of the last run needs no misuse that the search can see. */
int is_ordinary_fault(const struct scenario *scenario);

/* Keeps the scenario of the last run if it is the cheapest for the place of its fault. */
void keep_fault(struct scenario *scenario);

#endif
