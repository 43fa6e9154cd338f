/* Prints the messages of EngineProtocol.java, each as one line. */
#ifndef FARKAS_OUTPUT_H
#define FARKAS_OUTPUT_H

#include "base.h"
#include "mutants.h"
#include "scenario.h"

/* Prints what the last run has reached, and the size of its text. */
void print_probe(const struct scenario *scenario, int index);

/* Prints that too, with the steps and the observations. */
void print_row(const struct scenario *scenario, int index, const struct kills *kills);

/* Prints the cheapest scenario of each goal and each fault, the losses, and what has been learnt.
 */
void print_corpus(void);

/* Prints which mutants are dead, and which others a scenario reaches. */
void print_mutants(void);

int is_output_full(void);

/* Waits until Java has taken the messages so far. No worker may run meanwhile. */
void drain_output(void);

/* Ends the answer to a command. The statistics are a text for the log. */
void print_end(const char *statistics);

#endif
