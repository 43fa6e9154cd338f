/*
 * Ends a scenario with the calls that release its objects. They are found by trial: a destructor
 * frees the object's own block, or a block that a structure of the test holds. An object that no
 * call can release is borrowed, or another object has consumed it.
 */
#ifndef FARKAS_RELEASE_H
#define FARKAS_RELEASE_H

#include "base.h"
#include "scenario.h"

/* Returns whether the scenario now runs without a fault or a leak. */
int add_releases(struct scenario *scenario);

#endif
