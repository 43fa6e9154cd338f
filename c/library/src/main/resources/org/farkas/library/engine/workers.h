/* The worker processes, and the time that they have. */
#ifndef FARKAS_WORKERS_H
#define FARKAS_WORKERS_H

#include "base.h"

enum {
  WORK_PER_MILLI = 40000, /* This much counted work stands for a millisecond. */
  WORK_PER_PICK = 120000, /* A chosen entry is changed for this much work. */
};

struct worker {
  long unshared_work; /* The worker has done this since it last looked at the clock. */
  /* It is replaced if it does not look for so long. This is 0 outside workers. */
  int stuck_seconds;
};

extern struct worker worker;

/* Runs a function in each worker, and replaces those that die. Returns the number of restarts. */
int on_all_workers(void (*work)(void));

void start_clock(void);

/*
 * Returns the time since the clock was started. It also shares the work done, and shows that the
 * worker is not stuck.
 */
long now_millis(void);

/* Returns the time of a phase, which is less than it asks for if the trial of the tests needs it.
 */
long shortened(long millis, long tests);

#endif
