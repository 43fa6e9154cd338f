/*
 * Judges the faults that a run has passed. One that is not tolerated makes the run count as a
 * fault. The search still explores what lies after it, but no test does.
 */
#ifndef FARKAS_TOLERANCE_H
#define FARKAS_TOLERANCE_H

#include "passing.h"
#include "scenario.h"

/* FaultSite.java explains these. The engine compares only the last part of a path. */
struct site {
  enum passable kind;
  const char *file;
  unsigned line;
};

struct tolerance {
  int count;
  struct site *sites;
  void *examined; /* The fault in this code is not tolerated while it becomes a finding. */
  const struct passed_fault *blocker; /* This has made the last run a fault. */
};

extern struct tolerance tolerance;

/* Gives the run that has just ended the first fault that it may not pass, if there is one. */
void judge_passed_faults(void);

/* Keeps a finding for each fault that the last run has passed. This makes further runs. */
void report_tolerated_faults(const struct scenario *scenario);

#endif
