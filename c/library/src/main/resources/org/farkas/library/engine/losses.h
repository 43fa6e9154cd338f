/* Counts the discarded runs by their causes, and the slots that only such runs reach. */
#ifndef FARKAS_LOSSES_H
#define FARKAS_LOSSES_H

#include "faults.h"
#include "passing.h"
#include "scenario.h"

enum { MAX_LOSSES = 251, NO_LOSS = 0 };

struct loss {
  uint64_t key; /* It is 0 while this place of the table is free. */
  enum cause cause;
  enum fault fault;
  struct passed_fault passed; /* This is set if the fault is PASSED. */
  void *code;
  int operation;
  char detail[DETAIL_BYTES];
  long runs;
  /* The cheapest run that has reached a slot which no entry has. */
  int cost;
  struct entry *example;
};

/* Both point to shared memory. A loss has its index plus one as its number. */
struct losses {
  struct loss *all;
  byte *by_slot;
};

extern struct losses losses;

void prepare_losses(void);

/*
 * Counts the last run, which has ended in a fault. If the search should go on from it, returns how
 * many slots are new for its cause.
 */
int note_failed_run(struct scenario *scenario);

/* Counts a scenario that runs but cannot be kept. It would have given the corpus its needed goals.
 */
void note_refused_entry(struct scenario *scenario, enum cause cause);

#endif
