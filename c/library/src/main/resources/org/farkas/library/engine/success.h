/* Tells whether a call succeeds, and whether the checks of its scenario show what it does. */
#ifndef FARKAS_SUCCESS_H
#define FARKAS_SUCCESS_H

#include "base.h"
#include "observations.h"
#include "scenario.h"

/* These are the observations of an earlier run, which a changed library must not repeat. */
extern struct observations expected;

int is_shown_again(const struct observation *one);

int shows_expected(void);

void expect_last_run(void);

/*
 * Returns the goal that a call fills an output. RESULT stands for a zero result, and RESULT + 1 for
 * another.
 */
int goal_of_output(const struct operation *operation, int part);

/* Tells whether it is called for more than its result. */
int acts(const struct operation *operation);

/* Tells whether a step of the last run is an ordinary call that succeeds. */
int succeeds(const struct scenario *scenario, int at);

/*
 * Tells whether a suite notices how the last run has ended. Without sanitizers, it may not notice
 * an invalid access.
 */
int fails_expected(int passes, int checks_leaks);

/*
 * Tells whether a step of the last run succeeds, and its checks show that. This may make another
 * run.
 */
int shows_success(const struct scenario *scenario, int at);

/*
 * Tells whether a check of the last run fails if a step is a plain return: of nothing, zero or its
 * own object. This may make another run.
 */
int needs_call(const struct scenario *scenario, int at);

/* Tells whether a step of the last run is a getter or constructor without decisions. */
int is_plain(const struct scenario *scenario, int at);

#endif
