/* Gives each function one ordinary, successful use, and drops the tests of plain getters that other tests call. */
enum { EXAMPLE_TRIES = 8 };

/* The index of the last call of an operation before the releases; or -1. */
static int last_call(const struct entry *entry, const struct operation *operation) {
  const struct step *step = (void *)entry->steps;
  int last = -1;
  for (int i = 0; i < entry->count && !step->releases; i++, step = (void *)step + packed_size(step)) {
    if (operation_of(step) == operation) last = i;
  }
  return last;
}

/* The first tries take the cheapest entries that fill an output, and the others any that calls the function. */
static const struct entry *entry_for_example(const struct operation *operation, int try) {
  for (int k = 0; k < operation->count + 2; k++) {
    const struct entry *entry = cheapest[goal_of_output(operation, k < operation->count ? k : RESULT + operation->count + 1 - k)];
    if (entry && try-- == 0) return entry;
  }
  for (int count = MIN(shared->entry_count, MAX_ENTRIES), start = below(count), i = 0; i < count; i++) {
    const struct entry *entry = shared->entries[(start + i) % count];
    if (entry && !entry->faults && entry->cost < FAILURE_COST && last_call(entry, operation) >= 0) return entry;
  }
  return 0;
}

/* The purpose of such a test is the path and the outputs of its last call. Returns 0 if further tries are pointless. */
static int try_example(struct operation *operation, const struct entry *entry, long work) {
  static struct scenario scenario;
  int key = entry ? last_call(entry, operation) : -1;
  if (key < 0) return entry != 0;
  unpack(&scenario, entry);
  scenario.count = key + 1, scenario.steps[key].times = 1;
  if (!add_releases(&scenario) || !is_stable(&scenario) || body_size(&scenario) != key + 1 || !succeeds(&scenario, key)) return 1;
  if (is_plain(&scenario, key)) return 0;
  *current = (struct test){pack(&scenario), 0, share(run.touched_count * sizeof(int)), .only_shows = 1};
  for (int i = 0; i < run.touched_count; i++) {
    if (first_steps[touched[i]] == key && !is_detail(touched[i])) current->purpose[current->purpose_count++] = touched[i];
  }
  polish_test(work);
  return !current->polished;
}

static void add_examples(void) {
  pid_t parent = getppid();
  for (int next; (next = NEXT(shared->next_example)) < operation_count && getppid() == parent;) {
    struct operation *operation = &operations[next];
    long share = MAX(polish_end - now_millis(), 0) * settings.workers * WORK_PER_MILLI / (operation_count - next) * 4;
    if (!operation->wanted || operation->purpose != CALL || !operation->admitted || operation->has_example) continue;
    current = &tests[test_count + next];
    for (int try = 0; try < EXAMPLE_TRIES && unshared_work < share; try++) {
      if (!try_example(operation, entry_for_example(operation, try), share - unshared_work)) break;
    }
  }
}

/* The tests have been printed. This prints the numbers of those that the suite can do without. */
static void drop_plain_tests(void) {
  int *users = share(goal_count * sizeof(int)), dropped = 0;
  for (struct test *each = tests; each < tests + test_count + operation_count; each++) {
    for (int i = 0; each->polished && each->polished->cost < FAILURE_COST && i < each->polished->goal_count; i++) users[each->polished->goals[i]]++;
  }
  PRINT("{\"dropped\":[");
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
    PRINT("%s%ld", dropped++ ? "," : "", each - tests);
  }
  PRINT("]");
  end_line();
}

/* The new tests follow the others. */
static void take_examples(void) {
  for (struct test *each = tests + test_count, *end = each + operation_count; each < end; each++) {
    if (each->polished) tests[test_count++] = *each;
  }
}

/* Whether tests of the interface cannot show what a function does. In C, direct tests then set its state. */
static int is_unseen(const struct operation *operation) {
#ifndef FARKAS_CPP
  int role = operation->parameters[RESULT].role;
  int has_only_defaults = operation->wanted && operation->admitted && role != NOTHING && !cheapest[goal_of_output(operation, RESULT + 1)];
  if (has_only_defaults && !acts(operation)) return 1;
#endif
  return operation->hides_effect && !operation->shows_effect;
}
