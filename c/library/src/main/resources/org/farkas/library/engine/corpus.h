/* The corpus holds the cheapest scenario for each feature. */
#include <time.h>

enum { WORK_PER_MILLI = 40000, WORK_PER_PICK = 120000, FAILURE_COST = 2000, ODDITY_COST = 300, GOALS_PER_TEST = 4 };

static struct entry **holders;  /* by feature */
static unsigned *refusals;      /* by feature: how often its scenarios leaked or were unstable */
static byte *before_assertions; /* by goal: whether a run has reached it and then failed an assertion */

/* A worker that no longer looks at the clock is ended, and so replaced. Zero outside workers. */
static int stuck_seconds;

static long now_millis(void) {
  static long start;
  struct timespec time;
  if (stuck_seconds) alarm(stuck_seconds);
  __sync_fetch_and_add(&shared->work, unshared_work);
  unshared_work = 0;
  if (settings.counted) return shared->work / WORK_PER_MILLI;
  clock_gettime(CLOCK_MONOTONIC, &time);
  long now = time.tv_sec * 1000 + time.tv_nsec / 1000000;
  return now - (start = start ?: now);
}

static int feature_of(int goal) {
  unsigned count = counts[goal];
  return goal * BUCKETS + (count > 1) + (count > 2) + (count > 4) + (count > 12) + (count > 60);
}

static int is_wanted(int goal) { return goal < slot_count ? wanted[goal] : !is_detail(goal); }

/* What the scenario of the last run costs a reader. */
static int cost_of(const struct scenario *scenario) {
  int cost = ODDITY_COST * run.oddities + 40 * run.failures + run.work / 2000;
  for (const struct step *step = scenario->steps, *end = step + body_size(scenario); step < end; step++) {
    cost += 20 + (step->times > 1) * 30 + injects_failure(step) * FAILURE_COST;
    FOR_PARAMETERS(step) {
      const struct argument *each = &step->arguments[k];
      if (has_bytes(step, k)) cost += each->size / types[parameter_of(step, k)->type].size + each->value / 256 + (each->value && is_input(parameter_of(step, k))) * 40;
      if (parameter_of(step, k)->role == NUMBER && parameter_of(step, k)->domain == OPEN && labs(each->value) > 1024) cost += 60;
      if (each->mode == NULL_VALUE && operation_of(step)->purpose == CALL) cost += k == 0 ? 120 : 30;
    }
  }
  return cost;
}

static void add_entry(struct entry *entry) {
  int index = NEXT(shared->entry_count);
  shared->entries[index % MAX_ENTRIES] = entry;
}

/* Of a few entries, the one that has had the least work for what it holds. */
static struct entry *pick_entry(void) {
  static struct entry empty;
  struct entry *best = &empty;
  long least = INT64_MAX;
  for (int tries = 0, found = 0, count = MIN(shared->entry_count, MAX_ENTRIES); tries < 40 && found < 4; tries++) {
    struct entry *each = shared->entries[one_in(6) ? count - 1 - below(MIN(count, 30)) : below(count)];
    if (!each || (each->faults ? cheapest[each->goals[0]] != 0 : each->owned <= 0 && each->owned_goals <= 0)) continue;
    long spent = (each->spent + WORK_PER_PICK) * (each->owned_goals > 0 || each->faults ? 1 : 4) * (each->cost >= FAILURE_COST ? 4 : 1);
    if (each->reaches_change) spent /= 8;
    if (found++, spent < least) least = spent, best = each;
  }
  return best;
}

/* The features that a scenario must keep. */
static int *needed, needed_count;

static int has_features(struct scenario *scenario) {
  if (!execute(scenario, QUICK)) return 0;
  for (int i = 0; i < needed_count; i++) {
    if (!counts[needed[i] / BUCKETS] || feature_of(needed[i] / BUCKETS) < needed[i]) return 0;
  }
  return 1;
}

