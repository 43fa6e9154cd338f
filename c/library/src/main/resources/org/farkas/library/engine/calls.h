/* Adds calls to a scenario, with their arguments and the calls that make their objects. */
#ifndef FARKAS_CALLS_H
#define FARKAS_CALLS_H

#include "base.h"
#include "scenario.h"

enum {
  MAX_BODY = 32, /* The other steps of a scenario are left for releases and observers. */
  MAX_DEPTH = 3, /* A chain of calls that make objects for each other has this length at most. */
};

/* Finds a random object that an earlier step makes; later ones are more likely. */
int choose_object(const struct scenario *scenario, int at, struct step *step, int k);

/* Takes the value of a similar argument, such as a key that another call has used. */
int repeat_value(const struct scenario *scenario, struct step *step, int at);

/* Chooses an argument for a step that will stand at a position. Returns its new position. */
int new_argument(struct scenario *scenario, int at, struct step *step, int k, int depth);

/* Does the same, but the argument is not NULL. */
int new_value(struct scenario *scenario, int at, struct step *step, int k, int depth);

/* Makes an argument a file with some contents. */
void new_file(struct step *step, int k);

/* Inserts a call that makes an object for a parameter. Returns the new position of its user. */
int add_producer(struct scenario *scenario, int at, struct step *user, int k, int depth);

/* Inserts a call after the calls that it needs. Returns the position after it. */
int add_call(struct scenario *scenario, int at, int operation, const struct step *model, int depth);

/* Tells whether an operation can take an object that a step before a position makes. */
int uses_object_of(const struct scenario *scenario, int at, int operation);

/* Prefers the call that follows in an example, and then one that can use an object. */
int add_any_call(struct scenario *scenario, int at);

/* Turns a seed into a scenario, and adds what it lacks. */
void make_seed(struct scenario *scenario, int seed);

#endif
