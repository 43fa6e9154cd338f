/* Gives each function one ordinary, successful use, and drops the tests of plain getters that other tests call. */
enum { MAX_DRAFTS = 1000, MAX_POLISHED = 3 };

/* The index of the last call of an operation before the releases; or -1. */
static int last_call(const struct entry *entry, const struct operation *operation) {
  const struct step *step = (void *)entry->steps;
  int last = -1;
  for (int i = 0; i < entry->count && !step->releases; i++, step = next_packed(step)) {
    if (operation_of(step) == operation) last = i;
  }
  return last;
}

/*
 * Makes a scenario that ends with a call. The first tries take the cheapest entries that fill an
 * output. The others add the call to any entry, whose objects may have a state that it changes.
 */
static int draft_example(struct scenario *scenario, struct operation *operation, int try) {
  for (int k = 0; k < operation->count + 2; k++) {
    const struct entry *entry = corpus.cheapest[goal_of_output(operation, k < operation->count ? k : RESULT + operation->count + 1 - k)];
    if (entry && try-- == 0) return unpack(scenario, entry), scenario->count = last_call(entry, operation) + 1;
  }
  for (int i = 0; i < 20; i++) {
    const struct entry *entry = pick_entry();
    if (entry->faults || entry->cost >= FAILURE_COST || !entry->count) continue;
    unpack(scenario, entry);
    scenario->count = body_size(scenario);
    if (!execute(scenario, QUICK)) continue;
    for (int k = 0; k < MAX(operation->count, 1); k++) {
      for (struct object *each = pool.objects; each < pool.objects + pool.count; each++) {
        if (operation->count && !fits(operation, &operation->parameters[k], each)) continue;
        add_call(scenario, scenario->count, operation - library.operations, 0, 0);
        return 1;
      }
    }
  }
  return 0;
}

/* Whether the last call of a scenario is worth a test. The last run is then that of the scenario with its releases. */
static int is_promising(struct scenario *scenario, const struct operation *operation) {
  purity.learns = 1;
  int runs = execute(scenario, FIRST), key = scenario->count - 1;
  purity.learns = 0;
  if (!runs || key < 0 || operation_of(&scenario->steps[key]) != operation || !succeeds(scenario, key)) return 0;
  int is_seen = effects[key].changes_state;
  for (int i = 0; i < observer.current->count; i++) is_seen |= observer.current->all[i].step == key && (observer.current->all[i].part != RESULT || !acts(operation));
  return (is_seen || operation->parameters[RESULT].role == OBJECT) && add_releases(scenario) && is_stable(scenario) && body_size(scenario) == key + 1;
}

/* The purpose of such a test is the path and the outputs of its last call, and that the call changes something. */
static void add_example(struct operation *operation, long work) {
  static struct scenario scenario;
  for (int try = 0, polished = 0; try < MAX_DRAFTS && polished < MAX_POLISHED && worker.unshared_work < work && !current->polished; try++) {
    if (!draft_example(&scenario, operation, try)) continue;
    scenario.steps[scenario.count - 1].times = 1;
    if (!is_promising(&scenario, operation)) continue;
    int key = body_size(&scenario) - 1;
    if (is_plain(&scenario, key)) return;
    *current = (struct test){pack(&scenario), 0, share(run.touched_count * sizeof(int)), .only_shows = 1};
    current->must_change = effects[key].changes_state, current->key_id = scenario.steps[key].id;
    for (int i = 0; i < run.touched_count; i++) {
      if (feedback.first_steps[feedback.touched[i]] == key && !is_detail(feedback.touched[i])) current->purpose[current->purpose_count++] = feedback.touched[i];
    }
    polished++, polish_test(work - worker.unshared_work);
  }
}

static void add_examples(void) {
  pid_t parent = getppid();
  for (int next; (next = NEXT(shared->next_example)) < library.operation_count && getppid() == parent;) {
    struct operation *operation = &library.operations[next];
    long left = MAX(polish_end - now_millis(), 0) * settings.workers * WORK_PER_MILLI;
    if (!operation->wanted || operation->purpose != CALL || !operation->admitted || operation->has_example || is_destructor(operation)) continue;
    current = example_of(next);
    add_example(operation, left / (library.operation_count - next) * 4);
  }
}

/* The tests have been printed. This prints the numbers of those that the suite can do without. */
static void drop_plain_tests(void) {
  int *users = share(library.goal_count * sizeof(int));
  for (struct test *each = tests; each < end_of_tests(); each++) {
    /* A new test may do all that an earlier test of its function does. */
    each->is_plain |= (!each->is_example && example_of(each->key_operation)->polished) || effect_test_of(each->key_operation)->polished;
    for (int i = 0; each->polished && each->polished->cost < FAILURE_COST && i < each->polished->goal_count; i++) users[each->polished->goals[i]]++;
  }
  for (struct test *each = tests + test_count; each-- > tests;) {
    int is_needed = !each->polished || !each->is_plain || each->polished->cost >= FAILURE_COST;
    for (int i = 0; i < each->purpose_count; i++) is_needed |= users[each->purpose[i]] < 2;
    if (is_needed) continue;
    /* The tests that take its place must stay. */
    for (int i = 0; i < each->purpose_count; i++) users[each->purpose[i]] = 0;
    for (struct test *other = tests; other < each; other++) {
      for (int i = 0; other->polished && other->is_plain && i < other->polished->goal_count; i++) other->is_plain = users[other->polished->goals[i]] != 0;
    }
    for (int i = 0; i < each->polished->goal_count; i++) users[each->polished->goals[i]] -= users[each->polished->goals[i]] > 0;
    each->polished = 0;
    print_dropped(each - tests);
  }
}

/* The new tests follow the others. */
static void take_new_tests(void) {
  for (struct test *each = tests + test_count, *end = end_of_tests(); each < end; each++) {
    if (each->polished) tests[test_count++] = *each;
  }
}

/* Whether tests of the interface cannot show what a function does. In C, direct tests then set its state. */
int is_unseen(const struct operation *operation) {
  int role = operation->parameters[RESULT].role;
  int has_only_defaults = operation->wanted && operation->admitted && role != NOTHING && !corpus.cheapest[goal_of_output(operation, RESULT + 1)];
  if (!language.is_cpp && has_only_defaults && !acts(operation)) return 1;
  return operation->hides_effect && !operation->shows_effect;
}
