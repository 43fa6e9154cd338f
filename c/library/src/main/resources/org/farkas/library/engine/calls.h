/* Inserts, deletes and rewires the calls of a scenario. */
enum { MAX_BODY = 32, MAX_DEPTH = 3, WARM_UP_RUNS = 30000 };

static struct entry *pick_entry(void);
static int add_call(struct scenario *scenario, int at, int operation, const struct step *model, int depth);

/* The effects of the parent's steps, by their ids. */
static struct effect parent_effects[64];

static int is_usable(const struct operation *operation) {
  const struct type *made = &types[operation->parameters[RESULT].type];
  return operation->purpose != ZEROED || (made->written == 0 && shared->runs > WARM_UP_RUNS);
}

/* Finds a random object that an earlier step makes; later ones are more likely. */
static int choose_object(const struct scenario *scenario, int at, struct step *step, int k) {
  int weights = 0;
  for (int i = 0; i < at; i++) {
    const struct step *maker = &scenario->steps[i];
    for (int n = 0, count = operation_of(maker)->count; n <= count; n++) {
      int part = n == count ? RESULT : n;
      if ((part == RESULT || maker->arguments[part].mode == VALUE)
          && takes_type(operation_of(step), parameter_of(step, k), parameter_of(maker, part)) && below(weights += 4 + i) < 4 + i) {
        step->arguments[k] = (struct argument){MADE, 0, maker->id, part};
      }
    }
  }
  return weights > 0;
}

/* Modes that have mostly faulted become rare. */
static int dares(const struct parameter *parameter, enum mode mode) {
  return below(parameter->tries[mode] + 2) >= parameter->faults[mode] || one_in(50);
}

static int can_be_new(const struct parameter *parameter) {
  return types[parameter->type].size > 0 && !types[parameter->type].is_class && !parameter->constant && !parameter->by_value;
}

/* Inserts a call that makes an object for a parameter. Returns the new position of its user. */
static int add_producer(struct scenario *scenario, int at, struct step *user, int k, int depth) {
  struct parameter *needed = parameter_of(user, k);
  struct step model = {.times = 1};
  int weights = 0, part = 0;
  for (struct operation *each = operations; each < operations + operation_count; each++) {
    int needs_one = 0;
    for (int n = 0; n <= each->count; n++) {
      struct parameter *made = &each->parameters[n == each->count ? RESULT : n];
      if (!is_a(made->type, needed->type) || !takes_type(operation_of(user), needed, made) || !is_usable(each)) continue;
      if (n < each->count && made->role != VARIABLE && !made->initialises) {
        needs_one = 1;
        continue;
      }
      int weight = each->purpose == FIXTURE ? 200 : needs_one ? 1 : each->successes[0] ? 16 : 4;
      /* A class has many getters, and few ways to a new object. */
      if (types[made->type].is_class && each->count && each->parameters[0].role == OBJECT && (depth > 0 || each->parameters[0].constant)) weight = needs_one ? one_in(8) : 1;
      if (below(weights += weight) < weight) model.operation = each - operations, part = made - each->parameters;
    }
  }
  if (!weights || depth >= MAX_DEPTH) return at;
  FOR_PARAMETERS(&model) model.arguments[k].mode = k == part ? VALUE : UNSET;
  int next = add_call(scenario, at, model.operation, &model, depth + 1);
  if (next > at) user->arguments[k] = (struct argument){MADE, 0, scenario->steps[next - 1].id, part};
  return next;
}

/* Takes the value of a similar argument, such as a key that another call has used. */
static int repeat_value(const struct scenario *scenario, struct step *step, int at) {
  const struct parameter *parameter = parameter_of(step, at);
  int found = 0;
  for (const struct step *other = scenario->steps; other < scenario->steps + scenario->count; other++) {
    FOR_PARAMETERS(other) {
      const struct parameter *its = parameter_of(other, k);
      const struct argument *argument = &other->arguments[k];
      if (its->role == parameter->role && its->type == parameter->type && its->bits == parameter->bits && its->is_signed == parameter->is_signed
          && (argument->mode == ITEM || (argument->mode == VALUE && its->constant == parameter->constant))
          && is_allowed(parameter, argument->value) && one_in(++found)) {
        step->arguments[at] = *argument;
      }
    }
  }
  return found;
}

