/*
 * Chooses the tests from the corpus, shrinks them and adds their observers. The code is in
 * shrink.h, tests.h, examples.h and effects.h.
 */
#ifndef FARKAS_SELECTION_H
#define FARKAS_SELECTION_H

#include "base.h"
#include "objects.h"
#include "scenario.h"

/* This many tests have been chosen. */
extern int test_count;

/*
 * Chooses and prints the tests after a search that has ended at the given time. Returns the number
 * of restarts of workers.
 */
int select_tests(long searched);

/* Returns the scenario of a chosen test, or NULL if it was not printed. */
struct entry *polished_test(int index);

/* Returns the first position in the suite that no chosen test can have. */
long first_free_order(void);

/* Prints each seed as a test. */
void replay(void);

/* Sets the condition that the next functions keep, and the work that they may spend. */
void start_shrinking(int (*holds)(struct scenario *), long work);
void shrink_all(struct scenario *scenario);
void shrink_steps(struct scenario *scenario);
void shrink_numbers(struct scenario *scenario, int at);
void shrink_data(struct scenario *scenario, int at, int k, int fraction);

/* Tells whether an observer could show the state of an object. */
int is_subject(const struct object *object);

/* Makes a call of an operation that observes an object. Returns 0 if it cannot. */
int make_observer(const struct scenario *scenario, struct operation *operation,
                  const struct object *object, struct step *step);

/* Tells whether a scenario takes the same path at many addresses. */
int ignores_addresses(struct scenario *scenario);

/* Tells whether tests of the interface cannot show what a function does. */
int is_unseen(const struct operation *operation);

#endif
