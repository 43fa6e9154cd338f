/* Switches the mutants of the library on, and notes which ones a run reaches. */
#ifndef FARKAS_SWITCHES_H
#define FARKAS_SWITCHES_H

#include "base.h"

enum { NO_MUTANT = -1, MAX_BEFORE_COMPARISON = 8 };

/* These say how near to equal the operands of the comparison after a mutant are. */
enum { REACHED, EQUAL, ONE_MORE, ONE_LESS, FAR_MORE, FAR_LESS, NEARNESS_KINDS };

struct mutant {
  int is_killed;
  int turns; /* It counts how often the search has varied its witness. */
  int is_near; /* Its witness is near to its limit. */
  int is_running; /* It stays set if the mutant has ended a worker. */
  unsigned tries[NEARNESS_KINDS];
  struct entry *witness; /* This scenario reaches it. */
};

struct switches {
  int mutant_count;
  struct mutant *mutants; /* They lie in shared memory. */
  int active;
  int *killed; /* It has room for the mutants that one scenario kills. */

  /* The last run without a mutant has reached these living mutants. */
  int reached_count;
  int *reached;
  byte *nearness; /* Each mutant has a bit for each kind of nearness. */

  /* No comparison has followed these mutants yet. */
  unsigned before_count;
  unsigned before_comparison[MAX_BEFORE_COMPARISON];
};

extern struct switches switches;

/* While this is set, the thunks call the second copy of the library. */
extern int farkas_mutating;

void prepare_switches(void);

/* Gives the difference of two operands to the mutants that came just before their comparison. */
static inline void note_nearness(long difference) {
  int kind = difference == 0    ? EQUAL
             : difference == 1  ? ONE_MORE
             : difference == -1 ? ONE_LESS
             : difference > 0   ? FAR_MORE
                                : FAR_LESS;
  for (unsigned i = 0; i < MIN(switches.before_count, MAX_BEFORE_COMPARISON); i++) {
    switches.nearness[switches.before_comparison[i]] |= 1 << kind;
  }
  switches.before_count = 0;
}

#endif
