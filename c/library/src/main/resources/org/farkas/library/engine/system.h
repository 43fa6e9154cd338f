/*
 * Watches the system calls of a run. The sandbox traps each one and passes it here. A call is made
 * for real if a suite would get the same answer on any machine. Any other call discards the run.
 */
#ifndef FARKAS_SYSTEM_H
#define FARKAS_SYSTEM_H

#include <sys/syscall.h>

/* The sandbox defines these in folder.h. */
long farkas_make_call(long number, const long *arguments);
int farkas_call_in_folder(long number, const long *arguments, long *result, const char **outside);
int farkas_has_folder(void);

/* Makes a call of the engine itself, without a trap. */
#define SYSTEM_CALL(name, ...) farkas_make_call(SYS_##name, (const long[6]){__VA_ARGS__})

/* Undoes the mappings and the other effects that the last run has had on the process. */
void reset_system(void);

#endif
