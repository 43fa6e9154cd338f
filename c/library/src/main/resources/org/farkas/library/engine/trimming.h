/*
 * Cuts from a scenario what a condition does not need, so that the search changes short ones. Java
 * shrinks the scenarios that people read.
 */
#ifndef FARKAS_TRIMMING_H
#define FARKAS_TRIMMING_H

#include "base.h"
#include "scenario.h"

/* Removes steps, repetitions and parts of long data, for at most so much work. */
void trim(struct scenario *scenario, int (*holds)(struct scenario *), long work);

#endif
