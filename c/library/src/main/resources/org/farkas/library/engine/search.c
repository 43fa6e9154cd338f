#include "search.h"

#include "calls.h"
#include "corpus.h"
#include "feedback.h"
#include "input.h"
#include "model.h"
#include "mutator.h"
#include "random.h"
#include "run.h"
#include "samples.h"
#include "scenario.h"
#include "shared.h"
#include "switches.h"
#include "workers.h"

enum {
  GOALS_PER_TEST = 4, /* This estimates the number of tests while the search runs. */
  WORK_PER_SKIP = 20,
  MIN_RUNS_PER_PICK = 8,
  SEEDS_PER_OPERATION = 6,
  MOST_WORTH = 8, /* A slot is worth up to this many that only a direct test reaches. */
  MILLIS_PER_WORTH = 12000, /* It is worth one for each such time that the direct searches keep. */
  STALL_GOALS = 200, /* Progress means one more goal for each this many. */
};

/* Old yields fade by this factor with each pick. */
#define YIELD_DECAY 0.998

/* A mutation without a history counts as having these gains for this work. */
#define PRIOR_GAINS 0.2
#define PRIOR_WORK 1e6

/* Each mutation has this share in percent before its yield counts. */
static const int shares[MUTATIONS] = {
    [CHANGE] = 28,   [COMPARE] = 16, [INSERT] = 10, [APPEND] = 12, [DELETE] = 2, [REPLACE] = 5,
    [DUPLICATE] = 5, [MOVE] = 1,     [REPEAT] = 3,  [CROSS] = 6,   [SPLIT] = 2,  [FAIL] = 10,
};

static struct {
  double work;
  double gains;
} yields[MUTATIONS];

/* Mutations that have lately found goals for little work are chosen more often. */
static enum mutation choose_mutation(void) {
  double weights[MUTATIONS];
  double sum = 0;
  int adapts = !one_in(3);
  for (int i = 0; i < MUTATIONS; i++) {
    weights[i] =
        shares[i] * (adapts ? (yields[i].gains + PRIOR_GAINS) / (yields[i].work + PRIOR_WORK) : 1);
    sum += weights[i];
  }
  sum *= below(1 << 20) / (double)(1 << 20);
  for (int i = 0; i < MUTATIONS - 1; i++) {
    sum -= weights[i];
    if (sum <= 0) {
      return i;
    }
  }
  return MUTATIONS - 1;
}

/* If a repeated call throws at last, as when a buffer is full, that call gets its own step. */
static int consider_with_late_throw(struct scenario *scenario) {
  late_throw.rounds = 0;
  int gained = consider(scenario);
  for (int at = 0; late_throw.rounds > 0 && at < scenario->count && scenario->count < MAX_BODY;
       at++) {
    if (scenario->steps[at].id == late_throw.id) {
      struct step last;
      copy_step(&last, &scenario->steps[at]);
      last.times = 1;
      scenario->steps[at].times = late_throw.rounds;
      insert_step(scenario, at + 1, &last);
      return gained + consider(scenario);
    }
  }
  return gained;
}

/*
 * Considers a scenario, unless it has a long sample and must wait. Any other scenario also pays
 * if it only makes an entry simpler. Returns the number of new goals.
 */
static int try_scenario(struct scenario *scenario) {
  long bytes = long_sample_bytes(scenario);
  int is_long = bytes > 0;
  if (is_long && !is_time_for_long_samples(bytes)) {
    worker.unshared_work += WORK_PER_SKIP;
    return 0;
  }
  long work = worker.unshared_work;
  int stored = corpus.stored_count;
  int gained = consider_with_late_throw(scenario);
  note_sample_work(is_long, worker.unshared_work - work,
                   is_long ? gained > 0 : corpus.stored_count > stored);
  return gained;
}

