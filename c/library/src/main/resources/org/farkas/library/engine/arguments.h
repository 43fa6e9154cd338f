/*
 * Makes the arguments of a call, and repairs them on the way. An argument whose object is gone gets
 * another, and lengths are set to those of their buffers.
 */
#ifndef FARKAS_ARGUMENTS_H
#define FARKAS_ARGUMENTS_H

#include "base.h"
#include "objects.h"
#include "thunks.h"

/* These are the arguments of the current step. */
struct call {
  word values[MAX_PARAMETERS];
  struct object *passed[MAX_PARAMETERS];
};

extern struct call call;

/* A structure of the test suits any alignment that its type may ask for. */
enum { STRUCTURE_ALIGNMENT = 64 };

/* Finds the objects that a step takes. Returns 0 if one is missing. */
int find_objects(struct step *step);

/* Fills the values of the call. */
void make_arguments(struct step *step);

#endif
