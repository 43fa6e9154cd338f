/* The corpus holds the cheapest scenario for each feature. */
#ifndef FARKAS_CORPUS_H
#define FARKAS_CORPUS_H

#include "base.h"
#include "feedback.h"
#include "scenario.h"

enum {
  BUCKETS = 6, /* The count of a goal has one of this many magnitudes. */
  FAILURE_COST = 2000, /* An injected failure costs more than nearly any plain scenario. */
};

/* All but the last three fields point to shared memory. */
struct corpus {
  struct entry **cheapest; /* Each goal has its cheapest entry. */
  struct entry **holders; /* So has each feature. */
  /* It tells for each feature how often its scenarios leaked or were unstable. */
  unsigned *refusals;
  /* It tells for each hash of a place whether an assertion has failed there. */
  byte *before_assertions;
  int *needed; /* The scenario that is being shrunk must keep these features. */
  int needed_count;
  int stored_count; /* This worker has stored so many entries. */
};

extern struct corpus corpus;

void prepare_corpus(void);

/* Tells whether a goal needs a test. */
int is_wanted(int goal);

/* Returns what the scenario of the last run costs a reader. */
int cost_of(const struct scenario *scenario);

/* Keeps a scenario with a fault for further changes, until another entry has the goal. */
void add_faulty_entry(struct scenario *scenario, int goal, int cost);

/* Of a few entries, returns the one that has had the least work for what it holds. */
struct entry *pick_entry(void);

/*
 * Runs a scenario, and keeps it if it shows something new or is much cheaper. Returns the number of
 * new goals.
 */
int consider(struct scenario *scenario);

#endif
