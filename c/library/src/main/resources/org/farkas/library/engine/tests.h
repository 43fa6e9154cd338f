/* Chooses the tests from the corpus, shrinks them, adds observers, and prints them. */

/* The purpose of a test is the goals that the suite needs it for. */
static struct test {
  struct entry *entry;
  int purpose_count, *purpose;
  struct entry *polished;
  int key_operation, is_example;
  int is_plain;   /* whether other tests may take its place */
  int only_shows; /* whether it is wanted only as the first use of a function */
  int must_change, key_id; /* whether the step with this id must change the state */
} *tests, *current;
int test_count;
static int allowed_flaws;
static long polish_end;

/* After the chosen tests, each function has a place for a first use, and one for a test of its effect. */
static struct test *example_of(int operation) { return &tests[test_count + operation]; }
static struct test *effect_test_of(int operation) { return &tests[test_count + library.operation_count + operation]; }
static struct test *end_of_tests(void) { return effect_test_of(library.operation_count); }

static int by_cost(const void *one, const void *other) {
  const struct entry *a = ((struct test *)one)->entry, *b = ((struct test *)other)->entry;
  return a->cost != b->cost ? a->cost - b->cost : (a > b) - (a < b);
}

/* A test with an injected failure, or a much longer one, does not replace a plain one. */
static int stands_for(const struct entry *entry, int goal) {
  return is_wanted(goal) && corpus.cheapest[goal] && entry->cost <= corpus.cheapest[goal]->cost + 100;
}

/* Gives a test the details of its entry that no other has. */
static void take_details(struct test *test, byte *taken) {
  for (int *goal = test->entry->goals; goal < test->entry->goals + test->entry->goal_count; goal++) {
    if (is_detail(*goal) && !taken[*goal]) taken[*goal] = 1, test->purpose[test->purpose_count++] = *goal;
  }
}

/* The shortest inputs hide many mistakes, so without mutants a third more tests have the most details for their cost. */
static void add_detailed_tests(void) {
  byte *taken = share(library.goal_count);
  int most = switches.mutant_count ? 0 : test_count + test_count / 3 + MIN(test_count, 20);
  for (int i = 0; i < test_count && tests[i].entry->cost < FAILURE_COST; i++) take_details(&tests[i], taken);
  for (int price = 4; price < 600; price += price / 2) {
    for (int i = 0; i < MIN(shared->entry_count, MAX_ENTRIES) && test_count < MIN(most, library.goal_count); i++) {
      struct entry *entry = shared->entries[i];
      int gain = 0;
      for (int n = 0; entry && n < entry->goal_count; n++) gain += is_detail(entry->goals[n]) && !taken[entry->goals[n]];
      if (!gain || entry->cost >= FAILURE_COST || entry->cost + 60 > gain * price) continue;
      tests[test_count] = (struct test){entry, 0, share(gain * sizeof(int))};
      take_details(&tests[test_count++], taken);
    }
  }
}

static void choose_tests(void) {
  int *users = share(library.goal_count * sizeof(int)), count = 0;
  tests = share((library.goal_count + 2 * library.operation_count) * sizeof *tests);
  for (int goal = 0; goal < library.goal_count; goal++) {
    struct entry *entry = corpus.cheapest[goal];
    if (!entry || !is_wanted(goal) || entry->spent < 0) continue;
    entry->spent = -1, tests[count++].entry = entry;
    for (int i = 0; i < entry->goal_count; i++) users[entry->goals[i]] += stands_for(entry, entry->goals[i]);
  }
  qsort(tests, count, sizeof *tests, by_cost);
  for (int n = 0; n < count; n++) {
    struct entry *entry = tests[n].entry;
    int is_needed = 0;
    for (int i = 0; i < entry->goal_count; i++) is_needed |= stands_for(entry, entry->goals[i]) && users[entry->goals[i]] == 1;
    struct test test = {entry, 0, share(is_needed * entry->goal_count * sizeof(int))};
    for (int *goal = entry->goals; goal < entry->goals + entry->goal_count; goal++) {
      if (!stands_for(entry, *goal) || users[*goal] == 0) continue;
      if (is_needed) test.purpose[test.purpose_count++] = *goal, users[*goal] = 0;
      else users[*goal]--;
    }
    if (is_needed) tests[test_count++] = test;
  }
  add_detailed_tests();
}

static int serves_purpose(struct scenario *scenario) {
  purity.learns = current->must_change;
  int runs = execute(scenario, QUICK), changes = !current->must_change;
  purity.learns = 0;
  for (int at = 0; at < scenario->count; at++) changes |= scenario->steps[at].id == current->key_id && effects[at].changes_state;
  if (!runs || !changes || run.failures + run.oddities > allowed_flaws) return 0;
  for (int i = 0; i < current->purpose_count; i++) {
    if (!feedback.counts[current->purpose[i]]) return 0;
  }
  return leaked_blocks() == 0;
}

