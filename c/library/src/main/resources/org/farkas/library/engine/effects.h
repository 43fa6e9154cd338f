/*
 * Adds a test for each function that could be a plain return without a failing test. Its effect
 * may show only in later calls, as that of a setting does.
 */
enum { DRAFTS_PER_ROUND = 60, ORDINARY_ROUNDS = 10, EFFECT_ROUNDS = 60 };

static int key_position(const struct scenario *scenario) {
  for (int at = 0; at < scenario->count; at++) {
    if (scenario->steps[at].id == current->key_id && scenario->steps[at].operation == current->key_operation) return at;
  }
  return -1;
}

/* Notes the functions that a test needs. */
static void note_needed_calls(struct scenario *scenario) {
  for (int at = 0; at < scenario->count; at++) {
    struct operation *called = operation_of(&scenario->steps[at]);
    if (!called->is_needed && is_stable(scenario)) called->is_needed |= needs_call(scenario, at);
  }
}

static void note_needed_calls_of_tests(void) {
  static struct scenario scenario;
  for (int next; (next = NEXT(shared->next_noted)) < test_count + library.operation_count && now_millis() < polish_end;) {
    if (tests[next].polished) unpack(&scenario, tests[next].polished), note_needed_calls(&scenario);
  }
}

/* Whether the last run has no more flaws than are allowed, and needs the key call, which succeeds. Makes another run. */
static int needs_key_call(struct scenario *scenario) {
  int key = key_position(scenario);
  return key >= 0 && !run.oddities && run.failures <= allowed_flaws && !effects[key].failed && needs_call(scenario, key);
}

static int still_needs_key_call(struct scenario *scenario) { return execute(scenario, FIRST) && leaked_blocks() == 0 && needs_key_call(scenario); }

/* A random function that shares a word with that of the test, as the getter of a setting does; or -1. */
static int related_operation(const struct scenario *scenario, int at) {
  int chosen = -1;
  for (int i = 0, found = 0; i < library.operation_count; i++) {
    int is_related = library.operations[i].topics & library.operations[current->key_operation].topics && library.operations[i].purpose == CALL;
    if (is_related && i != current->key_operation && uses_object_of(scenario, at, i) && one_in(++found)) chosen = i;
  }
  return chosen;
}

static void add_related_call(struct scenario *scenario, int at) {
  int operation = one_in(3) ? -1 : related_operation(scenario, at);
  if (operation < 0) add_any_call(scenario, at);
  else add_call(scenario, at, operation, 0, 0);
}

/* Takes an entry that has the call, or inserts the call into one, preferably one that has an object for it. */
static int draft_key_call(struct scenario *scenario) {
  const struct operation *operation = &library.operations[current->key_operation];
  const struct entry *caller = one_in(2) ? ANY_OF(operation->callers) : 0;
  if (caller && last_call(caller, operation) >= 0) {
    unpack(scenario, caller);
    scenario->count = body_size(scenario);
    return current->key_id = scenario->steps[last_call(caller, operation)].id, 1;
  }
  for (int tries = 20; tries >= 0; tries--) {
    const struct entry *entry = pick_entry();
    if (entry->faults || entry->cost >= FAILURE_COST) continue;
    unpack(scenario, entry);
    scenario->count = body_size(scenario);
    int at = one_in(2) ? scenario->count : below(scenario->count + 1);
    if (tries > 0 && !uses_object_of(scenario, at, current->key_operation)) continue;
    int end = add_call(scenario, at, current->key_operation, 0, 0);
    return end > at && (current->key_id = scenario->steps[end - 1].id, 1);
  }
  return 0;
}

/* Removes the steps that fault, and those that fail unless that is allowed. Returns whether the last run has no fault. */
static int run_without_failures(struct scenario *scenario) {
  for (int tries = 0; tries < 4; tries++) {
    int passes = execute(scenario, FIRST), at = passes ? 0 : run.step;
    if (passes && run.failures <= allowed_flaws) return 1;
    while (passes && !effects[at].failed) at++;
    if (at >= scenario->count || at == key_position(scenario)) return 0;
    remove_step(scenario, at);
  }
  return 0;
}

/* The key call gets calls before it that may give it work, and calls after it that may show its effect. */
static int draft_effect(struct scenario *scenario) {
  if (!draft_key_call(scenario)) return 0;
  while (one_in(2)) add_related_call(scenario, MAX(key_position(scenario), 0));
  if (one_in(4)) cross(scenario, scenario->count);
  while (!one_in(3)) add_related_call(scenario, scenario->count);
  while (one_in(2)) append_observer(scenario);
  return run_without_failures(scenario);
}

static void add_effect_test(struct scenario *scenario) {
  if (!add_releases(scenario) || !is_stable(scenario) || !needs_key_call(scenario)) return;
  still_holds = still_needs_key_call, shrink_limit = worker.unshared_work + 12 * WORK_PER_PICK;
  shrink_all(scenario);
  if (!ignores_addresses(scenario) || !is_stable(scenario) || !needs_key_call(scenario) || !is_stable(scenario)) return;
  int key = key_position(scenario);
  keep_test(scenario, key, succeeds(scenario, key));
  library.operations[current->key_operation].is_needed = 1;
  note_needed_calls(scenario);
}

/* The functions take turns. After some rounds, a later call may fail. */
static void add_effect_tests(void) {
  static struct scenario scenario;
  pid_t parent = getppid();
  for (int next; (next = NEXT(shared->next_effect)) < EFFECT_ROUNDS * library.operation_count && now_millis() < polish_end && getppid() == parent;) {
    struct operation *operation = &library.operations[next % library.operation_count];
    if (!operation->wanted || operation->purpose != CALL || operation->is_needed || is_destructor(operation)) continue;
    if (__sync_lock_test_and_set(&operation->is_drafted, 1)) continue;
    current = effect_test_of(next % library.operation_count);
    current->key_operation = operation - library.operations, allowed_flaws = next / library.operation_count >= ORDINARY_ROUNDS;
    for (int i = 0; i < DRAFTS_PER_ROUND && !operation->is_needed && now_millis() < polish_end; i++) {
      if (draft_effect(&scenario) && needs_key_call(&scenario)) add_effect_test(&scenario);
    }
    operation->is_drafted = 0;
  }
}
