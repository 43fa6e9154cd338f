/*
 * What the library prints. A test checks it for a program, and for a call that does nothing else
 * and uses one stream.
 */
#ifndef FARKAS_PRINTED_H
#define FARKAS_PRINTED_H

#include "base.h"
#include "scenario.h"

enum { STDOUT, STDERR, COUT, CERR, CLOG, STREAM_COUNT };

/* Gives the standard streams buffers, so that few runs pay for a system call. */
void prepare_streams(void);

/* Takes what the library has written to a stream. */
void take_printed(int stream, const char *text, size_t size);

/* In C, direct tests check printed text. */
int only_prints(const struct step *step);

void forget_printed(void);

/* A long text is cut after a line. So is one with a path, which depends on the build. */
void observe_printed(const struct step *step);

/* Lets the current program read a given file. */
void give_standard_input(const char *path);

/* A suite finds the output of a program in two files. */
void observe_program_output(int id);

#endif
