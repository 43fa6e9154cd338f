/*
 * What the library prints. A test checks it only if a call does nothing else, and uses one stream.
 */
#ifndef FARKAS_PRINTED_H
#define FARKAS_PRINTED_H

#include "base.h"
#include "scenario.h"

enum { STDOUT, STDERR, COUT, CERR, CLOG };

void redirect_output(void);

/* In C, direct tests check printed text. */
int only_prints(const struct step *step);

void forget_printed(void);

/* A long text is cut after a line. So is one with a path, which depends on the build. */
void observe_printed(const struct step *step);

#endif