/* A call often asks for something that an earlier one has read from a file. */
static int take_word_of_file(const struct scenario *scenario, int at, struct argument *argument) {
  const struct argument *file = 0;
  int found = 0;
  for (const struct step *step = scenario->steps; step < scenario->steps + at; step++) {
    FOR_PARAMETERS(step) file = step->arguments[k].mode == IN_FILE && one_in(++found) ? &step->arguments[k] : file;
  }
  if (!file || one_in(2)) return 0;
  int start = below(file->size), end = start;
  while (start > 0 && is_in_word(file->bytes[start - 1])) start--;
  while (end < file->size && is_in_word(file->bytes[end])) end++;
  splice(argument, 0, 0, file->bytes + start, end - start);
  return 1;
}

static int new_object(struct scenario *scenario, int at, struct step *step, int k, int depth) {
  struct parameter *parameter = parameter_of(step, k);
  int may_be_new = can_be_new(parameter) && operation_of(step)->purpose == CALL;
  if (may_be_new && (parameter->initialises ? !one_in(3) : one_in(types[parameter->type].written ? 12 : 2) && dares(parameter, VALUE))) return at;
  int found = choose_object(scenario, at, step, k);
  for (int other = 0; other < k; other++) found &= memcmp(&step->arguments[other], &step->arguments[k], 4) != 0;
  if (!found || one_in(8)) at = add_producer(scenario, at, step, k, depth);
  if (step->arguments[k].mode != MADE && !may_be_new) step->arguments[k].mode = parameter->by_value ? MADE : NULL_VALUE;
  return at;
}

/* Chooses an argument for a step that will stand at a position. Returns its new position. */
static int new_argument(struct scenario *scenario, int at, struct step *step, int k, int depth) {
  struct parameter *parameter = parameter_of(step, k);
  struct argument *argument = &step->arguments[k];
  int role = parameter->role, purpose = operation_of(step)->purpose;
  int null_odds = purpose != LITERAL ? 16 : role == CALLBACK ? 40 : role == DATA && parameter->partner >= 0 ? 6 : 2;
  *argument = (struct argument){VALUE};
  if (role == NOTHING || (role >= DATA && role != END && purpose <= LITERAL && !parameter->by_value && one_in(null_odds) && dares(parameter, NULL_VALUE))) {
    argument->mode = NULL_VALUE;
    return at;
  }
  if (parameter->is_path && !one_in(8)) {
    argument->mode = IN_FILE;
    splice_text(argument, &types[TEXT_TYPE], 0, 0, sample_count && !one_in(4) ? new_sample() : new_text());
    return at;
  }
  if (role == DATA && parameter->type == TEXT_TYPE && parameter->constant && take_word_of_file(scenario, at, argument)) return at;
  if ((role == NUMBER || role == DATA || role == ANY) && one_in(role == NUMBER ? 4 : 3) && repeat_value(scenario, step, k)) return at;
  switch (role) {
    case NUMBER: case REAL: case CELL:
      argument->value = (role == CELL || purpose == LITERAL) && !one_in(role == CELL ? 4 : 2) ? 0 : new_number(parameter);
      /* The sizes of a configuration must often divide each other. */
      if (purpose == LITERAL && role == NUMBER && parameter->domain == OPEN && argument->value && !one_in(4)) argument->value = fitted(parameter, 1 << below(10));
      break;
    case CALLBACK: argument->value = any_choice(parameter); break;
    case OBJECT: return new_object(scenario, at, step, k, depth);
    case VARIABLE:
      if (one_in(2)) choose_object(scenario, at, step, k);
      break;
    case ANY:
      if (one_in(3) && dares(parameter, MADE) && choose_object(scenario, at, step, k)) break;
      if (!one_in(8) && dares(parameter, ITEM)) {
        *argument = (struct argument){ITEM, .value = 1 + below(one_in(3) ? 40 : 4)};
        break;
      }
      if (one_in(2) && (at = add_producer(scenario, at, step, k, depth), argument->mode == MADE)) break;
      /* falls through */
    case DATA:
      if (one_in(parameter->constant ? 3 : 8) && choose_object(scenario, at, step, k)) break;
      if (!parameter->constant && one_in(4) == is_input(parameter)) {
        argument->value = new_capacity();
        break;
      } /* falls through */
    case STREAM:
      if (role != STREAM || one_in(2)) splice_text(argument, &types[parameter->type], 0, 0, new_text());
  }
  return at;
}

