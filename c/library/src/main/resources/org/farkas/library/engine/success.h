/* Tells whether a call succeeds, and whether the checks of its scenario show what it does. */

/* The observations of an earlier run, which a changed library must not repeat. */
static struct observations expected;

static int is_shown_again(const struct observation *one) { return is_repeated(one, observing) || (one->kind == NOT_NULL && is_seen(one, observing)); }

static int shows_expected(void) {
  for (int i = 0; i < expected.count; i++) {
    if (!is_shown_again(&expected.all[i])) return 0;
  }
  return 1;
}

static void expect_last_run(void) { memcpy(&expected, observing, (byte *)&observing->all[observing->count] - (byte *)observing); }

/* The goal that a call fills an output. RESULT stands for a zero result, and RESULT + 1 for another. */
static int goal_of_output(const struct operation *operation, int part) {
  int index = operation - operations;
  return goal_of_note(index << 8 | part, index);
}

/* Whether it is called for more than its result. */
static int acts(const struct operation *operation) {
  int fills = 0;
  for (int k = 0; k < operation->count; k++) fills |= cheapest[goal_of_output(operation, k)] != 0;
  return fills || !is_pure(operation) || operation->parameters[RESULT].role == NOTHING;
}

/* A zero status may mean success, but false and NULL do not. */
static int needs_result(const struct operation *operation) {
  const struct parameter *returned = &operation->parameters[RESULT];
  int is_truth = returned->domain == CLOSED && returned->choice_count == 2 && returned->choices[1] == 1;
  return cheapest[goal_of_output(operation, RESULT + 1)] && (returned->role == OBJECT || is_truth || (returned->domain == OPEN && !acts(operation)));
}

/* Whether a step of the last run is an ordinary call that succeeds. */
static int succeeds(const struct scenario *scenario, int at) {
  const struct step *step = &scenario->steps[at];
  for (int i = 0; i < at; i++) {
    if (injects_failure(&scenario->steps[i])) return 0;
  }
  return run.failures + run.oddities == 0 && step->times == 1 && (effects[at].has_result || !needs_result(operation_of(step)));
}

/* Whether a suite notices how the last run has ended. Without sanitizers, it may not notice an invalid access. */
static int fails_expected(int passes, int checks_leaks) {
  if (passes) return !shows_expected() || (SUITE_CHECKS_LEAKS && checks_leaks && leaked_blocks() > 0);
  return run.fault != OUT_OF_BOUNDS && run.fault != USE_AFTER_FREE && run.fault != BEYOND_ARGUMENT && run.fault != UNDEFINED;
}

/* Whether a check of the last run fails if a step only returns its result. This makes another run. */
static int shows_effect(const struct scenario *scenario, int at) {
  static struct scenario same;
  expect_last_run();
  copy(&same, scenario);
  idle_step = at;
  int passes = execute(&same, FIRST) && same.count == scenario->count;
  idle_step = -1;
  return fails_expected(passes, 1);
}

/* Whether a step of the last run succeeds, and its checks show that. This may make another run. */
static int shows_success(const struct scenario *scenario, int at) {
  const struct operation *called = operation_of(&scenario->steps[at]);
  return succeeds(scenario, at) && (!acts(called) || called->purpose != CALL || called->parameters[RESULT].by_value || shows_effect(scenario, at));
}

/* Whether a check of the last run fails if a step is a plain return: of nothing, zero or its own object. This may make another run. */
static int needs_call(const struct scenario *scenario, int at) {
  const struct operation *called = operation_of(&scenario->steps[at]);
  const struct parameter *returned = &called->parameters[RESULT];
  if (called->purpose != CALL || (effects[at].has_result && !(returned->is_reference && acts(called)))) return 1;
  return !returned->by_value && shows_effect(scenario, at);
}

/* Whether a step of the last run is a getter or constructor without decisions. */
static int is_plain(const struct scenario *scenario, int at) {
  const struct operation *called = operation_of(&scenario->steps[at]);
  return effects[at].work <= 11 && ((called->count == 1 && !acts(called)) || called->builds);
}
