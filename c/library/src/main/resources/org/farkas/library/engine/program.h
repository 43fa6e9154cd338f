/*
 * Runs main() as a program does: with words, standard input and captured output, up to its exit.
 * A suite starts a process for it, so the call stands alone in its scenario.
 */
#ifndef FARKAS_PROGRAM_H
#define FARKAS_PROGRAM_H

#include "scenario.h"

/* Tells whether a step may run after those before it. */
int fits_program(const struct scenario *scenario, int at);

/* Takes the arguments of the current call. Returns the exit code. */
int run_program(const struct step *step);

int is_in_program(void);

/* Tells whether the current run has run a program. */
int has_run_program(void);

/* Handles the end of the process. Outside a program, it discards the run. */
_Noreturn void end_program(int status);

void reset_program(void);

/*
 * A program may need much work before it reads its input. This raises the limit of its run if it
 * has reached new goals since the last time, and returns whether it has done so.
 */
int extend_program(void);

#endif
