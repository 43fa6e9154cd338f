/*
 * The meter is linked to the text of a library suite and the instrumented library. It prints the
 * number of the test with each slot that the test reaches first. LibraryTrial.java reads the lines.
 */
#ifndef FARKAS_METER_H
#define FARKAS_METER_H

#include "base.h"

/* Tells whether this thread is running a test. */
int is_in_test(void);

/* The suite calls this when a test returns. */
void __farkas_flush(void *scope);

#endif
