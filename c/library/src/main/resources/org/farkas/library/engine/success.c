#include "success.h"

#include "corpus.h"
#include "faults.h"
#include "feedback.h"
#include "language.h"
#include "leaks.h"
#include "model.h"
#include "observations.h"
#include "run.h"
#include "scenario.h"
#include "stability.h"

/* The call itself and one slot take this much work. */
enum { PLAIN_WORK = 11 };

struct observations expected;

int is_shown_again(const struct observation *one) {
  return is_repeated(one, observer.current)
         || (one->kind == NOT_NULL && is_seen(one, observer.current));
}

int shows_expected(void) {
  for (int i = 0; i < expected.count; i++) {
    if (!is_shown_again(&expected.all[i])) {
      return 0;
    }
  }
  return 1;
}

void expect_last_run(void) {
  memcpy(&expected, observer.current,
         (byte *)&observer.current->all[observer.current->count] - (byte *)observer.current);
}

int goal_of_output(const struct operation *operation, int part) {
  int index = operation - library.operations;
  return goal_of_note(index << 8 | part, index);
}

int acts(const struct operation *operation) {
  int fills = 0;
  for (int k = 0; k < operation->count; k++) {
    fills |= corpus.cheapest[goal_of_output(operation, k)] != 0;
  }
  return fills || !is_pure(operation) || operation->parameters[RESULT].role == NOTHING;
}

/* A zero status may mean success, but false and NULL do not. */
static int needs_result(const struct operation *operation) {
  const struct parameter *returned = &operation->parameters[RESULT];
  int is_truth =
      returned->domain == CLOSED && returned->choice_count == 2 && returned->choices[1] == 1;
  return corpus.cheapest[goal_of_output(operation, RESULT + 1)]
         && (returned->role == OBJECT || is_truth
             || (returned->domain == OPEN && !acts(operation)));
}

int succeeds(const struct scenario *scenario, int at) {
  const struct step *step = &scenario->steps[at];
  for (int i = 0; i < at; i++) {
    if (injects_failure(&scenario->steps[i])) {
      return 0;
    }
  }
  return run.failures + run.oddities == 0 && step->times == 1
         && (effects[at].has_result || !needs_result(operation_of(step)));
}

int fails_expected(int passes, int checks_leaks) {
  if (passes) {
    return !shows_expected()
           || (language.suite_checks_leaks && checks_leaks && leaked_blocks() > 0);
  }
  return run.fault != OUT_OF_BOUNDS && run.fault != USE_AFTER_FREE && run.fault != BEYOND_ARGUMENT
         && run.fault != UNDEFINED && run.fault != PASSED;
}

/*
 * Tells whether a check of the last run fails if a step only returns its result. This makes another
 * run.
 */
static int shows_effect(const struct scenario *scenario, int at) {
  static struct scenario same;
  expect_last_run();
  copy(&same, scenario);
  idle_step = at;
  int passes = execute(&same, FIRST) && same.count == scenario->count;
  idle_step = NO_STEP;
  return fails_expected(passes, 1);
}

int shows_success(const struct scenario *scenario, int at) {
  const struct operation *called = operation_of(&scenario->steps[at]);
  return succeeds(scenario, at)
         && (!acts(called) || called->purpose != CALL || called->parameters[RESULT].by_value
             || shows_effect(scenario, at));
}

int needs_call(const struct scenario *scenario, int at) {
  const struct operation *called = operation_of(&scenario->steps[at]);
  const struct parameter *returned = &called->parameters[RESULT];
  if (called->purpose != CALL
      || (effects[at].has_result && !(returned->is_reference && acts(called)))) {
    return 1;
  }
  return !returned->by_value && shows_effect(scenario, at);
}

int is_plain(const struct scenario *scenario, int at) {
  const struct operation *called = operation_of(&scenario->steps[at]);
  return effects[at].work <= PLAIN_WORK
         && ((called->count == 1 && !acts(called)) || called->builds);
}
