/*
 * Guards the variable arguments of a test's call. The library tells the engine about each list that
 * it starts. The list of the called function is replaced by one that has a red zone after its end.
 * A run is discarded if the library reads an argument as another type than the test has passed.
 */
#ifndef FARKAS_VARIADIC_H
#define FARKAS_VARIADIC_H

#include "scenario.h"

/* Takes the frame of the function that is about to call the thunk of a step. */
void expect_argument_list(const struct step *step, void *frame);

#endif