static void learn_from_success(const struct entry *entry) {
  const struct step *step = (void *)entry->steps;
  for (int i = 0; i < entry->count; i++, step = (void *)step + packed_size(step)) {
    struct operation *operation = operation_of(step);
    int has_null = 0;
    operation->admitted++, operation->changes += effects[i].changes_state;
    FOR_PARAMETERS(step) {
      struct object *made = find_object(step->id, k);
      has_null |= k == 0 && step->arguments[k].mode == NULL_VALUE && operation->purpose == CALL;
      if (made && made->role == OBJECT && made->state != EMPTY) {
        operation->parameters[k].initialises = 1;
        types[made->type].written = MAX(types[made->type].written, made->used);
      }
    }
    for (struct object *each = objects; each < objects + object_count; each++) {
      operation->builds |= each->id == step->id && each->state != EMPTY && *each->variable && types[each->type].is_state;
    }
    if (!effects[i].failed && entry->cost < FAILURE_COST) operation->callers[operation->callers[0] ? below(8) : 0] = entry;
    if (!effects[i].failed && !has_null) operation->successes[operation->successes[0] ? below(8) : 0] = step;
  }
  for (struct object *each = objects; each < objects + object_count; each++) {
    if (each->state == EMPTY || !*each->variable) continue;
    types[each->type].was_made = 1;
    for (int i = 0; i < types[each->type].base_count; i++) types[types[each->type].bases[i]].was_made = 1;
  }
  /* What one function writes, another may read. */
  for (struct observation *each = observing->all; each < observing->all + observing->count; each++) {
    if (each->kind >= IS_TEXT && each->kind <= HAS_CHECKSUM && each->field == WHOLE && each->size > 3 && each->size <= MAX_TEXT) {
      text *output = share(sizeof *output + each->size);
      *output = (text){memcpy(output + 1, each->bytes, each->size), each->size};
      shared->outputs[NEXT(shared->output_count) % COUNT(shared->outputs)] = output;
    }
  }
}

/* Stores the scenario of the last run. Returns the number of new goals. */
static int store(struct scenario *scenario, int cost) {
  struct entry *entry = pack(scenario);
  int gained = 0;
  entry->cost = cost, entry->goal_count = run.touched_count;
  entry->goals = memcpy(share(run.touched_count * sizeof(int)), touched, run.touched_count * sizeof(int));
  for (int i = 0; i < run.touched_count + needed_count; i++) {
    int feature = i < run.touched_count ? feature_of(touched[i]) : needed[i - run.touched_count], goal = feature / BUCKETS;
    struct entry *holder = holders[feature], *best = cheapest[goal];
    entry->reaches_change |= settings.compares && goal < slot_count && wanted[goal];
    if (!holder || cost < holder->cost) {
      if (holder) holder->owned--;
      holders[feature] = entry, entry->owned++;
    }
    if (counts[goal] && (!best || cost < best->cost)) {
      if (best) best->owned_goals -= !is_detail(goal);
      else gained += is_wanted(goal) || (settings.compares && !is_detail(goal));
      cheapest[goal] = entry, entry->owned_goals += !is_detail(goal);
    }
  }
  learn_from_success(entry);
  add_entry(entry);
  __sync_fetch_and_add(&shared->reached, gained);
  return gained;
}

static void count_modes(const struct step *step, int faults) {
  FOR_PARAMETERS(step) {
    struct parameter *parameter = parameter_of(step, k);
    int mode = step->arguments[k].mode;
    if (parameter->tries[mode] < 2000) parameter->tries[mode]++, parameter->faults[mode] += faults;
  }
}

/* A pointer to one number leads to an array if the call goes on after it. */
static void learn_array(const struct step *step) {
  FOR_PARAMETERS(step) {
    struct parameter *each = parameter_of(step, k);
    if (each->role == CELL && !each->by_value && each->partner < 0 && each->domain == OPEN && run.address == values[k].pointer + types[each->type].size) {
      each->was_cell = each->is_written = 1, each->role = DATA;
    }
  }
}

