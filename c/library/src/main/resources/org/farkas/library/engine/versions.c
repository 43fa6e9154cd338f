#include "versions.h"

#include "calls.h"
#include "corpus.h"
#include "faults.h"
#include "feedback.h"
#include "input.h"
#include "model.h"
#include "mutants.h"
#include "observations.h"
#include "output.h"
#include "random.h"
#include "release.h"
#include "run.h"
#include "scenario.h"
#include "search.h"
#include "selection.h"
#include "shared.h"
#include "stability.h"
#include "success.h"
#include "switches.h"
#include "workers.h"

enum {
  DIFFERENCES_PER_CALL = 2,
  SHRINK_PICKS = 40, /* Shrinking a difference may take the work of so many picks. */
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
  differing_step = MIN(run.step, scenario->count - 1);
  return passes && same.count == scenario->count;
}

/* Tells whether the new version does not repeat the last run, which was one of the old version. */
static int differs_from_last_run(const struct scenario *scenario) {
  expect_last_run();
  NEXT(shared->comparisons);
  if (!runs_on_new(scenario)) {
    return new_faults;
  }
  for (int i = 0; i < expected.count; i++) {
    const struct observation *each = &expected.all[i];
    if (!is_shown_again(each)) {
      differing_step = MIN(each->step, scenario->count - 1);
      return 1;
    }
  }
  for (const struct observation *each = observer.current->all;
       each < observer.current->all + observer.current->count; each++) {
    if (each->kind == THROWS && !is_repeated(each, &expected)) {
      differing_step = each->step;
      return 1;
    }
  }
  return 0;
}

/* The number of a failing allocation or callback may mean another one in the new version. */
static int differs(struct scenario *scenario) {
  for (int i = 0; i < scenario->count; i++) {
    if (injects_failure(&scenario->steps[i])) {
      return 0;
    }
  }
  return scenario->count && execute(scenario, FIRST) && scenario->count && !run.oddities
         && differs_from_last_run(scenario);
}

static int differs_for_certain(struct scenario *scenario) {
  return differs(scenario) && is_stable(scenario) && differs_from_last_run(scenario)
         && new_faults == wants_fault;
}

void compare_versions(const struct scenario *given) {
  static struct scenario scenario;
  int was_mutating = farkas_mutating;
  farkas_mutating = 0;
  copy(&scenario, given);
  if (one_in(3)) {
    scenario.count = body_size(&scenario);
    append_observer(&scenario);
  }
  if (differs(&scenario)) {
    struct operation *called = operation_of(&scenario.steps[differing_step]);
    wants_fault = new_faults;
    unsigned *tries = &called->comparisons[wants_fault];
    int is_examined =
        called->differences[wants_fault] < DIFFERENCES_PER_CALL && one_in(1 + *tries * *tries / 4);
    *tries += is_examined;
    if (is_examined && add_releases(&scenario) && differs_for_certain(&scenario)) {
      start_shrinking(differs_for_certain, SHRINK_PICKS * WORK_PER_PICK);
      shrink_all(&scenario);
      if (differs_for_certain(&scenario) && is_stable(&scenario)) {
        print_test(&scenario, differing_step, NEXT(shared->next_test), 0);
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
  for (int next; (next = NEXT(shared->next_challenger)) < seeds.count
                 && now_millis() < settings.search_millis / 2;) {
    make_seed(&scenario, next);
    consider(&scenario);
  }
  search();
}
