/*
 * What the instrumented library tells the search. A goal is a slot, or a note such as "this output
 * is not empty". A feature is a goal with the magnitude of its count. Details are goals that only
 * steer the search: loops, comparisons of equal numbers, and in C++ small numbers below a constant.
 */
#ifndef FARKAS_FEEDBACK_H
#define FARKAS_FEEDBACK_H

#include "base.h"
#include "faults.h"
#include "random.h"
#include "scenario.h"

#include <setjmp.h>

enum {
  NOTES = 1 << 15, /* Notes and details each share this many goals by their hashes. */
  MAX_WORK = 500000, /* A run with more work counts as endless. One slot is one unit of work. */
};

/* This describes the current or the last run. Each run starts with zeros. */
struct run {
  int active;
  int step; /* This is the index of the current step. */
  int touched_count;
  int oddities; /* It counts the arguments that are probably a misuse. */
  int failures; /* It counts the calls that have reported an error. */
  int reuses; /* It counts the live objects and set variables that calls have filled again. */
  long work;
  long granted_work; /* Its limit of work is higher by this much. */
  uint64_t path; /* This is a hash of its slots in order. */
  const struct scenario *scenario;
  struct thread *thread; /* It is NULL while the test's own thread runs. */
  enum fault fault;
  const void *address;
  void *frames[MAX_FRAMES];
  void *failed_allocation;
};

/* This counts how often one call has reached a slot. */
struct slot_visits {
  unsigned call;
  unsigned count;
};

struct feedback {
  unsigned *counts; /* It tells for each goal how often the run has reached it. */
  int *touched; /* It lists the goals that the run has reached. */
  struct slot_visits *in_call;
  int notes_wanted;
  int current_operation;
  int current_id;
  unsigned started_calls;
  long started_runs;
  long work_limit;
  jmp_buf run_start; /* A fault jumps back to this place. */
};

extern struct run run;
extern struct feedback feedback;

void prepare_feedback(void);

/* Makes signals and hangs end the run instead of the worker. */
void catch_faults(void);

/* Reaches the goal of a fact about the current operation. */
void farkas_note(long subject);

static inline void hit(unsigned goal) {
  if (feedback.counts[goal]++ == 0) {
    feedback.touched[run.touched_count++] = goal;
  }
}

static inline int is_detail(int goal) {
  return goal >= library.slot_count + NOTES;
}

static inline void note_detail(uint64_t subject) {
  unsigned goal = library.slot_count + NOTES + (subject * GOLDEN_RATIO >> 40) % NOTES;
  if (feedback.notes_wanted && !feedback.counts[goal]) {
    hit(goal);
  }
}

static inline int goal_of_note(long subject, int operation) {
  return library.slot_count + mix(subject * 4099 + operation) % (NOTES / 2);
}

/* The notes of views have the second half of the numbers. */
static inline int goal_of_view(long subject, int owner) {
  return goal_of_note(subject, owner) + NOTES / 2;
}

#endif