/* A number is the length of a buffer if the call stays inside with that length, and not with one more. */
static void learn_bound(struct scenario *scenario) {
  int at = run.step, buffer = -1, number = -1, found = 0;
  struct step *step = &scenario->steps[at];
  FOR_PARAMETERS(step) {
    struct parameter *each = parameter_of(step, k);
    if (has_bytes(step, k) && each->partner < 0 && (size_t)(run.address - values[k].pointer) <= (elements[k] + 1) * types[each->type].size) buffer = k;
    if (each->role == NUMBER && each->domain == OPEN && each->bound_votes < BOUND_VOTES && one_in(++found)) number = k;
  }
  if (buffer < 0 || number < 0 || elements[buffer] < 5) return;
  scenario->count = at + 1, step->times = 1;
  step->arguments[number].value = elements[buffer];
  if (!execute(scenario, QUICK)) return;
  step->arguments[number].value += 1 + types[parameter_of(step, buffer)->type].is_text;
  if (!execute(scenario, QUICK) && run.fault == BEYOND_ARGUMENT) parameter_of(step, number)->bound = buffer, parameter_of(step, number)->bound_votes++;
}

/* The linker puts this after the rest of the engine, and before the library. */
__attribute__((section(".text.zz"))) void end_of_engine(void) {}

/* The first address in the library. All faults after one unchecked allocation count as one. */
static void *fault_place(void) {
  int at = 0;
  while (at < MAX_FRAMES - 1 && run.frames[at] < (void *)end_of_engine) at++;
  return run.failed_allocation ?: run.frames[at];
}

/* Whether the last call has left a state, or a buffer whose end it was told. */
static int ignores_length(const struct step *step) {
  int found = 0, numbers = 0;
  FOR_PARAMETERS(step) numbers += parameter_of(step, k)->role == NUMBER && parameter_of(step, k)->domain == OPEN;
  FOR_PARAMETERS(step) {
    const struct parameter *each = parameter_of(step, k);
    found |= each->role == DATA && has_bytes(step, k) && elements[k] > 0
        && (each->partner >= 0 || (each->constant && types[each->type].is_text && step->arguments[k].value == 0))
        && (size_t)(run.address - values[k].pointer) <= (elements[k] + 1) * types[each->type].size;
  }
  FOR_PARAMETERS(step) {
    if (passed[k] && types[passed[k]->type].is_state && passed[k]->of_test && step->arguments[k].mode == MADE && run.address == values[k].pointer + passed[k]->size) return 1;
  }
  return found && !numbers;
}

/* Whether the fault of the last run needs no misuse that the search can see. */
static int is_ordinary_fault(const struct scenario *scenario) {
  const struct step *last = &scenario->steps[run.step];
  for (const struct step *step = scenario->steps; step <= last; step++) {
    int purpose = operation_of(step)->purpose;
    /* After a change, an object of a class mostly has preconditions that the search cannot see. */
    const struct parameter *first = parameter_of(step, 0);
    if (run.fault == NULL_POINTER && types[first->type].is_class && !first->constant && (step < last || step->times > 1)) return 0;
    if (purpose == ZEROED || purpose == FREE || (injects_failure(step) && step + 1 != last)) return 0;
    FOR_PARAMETERS(step) {
      struct parameter *each = parameter_of(step, k);
      int mode = step->arguments[k].mode;
      if (mode == NULL_VALUE ? run.fault == NULL_POINTER : each->role == ANY && mode != ITEM) return 0;
      if (each->role == OBJECT && mode == VALUE && !each->initialises) return 0;
    }
  }
  return !run.oddities && !run.failures && (run.fault <= INVALID_FREE || (run.fault == BEYOND_ARGUMENT && ignores_length(last)));
}