/* Inserts a call after the calls that it needs. Returns the position after it. */
static int add_call(struct scenario *scenario, int at, int operation, const struct step *model, int depth) {
  struct step step = {operation, model ? model->times : 1};
  struct operation *called = &operations[operation];
  const struct step *known = one_in(3) && called->use_count ? &examples[called->uses[below(called->use_count)]]
      : one_in(called->purpose == LITERAL ? 8 : 2) ? 0 : ANY_OF(called->successes);
  if (scenario->count >= MAX_BODY) return at;
  FOR_PARAMETERS(&step) {
    const struct step *source = model && model->arguments[k].mode != UNSET ? model : known;
    int mode = source ? source->arguments[k].mode : UNSET;
    if (mode != UNSET && mode != MADE) step.arguments[k] = source->arguments[k];
    else if (mode == MADE && source == model && source->arguments[k].size) step.arguments[k] = source->arguments[k], step.arguments[k].size = 0;
    else at = new_argument(scenario, at, &step, k, depth);
  }
  return at + (insert_step(scenario, at, &step) != 0);
}

static int uses_object_of(const struct scenario *scenario, int at, int operation) {
  struct step step;
  step.operation = operation;
  FOR_PARAMETERS(&step) {
    int role = parameter_of(&step, k)->role;
    if ((role == OBJECT || role == VARIABLE || (role == DATA && one_in(4))) && choose_object(scenario, at, &step, k)) return 1;
  }
  return 0;
}

/* Prefers the call that follows in an example, and then one that can use an object. */
static int add_any_call(struct scenario *scenario, int at) {
  struct operation *before = at > 0 ? operation_of(&scenario->steps[at - 1]) : 0;
  if (before && before->use_count && one_in(5)) {
    struct step *next = &examples[(before->uses[below(before->use_count)] + 1) % example_count];
    return add_call(scenario, at, next->operation, next, 0);
  }
  int related = before && !one_in(8);
  for (int tries = 0; tries < 200; tries++) {
    int chosen = below(operation_count), purpose = operations[chosen].purpose;
    if (purpose == FEED || ((purpose == CALL || purpose == FIXTURE) && (!related || tries > 100 || uses_object_of(scenario, at, chosen)))) {
      return add_call(scenario, at, chosen, 0, 0);
    }
  }
  return at;
}

static void make_seed(struct scenario *scenario, int seed) {
  byte ids[256] = {0};
  scenario->count = 0;
  for (int i = seed_starts[seed]; i < seed_starts[seed + 1]; i++) {
    struct step model = examples[i];
    FOR_PARAMETERS(&model) {
      /* A size tells add_call() that the reference is valid in this scenario. */
      if (model.arguments[k].mode == MADE) model.arguments[k].from = ids[model.arguments[k].from], model.arguments[k].size = 1;
    }
    add_call(scenario, scenario->count, model.operation, &model, 0);
    ids[(byte)(i - seed_starts[seed])] = scenario->steps[scenario->count - 1].id;
  }
}

/* Lets one allocation or callback of a step fail, in place of any other. */
static void inject_failure(struct scenario *scenario) {
  for (int i = scenario->count - 1; i > 0; i--) {
    if (injects_failure(&scenario->steps[i - 1]) && !one_in(8)) remove_step(scenario, i - 1);
  }
  int at = MAX(below(scenario->count), below(scenario->count));
  struct effect effect = parent_effects[scenario->steps[at].id];
  int purpose = below(effect.allocations + MAX(effect.callbacks, 0)) < effect.allocations ? FAIL_ALLOCATION : FAIL_CALLBACK;
  int count = purpose == FAIL_ALLOCATION ? effect.allocations : effect.callbacks;
  for (int i = operation_count - 1; i >= 0 && count > 0; i--) {
    if (operations[i].purpose == purpose) {
      struct step step = {i, 1, .arguments = {{.value = 1 + below(count)}}};
      if (purpose == FAIL_CALLBACK) step.arguments[1].value = one_in(2) ? -1 : any_choice(parameter_of(&step, 1));
      insert_step(scenario, at, &step);
      return;
    }
  }
}

