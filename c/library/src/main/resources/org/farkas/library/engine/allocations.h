/* The allocation functions of a C library. They fail as those of a suite do. */
#ifndef FARKAS_ALLOCATIONS_H
#define FARKAS_ALLOCATIONS_H

#include "base.h"

struct allocations {
  long count; /* The run has made this many. */
  long failing; /* The one with this number fails. */
};

extern struct allocations allocations;

#endif
