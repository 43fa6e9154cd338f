/*
 * The descriptors of a run. They get high numbers that vary with the layout. So no test checks a
 * number, and the search notices when the library uses one that it has not opened.
 */
#ifndef FARKAS_DESCRIPTORS_H
#define FARKAS_DESCRIPTORS_H

#include "base.h"

/* The numbers from here up to those of a run belong to the engine. */
enum { FIRST_OWN_DESCRIPTOR = 300 };

/* Moves the messages of the engine out of the library's way. */
void prepare_descriptors(void);

/* Gives a new descriptor its number in the run. */
long adopt_descriptor(long descriptor);

/* Returns a number for a given file, which is opened only when the library uses it. */
int promise_descriptor(int file);

int is_open_descriptor(long number);
void forget_descriptor(int number);

/* Returns what a number of the library stands for. Ends the run if the library may not use it. */
long real_descriptor(int number);

/*
 * Replaces the first argument of a call by the real descriptor. Returns 1 and gives the result if
 * the call need not be made.
 */
int use_descriptor(long number, int is_status, long *arguments, long *result);

/* Takes what a write call sends to the standard output or error. Returns 0 for any other. */
int capture_output(long number, const long *arguments, long *result);

/* Lets a program's standard stream stand for a descriptor, as dup2() does. */
long redirect_stream(int descriptor, int stream);

void reset_descriptors(void);

/* Java writes its commands to this descriptor. The library has an empty standard input. */
extern int input_descriptor;

/* The engine says here that an answer is complete. */
extern int signal_descriptor;

#endif
