/* Builds structures and arrays from the arguments of a step, and assigns members. */
#ifndef FARKAS_COMPOSITE_H
#define FARKAS_COMPOSITE_H

#include "objects.h"
#include "scenario.h"
#include "thunks.h"

/* Repairs the arguments of such a step. Of each union, only one alternative keeps its values. */
void settle_composite(struct step *step);

/* Takes the arguments of the current call. Returns the new object, if the step makes one. */
void *make_composite(const struct step *step);

/* Gives the object of an array its size, and the count that a call gets with it. */
void measure_array(const struct step *step, struct object *array);

/* Learns whether the library has written to the strings in the arrays of the run. */
void check_listed_texts(void);

void reset_composites(void);

#endif
