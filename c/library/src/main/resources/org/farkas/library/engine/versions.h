/*
 * Compares two versions of a library. The second copy holds the new one, whose slots follow those
 * of the old. Both guide the search, and every scenario runs on both.
 */
#ifndef FARKAS_VERSIONS_H
#define FARKAS_VERSIONS_H

#include "base.h"
#include "scenario.h"

/* Runs a scenario on both versions, and prints it as a test if they differ. */
void compare_versions(const struct scenario *given);

/* The seeds are the committed tests, so they come first. */
void search_differences(void);

#endif
