/* Finds leaks as LeakSanitizer does. */
#ifndef FARKAS_LEAKS_H
#define FARKAS_LEAKS_H

#include "base.h"

/* Counts the blocks that are neither freed nor reachable from the library's variables. */
int leaked_blocks(void);

#endif