/* Inserts the last steps of another entry. They use this scenario's objects in place of those that they lack. */
static void cross(struct scenario *scenario, int at) {
  static struct scenario other;
  byte ids[256];
  memset(ids, 255, sizeof ids);
  unpack(&other, pick_entry());
  for (int count = body_size(&other), i = below(count); i < count && scenario->count < MAX_BODY; i++) {
    struct step *step = &other.steps[i];
    FOR_PARAMETERS(step) step->arguments[k].from = ids[step->arguments[k].from];
    ids[step->id] = insert_step(scenario, at++, step)->id;
  }
}

static text other_data(int type) {
  const struct entry *entry = shared->entry_count ? pick_entry() : &(struct entry){0};
  const struct step *step = (void *)entry->steps;
  text chosen = {0};
  for (int i = 0, sizes = 0; i < entry->count; i++, step = (void *)step + packed_size(step)) {
    FOR_PARAMETERS(step) {
      int size = step->arguments[k].size;
      if (has_bytes(step, k) && parameter_of(step, k)->type == type && below(sizes += size) < size) chosen = (text){step->arguments[k].bytes, size};
    }
  }
  return chosen;
}

/* Chooses an argument; longer data is more likely. Returns the position of its step, or -1. */
static int choose_argument(const struct scenario *scenario, int favoured_id, int *index) {
  int weights = 0, at = -1;
  for (int i = 0; i < scenario->count; i++) {
    const struct step *step = &scenario->steps[i];
    FOR_PARAMETERS(step) {
      int role = parameter_of(step, k)->role;
      int weight = role == NOTHING || role == LENGTH || role == END ? 0
          : has_bytes(step, k) ? 12 + 3 * MIN(step->arguments[k].size, 40) : role == NUMBER ? 6 : 2;
      weight *= (step->id == favoured_id ? 4 : 1) * (operation_of(step)->purpose == LITERAL ? 1 : 3);
      if (below(weights += weight) < weight) at = i, *index = k;
    }
  }
  return at;
}

static void change_argument(struct scenario *scenario) {
  int k, at = choose_argument(scenario, -1, &k);
  if (at < 0) return;
  struct step *step = &scenario->steps[at], changed;
  struct parameter *parameter = parameter_of(step, k);
  if (has_bytes(step, k) && !one_in(16)) {
    change_data(&step->arguments[k], parameter, one_in(2) ? other_data(parameter->type) : (text){0});
  } else if (parameter->role == NUMBER && !one_in(6)) {
    step->arguments[k].value = changed_number(parameter, step->arguments[k].value);
  } else {
    copy_step(&changed, step);
    at = new_argument(scenario, at, &changed, k, 0);
    copy_step(&scenario->steps[at], &changed);
  }
}

static void follow_comparison(struct scenario *scenario) {
  for (int tries = 0; tries < 12 && recorded_count; tries++) {
    struct comparison *chosen = recorded[below(recorded_count)];
    for (int more = below(12); more > 0 && !chosen->near; more--) chosen = recorded[below(recorded_count)];
    int k, at = choose_argument(scenario, chosen->id, &k);
    if (at < 0 || apply_comparison(&scenario->steps[at], k, chosen)) return;
  }
}

