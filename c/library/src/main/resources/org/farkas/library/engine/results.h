/* Updates the pool of objects after a call, and observes its result. */
#ifndef FARKAS_RESULTS_H
#define FARKAS_RESULTS_H

#include "base.h"
#include "objects.h"
#include "scenario.h"
#include "thunks.h"

/* Notes what a call has done to the objects that it took. */
void update_objects(struct step *step, word result, int failed, int freed);

/* Adds a new object that a call has returned to the pool. */
void take_result(struct step *step, word result);

/* Bytes that the library hands out mostly come with their number. */
void measure_outputs(const struct step *step, struct object *first);

/*
 * Tells whether a result is zero, NULL or empty, or a structure whose public numbers are all zero.
 */
int is_default(const struct parameter *returned, word result);

#endif
