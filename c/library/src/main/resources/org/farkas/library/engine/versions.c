#include "versions.h"

#include "calls.h"
#include "corpus.h"
#include "feedback.h"
#include "input.h"
#include "model.h"
#include "output.h"
#include "random.h"
#include "release.h"
#include "run.h"
#include "search.h"
#include "shared.h"
#include "stability.h"
#include "switches.h"
#include "trimming.h"
#include "workers.h"

enum {
  DIFFERENCES_PER_CALL = 2,
  TRIM_PICKS = 20, /* Trimming a difference may take the work of so many picks. */
};

/* A difference is a fault of the new version or another value, in the step with this index. */
static int differing_step;
static int new_faults;
static int wants_fault;

static int runs_on_new(const struct scenario *scenario) {
  static struct scenario same;
  copy(&same, scenario);
  farkas_mutating = 1;
  int passes = execute(&same, FIRST);
  farkas_mutating = 0;
  new_faults = !passes && run.fault <= INVALID_FREE;
  differing_step = MAX(MIN(run.step, body_size(scenario) - 1), 0);
  return passes && same.count == scenario->count;
}

/* Tells whether the new version does not repeat the last run, which was one of the old version. */
static int differs_from_last_run(const struct scenario *scenario) {
  expect_last_run();
  NEXT(shared->comparisons);
  if (!runs_on_new(scenario)) {
    return new_faults;
  }
  const struct observation *missed = missed_observation();
  if (missed) {
    differing_step = MAX(MIN(missed->step, body_size(scenario) - 1), 0);
  }
  return missed != 0;
}

/* The number of a failing allocation or callback may mean another one in the new version. */
static int differs(struct scenario *scenario) {
  for (int i = 0; i < scenario->count; i++) {
    if (injects_failure(&scenario->steps[i])) {
      return 0;
    }
  }
  return scenario->count && execute_observed(scenario, FIRST) && scenario->count && !run.oddities
         && differs_from_last_run(scenario);
}

int differs_for_certain(struct scenario *scenario, int by_fault) {
  return differs(scenario) && is_stable(scenario) && differs_from_last_run(scenario)
         && new_faults == by_fault;
}

static int still_differs(struct scenario *scenario) {
  return differs_for_certain(scenario, wants_fault);
}

void compare_versions(const struct scenario *given) {
  static struct scenario scenario;
  int was_mutating = farkas_mutating;
  farkas_mutating = 0;
  copy(&scenario, given);
  if (differs(&scenario)) {
    struct operation *called = operation_of(&scenario.steps[differing_step]);
    wants_fault = new_faults;
    unsigned *tries = &called->comparisons[wants_fault];
    int is_examined =
        called->differences[wants_fault] < DIFFERENCES_PER_CALL && one_in(1 + *tries * *tries / 4);
    *tries += is_examined;
    if (is_examined && add_releases(&scenario) && still_differs(&scenario)) {
      trim(&scenario, still_differs, TRIM_PICKS * WORK_PER_PICK);
      if (still_differs(&scenario) && is_stable(&scenario)) {
        print_row(&scenario, wants_fault, &(struct kills){0});
        if (called->differences[wants_fault]++ == 0) {
          shared->end = now_millis() + settings.search_millis / 4;
        }
      }
    }
  }
  farkas_mutating = was_mutating;
}

void search_differences(void) {
  static struct scenario scenario;
  for (int next; (next = NEXT(shared->next_run)) < seeds.count
                 && now_millis() < settings.search_millis / 2;) {
    make_seed(&scenario, next);
    consider(&scenario);
  }
  search();
}
