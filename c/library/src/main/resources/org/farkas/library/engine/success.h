/* Tells whether a call succeeds, and whether the checks of its scenario show what it does. */

/* The observations of an earlier run, which a changed library must not repeat. */
static struct observations expected;

static int shows_expected(void) {
  for (int i = 0; i < expected.count; i++) {
    if (!is_repeated(&expected.all[i], observing) && !(expected.all[i].kind == NOT_NULL && is_seen(&expected.all[i], observing))) return 0;
  }
  return 1;
}

static void expect_last_run(void) { memcpy(&expected, observing, (byte *)&observing->all[observing->count] - (byte *)observing); }

/* The goal that a call fills an output. RESULT stands for a zero result, and RESULT + 1 for another. */
static int goal_of_output(const struct operation *operation, int part) {
  int index = operation - operations;
  return goal_of_note(index << 8 | part, index);
}

static int is_pure(const struct operation *operation) { return operation->changes * 20 <= operation->admitted; }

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

/* Whether a check of the last run fails if such a step only returns its result. This makes another run. */
static int shows_success(const struct scenario *scenario, int at) {
  static struct scenario same;
  const struct operation *called = operation_of(&scenario->steps[at]);
  if (!succeeds(scenario, at)) return 0;
  if (!acts(called) || called->purpose != CALL || called->parameters[RESULT].by_value) return 1;
  expect_last_run();
  copy(&same, scenario);
  idle_step = at;
  int passes = execute(&same, FIRST) && same.count == scenario->count;
  idle_step = -1;
  return !passes || !shows_expected() || leaked_blocks() > 0;
}

/* Whether a step of the last run is a getter or constructor without decisions. */
static int is_plain(const struct scenario *scenario, int at) {
  const struct operation *called = operation_of(&scenario->steps[at]);
  return effects[at].work <= 11 && ((called->count == 1 && !acts(called)) || called->builds);
}
