#include "corpus.h"

#include "feedback.h"
#include "input.h"
#include "learning.h"
#include "losses.h"
#include "model.h"
#include "observations.h"
#include "random.h"
#include "release.h"
#include "run.h"
#include "samples.h"
#include "scenario.h"
#include "shared.h"
#include "stability.h"
#include "tolerance.h"
#include "trimming.h"
#include "values.h"
#include "versions.h"
#include "workers.h"

/* These costs stand for the effort of a reader. One element of data costs 1. */
enum {
  STEP_COST = 20,
  LOOP_COST = 30,
  ODDITY_COST = 300,
  FAILED_CALL_COST = 40,
  PADDED_INPUT_COST = 40,
  LARGE_NUMBER_COST = 60,
  NULL_COST = 30,
  FIRST_NULL_COST = 120, /* The first argument is mostly the object of the call. */
  SAMPLE_COST = 150,
  EDIT_COST = 25,
  MAX_SAMPLE_SIZE_COST = 200,
  SAMPLE_BYTES_PER_COST = 64,
  TOLERATED_COST = 60,
  INVENTED_STATE_COST = 100, /* A caller rarely zeroes or assigns the state of a library. */
  WORK_PER_COST = 2000,
  CAPACITY_PER_COST = 256,
  LARGE_NUMBER = 1024,
};

enum {
  PICK_TRIES = 40,
  PICK_CANDIDATES = 4,
  RECENT_ENTRIES = 30,
  /* Work counts so many times for an entry that holds no goal, or injects a failure. */
  MINOR_ENTRY_FACTOR = 4,
  FAVOUR_FACTOR = 8, /* A favoured entry gets so many times the work. */
  MAX_REFUSALS = 16, /* Each refusal up to this number halves the chance of another try. */
  TRIM_PICKS = 20, /* Trimming a new entry may take the work of so many picks. */
};

struct corpus corpus;

void prepare_corpus(void) {
  corpus.cheapest = share(library.goal_count * sizeof *corpus.cheapest);
  corpus.before_assertions = share(library.goal_count);
  corpus.holders = share(library.goal_count * BUCKETS * sizeof *corpus.holders);
  corpus.refusals = share(library.goal_count * BUCKETS * sizeof *corpus.refusals);
  corpus.needed = calloc(library.goal_count, sizeof *corpus.needed);
}

/* Joins a goal with the magnitude of its count in the last run. */
static int feature_of(int goal) {
  unsigned count = feedback.counts[goal];
  return goal * BUCKETS + (count > 1) + (count > 2) + (count > 4) + (count > 12) + (count > 60);
}

int is_wanted(int goal) {
  return goal < library.slot_count ? library.wanted[goal] : !is_detail(goal);
}

int cost_of(const struct scenario *scenario) {
  int cost = ODDITY_COST * run.oddities + FAILED_CALL_COST * run.failures + run.work / WORK_PER_COST
             + TOLERATED_COST * (passed.count > 0);
  for (const struct step *step = scenario->steps, *end = step + body_size(scenario); step < end;
       step++) {
    cost += STEP_COST + (step->times > 1) * LOOP_COST + injects_failure(step) * FAILURE_COST;
    int purpose = operation_of(step)->purpose;
    cost += INVENTED_STATE_COST * (purpose == ZEROED || purpose == ASSIGN);
    FOR_PARAMETERS(step) {
      const struct argument *each = &step->arguments[k];
      cost += purpose == ARRAY && k == MAX_LISTED && each->value > 1 ? PADDED_INPUT_COST : 0;
      if (each->sample) {
        int size = seeds.files[each->sample - 1].size;
        cost += SAMPLE_COST + MIN(size / SAMPLE_BYTES_PER_COST, MAX_SAMPLE_SIZE_COST)
                + EDIT_COST * edit_count(each);
      } else if (has_bytes(step, k)) {
        cost += each->size / library.types[parameter_of(step, k)->type].size
                + each->value / CAPACITY_PER_COST
                + (each->value && is_input(parameter_of(step, k))) * PADDED_INPUT_COST;
      }
      if (parameter_of(step, k)->role == NUMBER && parameter_of(step, k)->domain == OPEN
          && labs(each->value) > LARGE_NUMBER) {
        cost += LARGE_NUMBER_COST;
      }
      if (each->mode == NULL_VALUE && purpose == CALL) {
        cost += k == 0 ? FIRST_NULL_COST : NULL_COST;
      }
    }
  }
  return cost;
}

static void add_entry(struct entry *entry) {
  int index = NEXT(shared->entry_count);
  shared->entries[index % MAX_ENTRIES] = entry;
}

void add_faulty_entry(struct scenario *scenario, int goal, int cost) {
  struct entry *entry = pack(scenario);
  entry->faults = 1;
  entry->cost = cost;
  entry->goals = share(sizeof(int));
  entry->goals[0] = goal;
  add_entry(entry);
}

struct entry *pick_entry(void) {
  static struct entry empty;
  struct entry *best = &empty;
  long least = INT64_MAX;
  for (int tries = 0, found = 0, count = MIN(shared->entry_count, MAX_ENTRIES);
       tries < PICK_TRIES && found < PICK_CANDIDATES; tries++) {
    struct entry *each =
        shared->entries[one_in(6) ? count - 1 - below(MIN(count, RECENT_ENTRIES)) : below(count)];
    if (!each
        || (each->faults ? corpus.cheapest[each->goals[0]] != 0
                         : each->owned <= 0 && each->owned_goals <= 0)) {
      continue;
    }
    long spent = (each->spent + WORK_PER_PICK)
                 * (each->owned_goals > 0 || each->faults ? 1 : MINOR_ENTRY_FACTOR)
                 * (each->cost >= FAILURE_COST ? MINOR_ENTRY_FACTOR : 1);
    if (each->is_favoured) {
      spent /= FAVOUR_FACTOR;
    }
    found++;
    if (spent < least) {
      least = spent;
      best = each;
    }
  }
  return best;
}