/* Calls another function with the arguments that fit it. */
static void replace_call(struct scenario *scenario, int at) {
  struct step old, model = {.times = 1};
  int best = 0;
  copy_step(&old, &scenario->steps[at]);
  for (int tries = 0; tries < 12; tries++) {
    struct step each = {below(operation_count), old.times};
    unsigned taken = 0;
    if (operation_of(&each)->purpose != CALL || each.operation == old.operation) continue;
    FOR_PARAMETERS(&each) {
      struct parameter *to = parameter_of(&each, k);
      each.arguments[k].mode = UNSET;
      for (int n = 0; n < operation_of(&old)->count && each.arguments[k].mode == UNSET; n++) {
        struct parameter *from = parameter_of(&old, n);
        struct argument *given = &old.arguments[n];
        if (taken >> n & 1 || from->role != to->role || from->constant != to->constant || from->by_value != to->by_value || to->role == CALLBACK) continue;
        if (given->mode == IN_FILE && !to->is_path) continue;
        if (from->type == to->type && from->bits == to->bits && from->is_signed == to->is_signed && is_allowed(to, given->value)) {
          each.arguments[k] = *given, each.arguments[k].size |= given->mode == MADE, taken |= 1 << n;
        } else if (has_bytes(&old, n) && types[from->type].size == 1) {
          each.arguments[k].mode = VALUE, taken |= 1 << n;
          splice_text(&each.arguments[k], &types[to->type], 0, 0, (text){given->bytes, given->size});
        }
      }
    }
    if (__builtin_popcount(taken) > best) best = __builtin_popcount(taken), model = each;
  }
  if (best) remove_step(scenario, at), add_call(scenario, at, model.operation, &model, 0);
}

/* Passes the data of a call in two calls, as a stream arrives. */
static void split_call(struct scenario *scenario) {
  int k, at = choose_argument(scenario, -1, &k);
  struct step first;
  if (at < 0 || !has_bytes(&scenario->steps[at], k)) return;
  copy_step(&first, &scenario->steps[at]);
  int width = types[parameter_of(&first, k)->type].size;
  first.arguments[k].size = below(first.arguments[k].size / width) * width;
  splice(&scenario->steps[at].arguments[k], 0, first.arguments[k].size, 0, 0);
  insert_step(scenario, at, &first);
}

static void repeat_call(struct step *step) {
  step->times = one_in(5) ? 1 : one_in(12) ? 1 + below(MAX_TIMES) : 2 + below(1 + below(36));
  FOR_PARAMETERS(step) {
    struct argument *each = &step->arguments[k];
    each->counted = each->mode == ITEM ? !one_in(4) : parameter_of(step, k)->role == NUMBER && one_in(2);
  }
}

enum mutation { CHANGE, COMPARE, INSERT, APPEND, DELETE, REPLACE, DUPLICATE, MOVE, REPEAT, CROSS, SPLIT, FAIL, MUTATIONS };

static void mutate(struct scenario *scenario, enum mutation mutation) {
  int at = below(scenario->count), later = MAX(at, below(scenario->count)) + 1;
  struct step step;
  if (scenario->count >= MAX_BODY && mutation > COMPARE) mutation = DELETE;
  switch (scenario->count == 0 ? APPEND : mutation) {
    case CHANGE: change_argument(scenario); break;
    case COMPARE: follow_comparison(scenario); break;
    case INSERT: add_any_call(scenario, at + below(2)); break;
    case APPEND: do add_any_call(scenario, scenario->count); while (one_in(2)); break;
    case DELETE: remove_step(scenario, at); break;
    case REPLACE: replace_call(scenario, later - 1); break;
    case DUPLICATE:
      for (int count = 1 + below(MIN(later - at, 4)); count > 0; count--, at++) {
        copy_step(&step, &scenario->steps[at]);
        FOR_PARAMETERS(&step) {
          if (parameter_of(&step, k)->role <= ANY && one_in(2)) new_argument(scenario, later, &step, k, MAX_DEPTH);
        }
        insert_step(scenario, later++, &step);
      }
      break;
    case MOVE:
      copy_step(&step, &scenario->steps[at]);
      remove_step(scenario, at);
      insert_step(scenario, below(scenario->count + 1), &step)->id = step.id;
      break;
    case REPEAT: repeat_call(&scenario->steps[at]); break;
    case CROSS: if (shared->entry_count) cross(scenario, later); break;
    case SPLIT: split_call(scenario); break;
    default: inject_failure(scenario);
  }
}