static void keep_fault(struct scenario *scenario) {
  int index = 0, cost = cost_of(scenario);
  while (index < MAX_FAULTS && shared->faults[index].place && shared->faults[index].place != fault_place()) index++;
  if (index < MAX_FAULTS && (!shared->faults[index].place || cost < shared->faults[index].cost)) {
    shared->faults[index].entry = pack(scenario), shared->faults[index].cost = cost, shared->faults[index].place = fault_place();
  }
}

/* Each assertion that a run passes brings a valid object nearer, so such runs are changed further. */
static void learn_from_fault(struct scenario *scenario) {
  int fresh = -1;
  if (run.step >= scenario->count) return;
  scenario->count = run.step + 1;
  count_modes(&scenario->steps[run.step], 1);
  /* After other calls, freed memory mostly means a misuse. */
  int is_first = run.step < 1 + injects_failure(scenario->steps);
  if ((is_first || (run.fault != USE_AFTER_FREE && run.fault != INVALID_FREE)) && is_ordinary_fault(scenario)) keep_fault(scenario);
  if (run.fault == ASSERTION && run.touched_count && !operation_of(&scenario->steps[run.step])->successes[1]) {
    int place = slot_count + hash((byte *)run.frames, 16) % NOTES;
    if (!before_assertions[place]) before_assertions[place] = 1, fresh = touched[run.touched_count - 1];
  }
  if (fresh >= 0) {
    struct entry *entry = pack(scenario);
    entry->faults = 1, entry->goals = share(sizeof(int)), entry->goals[0] = fresh;
    add_entry(entry);
  } else if (run.fault == BEYOND_ARGUMENT && one_in(8)) {
    learn_array(&scenario->steps[run.step]);
    learn_bound(scenario);
  }
}

static void compare_versions(const struct scenario *scenario);

/* Runs a scenario, and keeps it if it shows something new or is much cheaper. Returns the number of new goals. */
static int consider(struct scenario *scenario) {
  if (settings.compares) compare_versions(scenario);
  if (!execute(scenario, QUICK)) return shared->failed_runs++, learn_from_fault(scenario), 0;
  int cost = cost_of(scenario);
  needed_count = 0;
  for (int i = 0; i < run.touched_count; i++) {
    int goal = touched[i], feature = feature_of(goal);
    if (is_detail(goal) && (cheapest[goal] || cost >= FAILURE_COST)) continue;
    int is_better = !cheapest[goal] || cost * 4 < cheapest[goal]->cost * 3;
    if ((is_better || (!holders[feature] && cost < FAILURE_COST)) && one_in(1 << MIN(refusals[feature], 16))) needed[needed_count++] = is_better ? goal * BUCKETS : feature;
  }
  for (int i = 0; i < scenario->count; i++) count_modes(&scenario->steps[i], 0);
  if (!needed_count || shared->used > ARENA_BYTES / 4 * 3) return 0;
  for (int i = 0; i < needed_count; i++) refusals[feature_of(needed[i] / BUCKETS)]++;
  still_holds = has_features, shrink_limit = unshared_work + 20 * WORK_PER_PICK;
  shrink_steps(scenario);
  for (int i = 0; i < scenario->count; i++) {
    /* Later scenarios inherit the first valid configurations. */
    if (operation_of(&scenario->steps[i])->purpose == LITERAL && operation_of(&scenario->steps[i])->admitted < 40) shrink_numbers(scenario, i);
    FOR_PARAMETERS(&scenario->steps[i]) {
      if (has_bytes(&scenario->steps[i], k) && scenario->steps[i].arguments[k].size > 24) shrink_data(scenario, i, k, 6);
    }
  }
  execute(scenario, QUICK);
  cost = cost_of(scenario);
  if (!add_releases(scenario)) return shared->leaking++, 0;
  if (!is_stable(scenario)) return shared->unstable++, 0;
  return store(scenario, cost);
}

/* Mutations that have lately found goals for little work are chosen more often. */
static struct { double work, gains; } yields[MUTATIONS];