/* The last call that the purpose needs in the last run; a release only if no other is. */
static int key_step(const struct scenario *scenario) {
  int body = body_size(scenario), key = -1, release = 0;
  for (int *goal = current->purpose; goal < current->purpose + current->purpose_count; goal++) {
    if (feedback.counts[*goal] && feedback.first_steps[*goal] < body) key = MAX(key, feedback.first_steps[*goal]);
    else if (feedback.counts[*goal]) release = feedback.first_steps[*goal];
  }
  return MIN(key < 0 ? release : key, scenario->count - 1);
}

/* How much a step of the last run has shown, and a hash of it. */
static int shown_by(const struct scenario *scenario, int at, uint64_t *sum) {
  const struct operation *called = operation_of(&scenario->steps[at]);
  int score = 0, returns_status = called->parameters[RESULT].domain == CLOSED && called->count > 1;
  *sum = 0;
  for (struct observation *each = observer.current->all; each < observer.current->all + observer.current->count; each++) {
    if (each->step != at || each->kind == DEVICE || each->kind == PRINTS || (returns_status && each->part == RESULT)) continue;
    *sum = mix(*sum + 1 + 1000 * each->kind + each->value + hash(each->bytes, MIN(each->size, MAX_TEXT)));
    score += each->size ? 8 + MIN(each->size, 40) : each->kind == NOT_NULL ? 0 : each->kind >= IS_SAME ? 5 : each->value > 0 ? 4 : 0;
  }
  return effects[at].failed || *sum == 0 && returns_status ? 0 : score + 1;
}

enum { OBSERVER_TRIES = 3, MAX_OBSERVERS = 4 };
static int observer_at, observer_score, lacks_checks, only_result;

static int still_observes(struct scenario *scenario) {
  return execute(scenario, FIRST) && leaked_blocks() == 0 && shown_by(scenario, observer_at, &(uint64_t){0}) >= MIN(observer_score, 10);
}

/* Whether it takes only an object, and hands out an item, as a heap or a queue does. */
static int gives_item(const struct operation *operation) {
  const struct parameter *output = &operation->parameters[operation->count == 1 ? RESULT : 1];
  return operation->count <= 2 && output->type == VOID_TYPE && output->role == (operation->count == 1 ? OBJECT : VARIABLE);
}

/* A call of such a function, with the object as its only one. */
int make_observer(const struct scenario *scenario, struct operation *operation, const struct object *object, struct step *step) {
  int found = 0;
  int is_getter = operation->count == 1 && operation->parameters[0].constant && library.types[operation->parameters[0].type].is_class;
  if (operation->purpose != CALL || !(is_getter || operation->successes[0]) || !(is_pure(operation) || gives_item(operation))) return 0;
  if (is_getter) step->operation = operation - library.operations;
  else copy_step(step, ANY_OF(operation->successes) ?: operation->successes[0]);
  step->times = 1, step->releases = 0;
  FOR_PARAMETERS(step) {
    struct parameter *parameter = &operation->parameters[k];
    if (!found && parameter->role == OBJECT && !parameter->initialises && takes_type(operation, parameter, object->parameter)) {
      step->arguments[k] = (struct argument){MADE, 0, object->id, object->part}, found = 1;
    } else if (parameter->role == DATA && !parameter->constant) {
      step->arguments[k] = (struct argument){.value = 256};
    } else if (step->arguments[k].mode == MADE || parameter->role == STREAM || (library.types[parameter->type].is_state && !library.types[parameter->type].field_count)) {
      return 0;
    } else if (parameter->role == DATA || parameter->role == ANY || (parameter->role == NUMBER && one_in(2))) {
      repeat_value(scenario, step, k);
      if (step->arguments[k].counted) step->arguments[k].value += below(3);
    } else if (parameter->role == NUMBER && parameter->domain == OPEN && step->arguments[k].value < 8) {
      step->arguments[k].value = below(4);
    }
  }
  return found && below(operation->observations) < 60 + 24 * operation->best_observations;
}

