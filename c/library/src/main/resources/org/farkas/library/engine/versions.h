/* Compares two versions of a library. The second copy of the library is the new one. */
#ifndef FARKAS_VERSIONS_H
#define FARKAS_VERSIONS_H

#include "base.h"
#include "scenario.h"

/*
 * Tells whether the versions differ on a stable scenario: with `by_fault` by a fault of the new
 * one, and otherwise by a value.
 */
int differs_for_certain(struct scenario *scenario, int by_fault);

/* Prints a trimmed form of a scenario if the versions differ on it, a few for each function. */
void compare_versions(const struct scenario *given);

/* Runs the committed scenarios first, and then the search. */
void search_differences(void);

#endif