static void change_entry(struct entry *entry) {
  static struct scenario parent;
  static struct scenario child;
  unpack(&parent, entry);
  long bytes = long_sample_bytes(&parent);
  if (bytes > 0 && !is_time_for_long_samples(bytes)) {
    worker.unshared_work += WORK_PER_SKIP;
    entry->spent += WORK_PER_PICK;
    return;
  }
  trace_parent(&parent, entry);
  note_sample_work(bytes > 0, worker.unshared_work, 0);
  for (int runs = 0; worker.unshared_work < WORK_PER_PICK || runs < MIN_RUNS_PER_PICK; runs++) {
    enum mutation first = choose_mutation();
    long before = worker.unshared_work;
    copy(&child, &parent);
    mutate(&child, first);
    for (int more = one_in(2) || first == FAIL ? 0 : 1 << below(3); more > 0; more--) {
      enum mutation next = one_in(2) ? first : choose_mutation();
      if (next != FAIL) {
        mutate(&child, next);
      }
    }
    yields[first].gains += try_scenario(&child) > 0;
    yields[first].work += worker.unshared_work - before;
  }
  entry->spent += worker.unshared_work;
  for (int i = 0; i < MUTATIONS; i++) {
    yields[i].work *= YIELD_DECAY;
    yields[i].gains *= YIELD_DECAY;
  }
}

/* Each function gets a few calls, and each seed one run, between the changes of entries. */
static void try_seeds(void) {
  static struct scenario scenario;
  for (int rounds = SEEDS_PER_OPERATION * library.operation_count;
       worker.unshared_work < WORK_PER_PICK;) {
    int next = NEXT(shared->next_seed) % (rounds + seeds.count);
    scenario.count = 0;
    if (next >= rounds) {
      make_seed(&scenario, next - rounds);
    } else if (library.operations[next % library.operation_count].purpose == CALL
               || library.operations[next % library.operation_count].purpose == PROGRAM) {
      add_call(&scenario, 0, next % library.operation_count, 0, 0);
    }
    /* A committed test or an example gets its run in any case. */
    (next >= rounds && shared->next_seed <= rounds + seeds.count ? consider
                                                                 : try_scenario)(&scenario);
  }
}

static int count_open_slots(void) {
  int count = 0;
  for (int i = 0; i < library.slot_count; i++) {
    count += library.wanted[i] && !corpus.cheapest[i];
  }
  return count;
}

/*
 * The direct searches could have the remaining time for the open slots. This search keeps the time
 * while its yield in the last third promises more. Their first seconds cover the most, so the less
 * time they have, the higher that yield must be.
 */
static int yields_too_little(long now) {
  int moment = MIN(now * MOMENTS / settings.search_millis, MOMENTS - 1);
  while (shared->moment_count <= moment) {
    int open = count_open_slots();
    shared->open_slots[MIN(NEXT(shared->moment_count), MOMENTS - 1)] = open;
  }
  long open = shared->open_slots[moment];
  long gained = shared->open_slots[moment * 2 / 3] - open;
  long left = settings.rival_millis - now;
  double worth = MIN(MAX((double)left / MILLIS_PER_WORTH, 1), MOST_WORTH);
  return now > settings.least_millis && gained * worth * left < open * now / 3;
}

/* The search has stalled when the last part of its time has added less than one goal in 200. */
static int has_ended(void) {
  long now = now_millis();
  if (shared->end && now >= shared->end) {
    return 1;
  }
  if (shared->reached > shared->reached_at_gain + shared->reached_at_gain / STALL_GOALS) {
    shared->last_gain = now;
    shared->reached_at_gain = shared->reached;
  }
  if (now - shared->last_gain > settings.patience_millis + shared->last_gain / 3) {
    return 1;
  }
  shared->is_unfinished |=
      yields_too_little(now)
      || now >= shortened(settings.search_millis, shared->reached / GOALS_PER_TEST);
  return shared->is_unfinished;
}

/* The search goes on from the whole corpus of an earlier one. */
static void restore_corpus(void) {
  static struct scenario scenario;
  for (int next; (next = NEXT(shared->next_earlier_seed)) < seeds.earlier_count;) {
    make_seed(&scenario, next);
    consider(&scenario);
    now_millis(); /* This shows that the worker is not stuck. */
  }
}

void search(void) {
  restore_corpus();
  for (pid_t parent = getppid(); !has_ended() && getppid() == parent;) {
    long before = feedback.started_runs;
    farkas_mutating = settings.compares && one_in(2);
    if (!shared->entry_count
        || one_in(shared->next_seed < SEEDS_PER_OPERATION * library.operation_count + seeds.count
                      ? 2
                      : 24)) {
      try_seeds();
    } else {
      change_entry(pick_entry());
    }
    __sync_fetch_and_add(&shared->runs, feedback.started_runs - before);
  }
}
