/* Chooses and changes the elements of arrays, and the words of command lines. */
#ifndef FARKAS_LISTS_H
#define FARKAS_LISTS_H

#include "scenario.h"

/* Chooses an argument of a step that lists elements. Returns the new position of the step. */
int new_element(struct scenario *scenario, int at, struct step *step, int k, int depth);

/*
 * Inserts the steps that make an array for a parameter, if that is worth a try. Returns the new
 * position of its user, which is the old one if it gets no array.
 */
int add_array(struct scenario *scenario, int at, struct step *user, int k, int depth);

/* Adds, removes or moves an element of a step. */
void change_list(struct scenario *scenario, int at);

#endif
