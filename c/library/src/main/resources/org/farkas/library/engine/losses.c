#include "losses.h"

#include <string.h>

#include "corpus.h"
#include "feedback.h"
#include "findings.h"
#include "hash.h"
#include "shared.h"
#include "tolerance.h"

struct losses losses;

void prepare_losses(void) {
  losses.all = share(MAX_LOSSES * sizeof *losses.all);
  losses.by_slot = share(library.slot_count);
}

/* Returns the number of a loss, and enters it if it is new. The table may be full. */
static int number_of(const struct loss *loss) {
  for (int i = 0; i < MAX_LOSSES; i++) {
    int index = (loss->key + i) % MAX_LOSSES;
    if (__sync_bool_compare_and_swap(&losses.all[index].key, 0, loss->key)) {
      losses.all[index] = *loss;
    }
    if (losses.all[index].key == loss->key) {
      losses.all[index].runs++;
      return index + 1;
    }
  }
  return NO_LOSS;
}

/* An operation keeps the cause that most of its lost runs have, by the vote of Boyer and Moore. */
static void vote(struct operation *operation, int number, enum cause cause) {
  if (operation->loss == number) {
    operation->loss_votes++;
  } else if (operation->loss == NO_LOSS
             || (cause != LOST_BY_MISUSE
                 && (losses.all[operation->loss - 1].cause == LOST_BY_MISUSE
                     || operation->loss_votes-- <= 0))) {
    operation->loss = number;
    operation->loss_votes = 0;
  }
}

/* A cause that the user can remove takes a slot from one that is only a misuse. */
static int blocks(int number, int goal) {
  if (goal >= library.slot_count || corpus.cheapest[goal]) {
    return 0;
  }
  int before = losses.by_slot[goal];
  enum cause cause = losses.all[number - 1].cause;
  enum cause old = before ? losses.all[before - 1].cause : LOST_BY_MISUSE;
  if (before && (cause == old || (old != LOST_BY_MISUSE && cause != LOST_BY_PASSED_FAULT))) {
    return 0;
  }
  losses.by_slot[goal] = number;
  return 1;
}

static void keep_example(struct loss *loss, struct scenario *scenario) {
  int cost = cost_of(scenario);
  if (!loss->example || cost < loss->cost) {
    loss->cost = cost;
    loss->example = pack(scenario);
  }
}

/* Tells whether a step gets NULL, from some position up to the one that has failed. */
static int has_null_argument(const struct scenario *scenario, int first) {
  for (int i = first; i <= run.step; i++) {
    FOR_PARAMETERS(&scenario->steps[i]) {
      if (scenario->steps[i].arguments[k].mode == NULL_VALUE
          && !lists_elements(operation_of(&scenario->steps[i]))) {
        return 1;
      }
    }
  }
  return 0;
}

static enum cause cause_of_fault(const struct scenario *scenario) {
  switch (run.fault) {
    case UNUSABLE:
      return discarded.cause;
    case ASSERTION:
      return has_null_argument(scenario, run.step) ? LOST_BY_MISUSE : LOST_BY_ASSERTION;
    case BEYOND_ARGUMENT:
      return LOST_BY_MISUSE;
    case PASSED:
      return is_about_null() && has_null_argument(scenario, 0) ? LOST_BY_MISUSE
                                                               : LOST_BY_PASSED_FAULT;
    default:
      return is_ordinary_fault(scenario) ? LOST_BY_FAULT : LOST_BY_MISUSE;
  }
}

/* A small change of such a run, such as a smaller size in its input, may make it usable. */
static int is_near_usable(enum cause cause) {
  return cause == LOST_BY_PASSED_FAULT || cause == LOST_BY_MEMORY || cause == LOST_BY_TOO_LONG;
}

int note_failed_run(struct scenario *scenario) {
  if (run.step >= scenario->count) {
    return 0;
  }
  struct loss loss = {.cause = cause_of_fault(scenario),
                      .operation = scenario->steps[run.step].operation};
  if (loss.cause == LOST_BY_FAULT || loss.cause == LOST_BY_PASSED_FAULT
      || loss.cause == LOST_BY_ASSERTION) {
    loss.fault = run.fault;
    loss.code = fault_frame();
  }
  if (loss.cause == LOST_BY_PASSED_FAULT) {
    loss.passed = *tolerance.blocker;
  }
  if (run.fault == UNUSABLE) {
    strcpy(loss.detail, discarded.detail);
  }
  /* The search itself makes up most paths. */
  int named = loss.cause == LOST_BY_OUTSIDE_PATH ? 0 : strlen(loss.detail);
  loss.key = mix(hash((byte *)loss.detail, named) + (uintptr_t)loss.code * 64 + loss.cause) | 1;
  int number = number_of(&loss);
  int fresh = 0;
  int is_behind = 0;
  if (number == NO_LOSS) {
    return 0;
  }
  vote(&library.operations[loss.operation], number, loss.cause);
  for (int i = 0; i < run.touched_count; i++) {
    int goal = feedback.touched[i];
    fresh += blocks(number, goal);
    is_behind |= goal < library.slot_count && !corpus.cheapest[goal];
  }
  if (is_behind && loss.cause != LOST_BY_MISUSE) {
    int count = scenario->count;
    scenario->count = run.step + 1;
    keep_example(&losses.all[number - 1], scenario);
    scenario->count = count;
  }
  return is_near_usable(loss.cause) ? fresh : 0;
}

void note_refused_entry(struct scenario *scenario, enum cause cause) {
  scenario->count = body_size(scenario);
  if (scenario->count == 0) {
    return;
  }
  struct loss loss = {.key = mix(cause) | 1,
                      .cause = cause,
                      .operation = scenario->steps[scenario->count - 1].operation};
  int number = number_of(&loss);
  int fresh = 0;
  if (number != NO_LOSS) {
    vote(&library.operations[loss.operation], number, cause);
    for (int i = 0; i < corpus.needed_count; i++) {
      fresh += blocks(number, corpus.needed[i] / BUCKETS);
    }
  }
  if (fresh) {
    keep_example(&losses.all[number - 1], scenario);
  }
}
