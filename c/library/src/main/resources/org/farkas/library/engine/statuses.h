/*
 * Learns which results of a function mean that it has not filled its output. Of the results zero
 * and not zero, that is the one with the shortest call, because wrong arguments are refused early.
 */
#ifndef FARKAS_STATUSES_H
#define FARKAS_STATUSES_H

#include "base.h"
#include "objects.h"
#include "scenario.h"
#include "thunks.h"

/* Ends the learning, so that the text of a row no longer changes. */
void settle_statuses(void);

/* Tells whether the last call has set a new variable for its error. */
int reports_error(const struct step *step);

/* Tells whether the last call had no such variable, although further calls follow it. */
int hides_error(const struct step *step);

/* Learns from the last call. Returns the object that it has refused to fill, or NULL. */
struct object *refused_output(const struct step *step, word result, long work);

#endif