/* Returns the score of an observer at the end. It has little if the key step does not change what it shows. */
static int rate_observer(const struct scenario *scenario, int key, const struct step *step, int to_beat) {
  int body = body_size(scenario);
  uint64_t after, before;
  copy(&draft, scenario);
  draft.count = body;
  if (!insert_step(&draft, body, step) || !execute(&draft, FIRST) || draft.count <= body) return 0;
  int score = shown_by(&draft, body, &after);
  if (!is_pure(operation_of(step))) score -= score > 1;
  if (!after || 4 * score + 8 <= to_beat) return 0;
  for (int at = key; at < body; at++) {
    if (shown_by(&draft, at, &before) && before == after && (at > key || draft.steps[at].operation == step->operation)) return 0;
  }
  draft.count = key;
  insert_step(&draft, key, step)->releases = 1;
  if (!execute(&draft, QUICK) || draft.count == key) return score > 1 ? 4 * score : only_result;
  draft.steps[key].releases = 0;
  if (execute(&draft, FIRST) && (shown_by(&draft, key, &before), before != after)) return operation_of(step)->sees_changes = 1, 4 * score + 8;
  /* A getter that never changes, such as that of a version, says nothing about the call. */
  if (!operation_of(step)->sees_changes) return lacks_checks || only_result;
  return score / 4 + (lacks_checks || only_result) * 2;
}

int is_subject(const struct object *object) {
  const struct type *type = &library.types[object->type];
  return !type->is_data && !type->is_shown && (type->is_class || !object->parameter->by_value) && object->was_usable;
}

/* Adds the call that shows most of what the key step has done. */
static void add_observer(struct scenario *scenario, int key) {
  static struct scenario longer;
  struct object subjects[4];
  struct step best, step;
  int count = 0, best_score = 0, body = body_size(scenario);
  copy(&longer, scenario);
  longer.count = body;
  if (!execute(&longer, QUICK)) return;
  for (struct object *each = pool.objects + pool.count; each-- > pool.objects && count < COUNT(subjects);) {
    if (is_subject(each) && (!only_result || (each->id == scenario->steps[key].id && each->part == RESULT))) subjects[count++] = *each;
  }
  for (int i = 0; i < OBSERVER_TRIES * count * library.operation_count && may_shrink(); i++) {
    struct operation *called = &library.operations[i / count % library.operation_count];
    if ((called->count == 1 && i >= count * library.operation_count) || !make_observer(scenario, called, &subjects[i % count], &step)) continue;
    int score = rate_observer(scenario, key, &step, best_score);
    operation_of(&step)->observations++;
    if (score > best_score) best_score = score, best = step;
  }
  if (!best_score || !insert_step(&longer, body, &best) || !add_releases(&longer) || !is_stable(&longer)) return;
  operation_of(&best)->best_observations++;
  operation_of(&scenario->steps[key])->shows_effect |= best_score > 10;
  still_holds = still_observes, observer_at = body, observer_score = shown_by(&longer, body, &(uint64_t){0});
  if (observer_score > 8) shrink_arguments(&longer, body);
  if (serves_purpose(&longer) && is_stable(&longer)) copy(scenario, &longer);
}

/* Whether the key step returns an object of a class that no later step takes. */
static int ignores_result(const struct scenario *scenario, int key) {
  const struct parameter *returned = parameter_of(&scenario->steps[key], RESULT);
  for (const struct step *step = scenario->steps + key + 1; step < scenario->steps + body_size(scenario); step++) {
    FOR_PARAMETERS(step) {
      if (step->arguments[k].mode == MADE && step->arguments[k].from == scenario->steps[key].id) return 0;
    }
  }
  return returned->role == OBJECT && library.types[returned->type].is_class;
}

/* Notes which functions change the state, and whether a check of the same step sees more than their result. */
static void note_hidden_effects(const struct scenario *scenario) {
  for (int at = 0; at < scenario->count; at++) {
    struct operation *called = operation_of(&scenario->steps[at]);
    called->hides_effect |= effects[at].changes_state;
    called->shows_effect |= effects[at].frees || effects[at].callbacks > 0 || called->builds;
    for (struct observation *each = observer.current->all; each < observer.current->all + observer.current->count; each++) {
      called->shows_effect |= each->step == at && (each->part != RESULT || each->field != WHOLE || each->kind > NOT_NULL);
    }
  }
}

/* A table that hashes pointers may look stable in three layouts, but not in many. */
int ignores_addresses(struct scenario *scenario) {
  int same = execute(scenario, FIRST);
  uint64_t path = run.path;
  for (int i = 1; i <= 16 && same; i++) {
    heap.address_shift = mix(i) % (3 * ITEMS);
    same = execute(scenario, FIRST) && run.path == path;
  }
  heap.address_shift = 0;
  return same;
}

