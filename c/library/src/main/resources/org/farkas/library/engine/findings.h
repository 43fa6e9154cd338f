/* Keeps the scenarios whose faults are probably mistakes of the library. */
#ifndef FARKAS_FINDINGS_H
#define FARKAS_FINDINGS_H

#include "base.h"
#include "scenario.h"

/* Returns the first address of the last fault in the library. */
void *fault_frame(void);

/* Returns the same, but all faults after one unchecked allocation have one place. */
void *fault_place(void);

/* Tells whether a null pointer can cause the fault of the last run. */
int is_about_null(void);

/* Tells whether the fault of the last run needs no misuse that the search can see. */
int is_ordinary_fault(const struct scenario *scenario);

/* Keeps the scenario of the last run if it is the cheapest for the place of its fault. */
void keep_fault(struct scenario *scenario);

#endif
