/*
 * The threads of a C++ library run in time slices of one real thread. In one variation they run as
 * early as they can, and in the others only when the test waits. So a scenario whose results depend
 * on timing is unstable.
 */
#ifndef FARKAS_THREADS_H
#define FARKAS_THREADS_H

#include "base.h"

/* Forgets the threads of the last run. */
void reset_threads(void);

#endif