static int has_features(struct scenario *scenario) {
  if (!execute(scenario, QUICK)) {
    return 0;
  }
  for (int i = 0; i < corpus.needed_count; i++) {
    if (!feedback.counts[corpus.needed[i] / BUCKETS]
        || feature_of(corpus.needed[i] / BUCKETS) < corpus.needed[i]) {
      return 0;
    }
  }
  return 1;
}

/* Stores the scenario of the last run. Returns the number of new goals. */
static int store(struct scenario *scenario, int cost) {
  struct entry *entry = pack(scenario);
  int gained = 0;
  entry->cost = cost;
  entry->goal_count = run.touched_count;
  entry->goals = memcpy(share(run.touched_count * sizeof(int)), feedback.touched,
                        run.touched_count * sizeof(int));
  for (int i = 0; i < scenario->count; i++) {
    entry->is_favoured |= operation_of(&scenario->steps[i])->favoured;
  }
  for (int i = 0; i < run.touched_count + corpus.needed_count; i++) {
    int feature = i < run.touched_count ? feature_of(feedback.touched[i])
                                        : corpus.needed[i - run.touched_count];
    int goal = feature / BUCKETS;
    struct entry *holder = corpus.holders[feature];
    struct entry *best = corpus.cheapest[goal];
    entry->is_favoured |= settings.compares && goal < library.slot_count && library.wanted[goal];
    if (!holder || cost < holder->cost) {
      if (holder) {
        holder->owned--;
      }
      corpus.holders[feature] = entry;
      entry->owned++;
    }
    if (feedback.counts[goal] && (!best || cost < best->cost)) {
      if (best) {
        best->owned_goals -= !is_detail(goal);
      } else {
        gained += is_wanted(goal) || (settings.compares && !is_detail(goal));
      }
      corpus.cheapest[goal] = entry;
      entry->owned_goals += !is_detail(goal);
    }
  }
  corpus.stored_count++;
  learn_from_success(entry);
  add_entry(entry);
  __sync_fetch_and_add(&shared->reached, gained);
  return gained;
}

/* The search goes on behind a fault from such an entry, but no test comes from it. */
static void keep_blocked(struct scenario *scenario) {
  for (int i = run.touched_count - 1; i >= 0; i--) {
    int goal = feedback.touched[i];
    if (goal < library.slot_count && !corpus.cheapest[goal]) {
      add_faulty_entry(scenario, goal, FAILURE_COST);
      return;
    }
  }
}

/* Returns whether the scenario had a repeated call. */
static int drop_repetitions(struct scenario *scenario) {
  int had_one = 0;
  for (int i = 0; i < scenario->count; i++) {
    had_one |= scenario->steps[i].times > 1;
    scenario->steps[i].times = 1;
  }
  return had_one;
}

/* A variable argument may have received a block that its caller should free. */
static int may_leak_by_misuse(const struct scenario *scenario) {
  int doubts = run.oddities + run.reuses;
  for (int i = 0; i < scenario->count; i++) {
    doubts += operation_of(&scenario->steps[i])->is_variadic;
  }
  return doubts > 0;
}

int consider(struct scenario *scenario) {
  if (settings.compares) {
    compare_versions(scenario);
  }
  if (!execute(scenario, QUICK)) {
    shared->failed_runs++;
    if (note_failed_run(scenario)) {
      keep_blocked(scenario);
    }
    learn_from_fault(scenario);
    return 0;
  }
  int cost = cost_of(scenario);
  corpus.needed_count = 0;
  for (int i = 0; i < run.touched_count; i++) {
    int goal = feedback.touched[i];
    int feature = feature_of(goal);
    if (is_detail(goal) && (corpus.cheapest[goal] || cost >= FAILURE_COST)) {
      continue;
    }
    int is_better = !corpus.cheapest[goal] || cost * 4 < corpus.cheapest[goal]->cost * 3;
    if ((is_better || (!corpus.holders[feature] && cost < FAILURE_COST))
        && one_in(1 << MIN(corpus.refusals[feature], MAX_REFUSALS))) {
      corpus.needed[corpus.needed_count++] = is_better ? goal * BUCKETS : feature;
    }
  }
  for (int i = 0; i < scenario->count; i++) {
    count_modes(&scenario->steps[i], 0);
  }
  if (!corpus.needed_count || shared->used > ARENA_BYTES / 4 * 3) {
    return 0;
  }
  for (int i = 0; i < corpus.needed_count; i++) {
    corpus.refusals[feature_of(corpus.needed[i] / BUCKETS)]++;
  }
  trim(scenario, has_features, TRIM_PICKS * WORK_PER_PICK);
  execute(scenario, QUICK);
  cost = cost_of(scenario);
  if (!add_releases(scenario)) {
    shared->leaking++;
    scenario->count = body_size(scenario);
    /* A repeated constructor loses its earlier objects, and one call may reach the same goals. */
    if (drop_repetitions(scenario)) {
      return consider(scenario);
    }
    execute(scenario, QUICK);
    note_refused_entry(scenario, may_leak_by_misuse(scenario) ? LOST_BY_MISUSE : LOST_BY_LEAK);
    return 0;
  }
  if (!is_stable(scenario)) {
    shared->unstable++;
    note_refused_entry(scenario, LOST_BY_UNSTABLE);
    return 0;
  }
  int gained = store(scenario, cost);
  report_tolerated_faults(scenario);
  return gained;
}
