/*
 * The memory that all workers share. Workers take no locks, because one may die at any time. A lost
 * update costs only a little work.
 */
#ifndef FARKAS_SHARED_H
#define FARKAS_SHARED_H

#include "base.h"

enum { MAX_ENTRIES = 1 << 17, MAX_FAULTS = 64, MAX_OUTPUTS = 256 };

/* The time of the search has this many equal parts. */
enum { MOMENTS = 96 };

/* The arena lies far from the heap, and has no shadow memory. Only its used pages cost memory. */
#define ARENA ((byte *)0x510000000000)
#define ARENA_BYTES (768l << 20)

/* Returns the value of a shared counter, and increments it. */
#define NEXT(counter) __sync_fetch_and_add(&(counter), 1)

struct shared {
  long used; /* This many bytes of the arena are taken. */
  long work; /* All workers together have done this much work. */
  /* These count the goals now, and at the last progress. */
  long reached;
  long reached_at_gain;
  /* These are the times of the last progress, and of an early end. */
  long last_gain;
  long end;
  int is_unfinished; /* The search has ended for its time, and has not stalled. */
  /* Each moment so far has had this many wanted slots without an entry. */
  int moment_count;
  int open_slots[MOMENTS];

  /* These counters are mostly for the statistics. */
  long runs;
  long failed_runs;
  long leaking;
  long unstable;
  long comparisons;
  long output_bytes; /* Java has not yet taken so many. */
  int killer_count;
  int started_runs; /* The current command has started so many of its scenarios. */

  /* A worker takes its next task from these counters. */
  int next_seed;
  int next_earlier_seed;
  int next_run;

  int entry_count;
  struct entry *entries[MAX_ENTRIES];

  /* Texts that the library has produced are samples for other calls. */
  int output_count;
  const text *outputs[MAX_OUTPUTS];

  /* Each place of a fault keeps its cheapest scenario. */
  struct {
    void *place;
    int cost;
    struct entry *entry;
  } faults[MAX_FAULTS];
};

static struct shared *const shared = (void *)ARENA;

/* Allocates zeros in the arena, and never frees them. A full arena ends the worker. */
void *share(size_t size);

/* Maps the arena. */
void prepare_shared(void);

#endif
