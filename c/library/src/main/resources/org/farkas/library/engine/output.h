/* Prints the messages of EngineProtocol.java, each as one line. */
#ifndef FARKAS_OUTPUT_H
#define FARKAS_OUTPUT_H

#include "base.h"
#include "scenario.h"

/* A part says what of a step is meant. EngineProtocol.Part explains them. */
#define PARTS(X) X(ARGUMENT) X(RETURNED) X(NO_PART)

enum part { PARTS(AS_CONSTANT) };

/* Prints a scenario with the observations of the last run as its checks. */
void print_test(const struct scenario *scenario, int key, long order, int is_example);

/* Prints a scenario whose last call ends in a fault. */
void print_fault(const struct scenario *scenario);

/* Takes back a printed test. */
void print_dropped(long order);

/* Prints the losses, and what the search has learnt. The statistics are a text for the log. */
void print_summary(const char *statistics);

#endif