/* Prints the scenario of the last run as the current test. */
static void keep_test(struct scenario *scenario, int key, int is_example) {
  note_hidden_effects(scenario);
  print_test(scenario, key, current - tests, is_example);
  operation_of(&scenario->steps[key])->has_example |= is_example;
  struct entry *polished = pack(scenario);
  polished->cost = cost_of(scenario), polished->goal_count = run.touched_count;
  polished->goals = memcpy(share(run.touched_count * sizeof(int)), feedback.touched, run.touched_count * sizeof(int));
  current->polished = polished, current->is_plain = is_plain(scenario, key);
  current->key_operation = scenario->steps[key].operation, current->is_example = is_example;
}

static void polish_test(long work) {
  static struct scenario scenario, whole;
  unpack(&whole, current->entry);
  /* What was learnt since may have changed it. */
  if (!is_stable(&whole) && !(add_releases(&whole) && is_stable(&whole))) return;
  int count = 0;
  for (int i = 0; i < current->purpose_count; i++) {
    if (feedback.counts[current->purpose[i]]) current->purpose[count++] = current->purpose[i];
  }
  if ((current->purpose_count = count) == 0) return;
  copy(&scenario, &whole);
  still_holds = serves_purpose, allowed_flaws = run.failures + run.oddities, shrink_limit = worker.unshared_work + work / 2;
  shrink_all(&scenario);
  if (!may_shrink() && current->only_shows) return;
  if (!may_shrink()) NEXT(shared->unpolished);
  if (!is_stable(&scenario) && (copy(&scenario, &whole), !is_stable(&scenario))) return;
  int key = key_step(&scenario), has_effect = effects[key].changes_state;
  for (int i = 0; i < pool.count; i++) has_effect |= pool.objects[i].id == scenario.steps[key].id && !library.types[pool.objects[i].type].is_data && *pool.objects[i].variable;
  /* A call that changes nothing needs a check that says so. */
  lacks_checks = observer.current->count == 0 || observer.current->all[observer.current->count - 1].step < key;
  has_effect |= lacks_checks;
  /* Without a check, the test would be dropped. */
  shrink_limit = worker.unshared_work + MAX(work, lacks_checks * 4 * WORK_PER_PICK);
  for (int i = 0; i < MAX_OBSERVERS && has_effect && key < body_size(&scenario); i++) {
    observer_score = 0;
    add_observer(&scenario, key);
    lacks_checks = 0, has_effect = observer_score > 0 && observer_score < 12;
  }
  /* It is checked even if it is empty, or if other objects show more. */
  only_result = key < body_size(&scenario) && ignores_result(&scenario, key);
  if (only_result) shrink_limit = MAX(shrink_limit, worker.unshared_work + WORK_PER_PICK), add_observer(&scenario, key);
  only_result = 0;
  if (!ignores_addresses(&scenario) || !is_stable(&scenario)) return;
  int is_example = shows_success(&scenario, key);
  if ((current->only_shows && !is_example) || !is_stable(&scenario)) return;
  keep_test(&scenario, key, is_example);
}

void replay(void) {
  static struct scenario scenario;
  for (int next; (next = NEXT(shared->next_seed)) < seeds.count;) {
    make_seed(&scenario, next);
    if (is_stable(&scenario) && scenario.count) print_test(&scenario, 0, next, 0);
  }
}

static void *wanted_place;

static int still_faults(struct scenario *scenario) {
  return !execute(scenario, ZEROS) && fault_place() == wanted_place && run.step == scenario->count - 1 && is_ordinary_fault(scenario);
}

static void polish_fault(int index) {
  static struct scenario scenario;
  if (!(wanted_place = shared->faults[index].place)) return;
  tolerance.examined = wanted_place;
  unpack(&scenario, shared->faults[index].entry);
  still_holds = still_faults, shrink_limit = worker.unshared_work + 4 * WORK_PER_PICK;
  shrink_steps(&scenario);
  for (int at = scenario.count - 1; at >= 0; at--) shrink_arguments(&scenario, at);
  if (!still_faults(&scenario)) return;
  /* A string literal would have one more byte. */
  struct step *last = &scenario.steps[scenario.count - 1];
  FOR_PARAMETERS(last) {
    if (has_bytes(last, k) && (parameter_of(last, k)->type == BYTES_TYPE || parameter_of(last, k)->type == VOID_TYPE)) last->arguments[k].value = farkas_lengths[k];
  }
  print_fault(&scenario);
}

static void polish(void) {
  pid_t parent = getppid();
  for (int next; (next = NEXT(shared->next_test)) < test_count + MAX_FAULTS && getppid() == parent;) {
    long left = MAX(polish_end - now_millis(), 0) * settings.workers * WORK_PER_MILLI;
    if (next < test_count) current = &tests[next], polish_test(left / (test_count - next) * 2);
    else polish_fault(next - test_count), tolerance.examined = 0;
  }
}