static enum mutation choose_mutation(void) {
  static const int shares[MUTATIONS] = {28, 16, 10, 12, 2, 5, 5, 1, 3, 6, 2, 10};
  double weights[MUTATIONS], sum = 0;
  int adapts = !one_in(3), chosen = 0;
  for (int i = 0; i < MUTATIONS; i++) sum += weights[i] = shares[i] * (adapts ? (yields[i].gains + 0.2) / (yields[i].work + 1e6) : 1);
  for (sum *= below(1 << 20) / (double)(1 << 20); chosen < MUTATIONS - 1 && (sum -= weights[chosen]) > 0;) chosen++;
  return chosen;
}

/* Notes the comparisons and effects of an entry, which guide its changes. */
static void trace_parent(struct scenario *parent, const struct entry *entry) {
  unpack(parent, entry);
  parent->count = body_size(parent);
  while (recorded_count) recorded[--recorded_count]->seen = 0;
  tracing = 1, execute(parent, QUICK), tracing = 0;
  for (int i = 0; i < parent->count; i++) parent_effects[parent->steps[i].id] = effects[i];
}

static void change_entry(struct entry *entry) {
  static struct scenario parent, child;
  trace_parent(&parent, entry);
  for (int runs = 0; unshared_work < WORK_PER_PICK || runs < 8; runs++) {
    enum mutation first = choose_mutation();
    long before = unshared_work;
    copy(&child, &parent);
    mutate(&child, first);
    for (int more = one_in(2) || first == FAIL ? 0 : 1 << below(3); more > 0; more--) {
      enum mutation next = one_in(2) ? first : choose_mutation();
      if (next != FAIL) mutate(&child, next);
    }
    yields[first].gains += consider(&child) > 0;
    yields[first].work += unshared_work - before;
  }
  entry->spent += unshared_work;
  for (int i = 0; i < MUTATIONS; i++) yields[i].work *= 0.998, yields[i].gains *= 0.998;
}

/* Each function gets a few calls, and each seed one run, between the changes of entries. */
static void try_seeds(void) {
  static struct scenario scenario;
  for (int rounds = 6 * operation_count; unshared_work < WORK_PER_PICK;) {
    int next = NEXT(shared->next_seed) % (rounds + seed_count);
    scenario.count = 0;
    if (next >= rounds) make_seed(&scenario, next - rounds);
    else if (operations[next % operation_count].purpose == CALL) add_call(&scenario, 0, next % operation_count, 0, 0);
    consider(&scenario);
  }
}

/* The time for all phases that the trial of so many tests leaves. */
static long usable_millis(long tests) { return MAX(settings.deadline_millis - tests * settings.millis_per_test, settings.deadline_millis / 3); }

/* A phase's part of that time, if the phases do not fit. */
static long shortened(long millis, long tests) {
  long all = settings.search_millis + settings.polish_millis + settings.strengthen_millis;
  return millis * MIN(usable_millis(tests), all) / all;
}

/* It has stalled when the last part of its time has added less than one goal in 200. */
static int has_ended(void) {
  long now = now_millis();
  if (shared->end && now >= shared->end) return 1;
  if (shared->reached > shared->reached_at_gain + shared->reached_at_gain / 200) shared->last_gain = now, shared->reached_at_gain = shared->reached;
  return now >= shortened(settings.search_millis, shared->reached / GOALS_PER_TEST) || now - shared->last_gain > settings.patience_millis + shared->last_gain / 3;
}

static void search(void) {
  for (pid_t parent = getppid(); !has_ended() && getppid() == parent;) {
    long before = started_runs;
    farkas_mutating = settings.compares && one_in(2);
    if (!shared->entry_count || one_in(shared->next_seed < 6 * operation_count + seed_count ? 2 : 24)) try_seeds();
    else change_entry(pick_entry());
    __sync_fetch_and_add(&shared->runs, started_runs - before);
  }
}
