/* Learns from runs how the library must be called. */
#ifndef FARKAS_LEARNING_H
#define FARKAS_LEARNING_H

#include "base.h"
#include "scenario.h"

/* Learns constructors, valid calls and samples from the entry of the last run. */
void learn_from_success(const struct entry *entry);

/* Counts how the arguments of a step were given, and whether it has ended in a fault. */
void count_modes(const struct step *step, int faults);

/*
 * Each assertion that a run passes brings a valid object nearer, so such runs are changed further.
 */
void learn_from_fault(struct scenario *scenario);

#endif
