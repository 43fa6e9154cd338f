/* Finds leaks as LeakSanitizer does. */
#ifndef FARKAS_LEAKS_H
#define FARKAS_LEAKS_H

#include "base.h"

/* Counts the blocks that are neither freed nor reachable from the library's variables. */
int leaked_blocks(void);

/* Tells whether a suite would count blocks that are not freed at the end of the last run. */
int keeps_blocks(void);

#endif
