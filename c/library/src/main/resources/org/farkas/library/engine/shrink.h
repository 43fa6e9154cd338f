/* Makes a scenario short and ordinary while a condition holds. */

static int (*still_holds)(struct scenario *);
static long shrink_limit; /* of unshared_work */
static struct scenario draft;
static int is_polishing; /* whether the search has ended, so that looks count for more than speed */

static int may_shrink(void) { return worker.unshared_work < shrink_limit; }

static int accept_draft(struct scenario *scenario) {
  if (!may_shrink() || !still_holds(&draft)) return 0;
  copy(scenario, &draft);
  return 1;
}

/* Removes a step with those that take its objects, which would otherwise get other objects. */
static int remove_with_users(struct scenario *scenario, int at) {
  uint64_t gone = 1ul << scenario->steps[at].id;
  copy(&draft, scenario);
  remove_step(&draft, at);
  for (int later = at; later < draft.count; later++) {
    const struct step *step = &draft.steps[later];
    int uses = 0;
    FOR_PARAMETERS(step) uses |= step->arguments[k].mode == MADE && gone >> step->arguments[k].from & 1;
    if (uses) gone |= 1ul << step->id, remove_step(&draft, later--);
  }
  return draft.count > 0 && draft.count < scenario->count - 1 && accept_draft(scenario);
}

void shrink_steps(struct scenario *scenario) {
  for (int at = scenario->count - 1; at >= 0 && scenario->count > 1; at = MIN(at, scenario->count) - 1) {
    copy(&draft, scenario);
    remove_step(&draft, at);
    if (accept_draft(scenario) || (is_polishing && remove_with_users(scenario, at))) continue;
    for (int less = scenario->steps[at].times - 1; less > 0 && at < scenario->count; less = MIN(less, scenario->steps[at].times - 1)) {
      copy(&draft, scenario);
      draft.steps[at].times -= less;
      if (!accept_draft(scenario)) less /= 2;
    }
  }
}

/* Whether an operation makes a variable of the class that another makes, from its first arguments. */
static int is_simpler_maker(const struct operation *simple, const struct operation *other) {
  const struct parameter *made = &simple->parameters[RESULT];
  int fits = made->by_value && made->type == other->parameters[RESULT].type && library.types[made->type].is_class && simple->count <= other->count;
  for (int k = 0; fits && k < simple->count; k++) fits = !memcmp(&simple->parameters[k], &other->parameters[k], __builtin_offsetof(struct parameter, choice_count));
  return fits && (simple->count < other->count || !other->parameters[RESULT].by_value);
}

/* An object of a class gets the constructor with the fewest arguments, and is a variable that the test need not delete. */
static void simplify_objects(struct scenario *scenario) {
  for (int at = 0; at < body_size(scenario); at++) {
    for (int other = 0; other < library.operation_count && at < scenario->count; other++) {
      if (!is_simpler_maker(&library.operations[other], operation_of(&scenario->steps[at]))) continue;
      copy(&draft, scenario);
      draft.steps[at].operation = other;
      for (int end = draft.count - 1; end > at && draft.steps[end].releases; end--) {
        if (draft.steps[end].arguments[draft.steps[end].releases - 1].from == draft.steps[at].id) remove_step(&draft, end);
      }
      accept_draft(scenario);
    }
  }
}

/* The steps keep their positions. */
static int try_argument(struct scenario *scenario, int at, int k, struct argument argument) {
  copy(&draft, scenario);
  draft.steps[at].arguments[k] = argument;
  if (!may_shrink() || !still_holds(&draft) || draft.count != scenario->count) return 0;
  copy(scenario, &draft);
  return 1;
}

static int try_value(struct scenario *scenario, int at, int k, long value) {
  struct argument argument = scenario->steps[at].arguments[k];
  return argument.value == value || (argument.value = value, try_argument(scenario, at, k, argument));
}

/* Removes ever smaller parts, down to a fraction of the data. Short data stays, because it shows more in results. */
void shrink_data(struct scenario *scenario, int at, int k, int fraction) {
  struct argument *now = &scenario->steps[at].arguments[k];
  const struct parameter *parameter = parameter_of(&scenario->steps[at], k);
  int width = library.types[parameter->type].size, least = 3 * width;
  if (now->sample) {
    for (int i = edit_count(now) - 1; i >= 0; i--) {
      struct argument fewer = *now;
      remove_edit(&fewer, i);
      try_argument(scenario, at, k, fewer);
    }
    return;
  }
  if (!is_input(parameter) && now->size && now->mode == VALUE) try_argument(scenario, at, k, (struct argument){.value = MAX(now->value, now->size / width)});
  if (now->value > 64 || parameter->constant) {
    for (int size = parameter->constant ? 0 : 64; size < now->value && !try_value(scenario, at, k, size);) size = MAX(2 * size, 16);
  }
  for (int part = now->size / width / 2; part > 0 && part * width * fraction >= now->size; part = part == 3 ? 2 : part / 2) {
    for (int start = now->size - part * width; start >= 0 && now->size - part * width >= least && may_shrink(); start -= part * width) {
      struct argument shorter = *now;
      splice(&shorter, start, part * width, 0, 0);
      try_argument(scenario, at, k, shorter);
    }
  }
}

static int is_printable(byte each) { return (each >= ' ' && each < 127) || each == '\n'; }

static void make_printable(struct scenario *scenario, int at, int k) {
  struct argument *now = &scenario->steps[at].arguments[k];
  const struct type *type = &library.types[parameter_of(&scenario->steps[at], k)->type];
  for (int i = 0; i < now->size && !now->sample && (type->size == 1 || type->is_text) && may_shrink(); i += type->size) {
    if (is_printable(now->bytes[i])) continue;
    struct argument plain = *now;
    splice(&plain, i, type->size, &(long){'a' + i / type->size % 26}, type->size);
    try_argument(scenario, at, k, plain);
  }
}

/* A text whose characters do not matter becomes a word, in all places that have it. */
static int use_word(struct scenario *scenario, int at, int k) {
  static const char *const plain[] = {"alpha", "beta", "gamma", "delta", "omega", "sigma", "kappa", "a"};
  const struct argument old = scenario->steps[at].arguments[k];
  const struct parameter *parameter = parameter_of(&scenario->steps[at], k);
  /* A finding shows the least input. */
  const char *word = plain[tolerance.examined ? COUNT(plain) - 1 : (2 * at + k) % (COUNT(plain) - 1)];
  if (parameter->type != TEXT_TYPE || !is_input(parameter) || old.value) return 0;
  for (int i = 0; i < COUNT(plain); i++) {
    if (old.bytes == (byte *)plain[i]) return 1;
  }
  copy(&draft, scenario);
  for (struct step *step = draft.steps; step < draft.steps + draft.count; step++) {
    for (int i = 0; i < operation_of(step)->count; i++) {
      struct argument *each = &step->arguments[i];
      int is_same = old.size && !old.sample ? each->size == old.size && has_bytes(step, i) && !memcmp(each->bytes, old.bytes, old.size) : each == &draft.steps[at].arguments[k];
      if (is_same && parameter_of(step, i)->type == TEXT_TYPE) each->bytes = (byte *)word, each->size = strlen(word), each->sample = 0;
    }
  }
  if (!may_shrink() || !still_holds(&draft) || draft.count != scenario->count) return 0;
  copy(scenario, &draft);
  return 1;
}

static void shrink_number(struct scenario *scenario, int at, int k) {
  const struct parameter *parameter = parameter_of(&scenario->steps[at], k);
  long *value = &scenario->steps[at].arguments[k].value;
  const long plain[] = {3 + k, 1, 0, 2, 8, 16, 64, 100, 256, 1000, 4096, -1, 100000};
  /* A zero mostly hides what the call does. */
  if (*value == 0 && parameter->role == NUMBER && parameter->domain == OPEN && operation_of(&scenario->steps[at])->purpose == CALL) try_value(scenario, at, k, 3);
  for (int i = 0; i < COUNT(plain) && parameter->domain == OPEN && (*value < 0 || *value > MAX(plain[i], 16)); i++) {
    if (fitted(parameter, plain[i]) == plain[i] && try_value(scenario, at, k, plain[i])) return;
  }
  for (int bit = 63; bit >= 0 && (parameter->domain == FLAGS || *value > 4096); bit--) {
    if (is_allowed(parameter, *value & ~(1l << bit))) try_value(scenario, at, k, *value & ~(1l << bit));
  }
}

void shrink_numbers(struct scenario *scenario, int at) {
  FOR_PARAMETERS(&scenario->steps[at]) {
    if (parameter_of(&scenario->steps[at], k)->role == NUMBER && !has_bytes(&scenario->steps[at], k) && !try_value(scenario, at, k, 0) && labs(scenario->steps[at].arguments[k].value) > 1024) {
      shrink_number(scenario, at, k);
    }
  }
}

static void shrink_arguments(struct scenario *scenario, int at) {
  struct step *step = &scenario->steps[at];
  FOR_PARAMETERS(step) {
    const struct parameter *parameter = parameter_of(step, k);
    int role = parameter->role, is_member = sets_members(operation_of(step)), mode = step->arguments[k].mode;
    if (mode == NULL_VALUE || role == LENGTH || role == END) continue;
    if (lists_elements(operation_of(step)) && role >= DATA && try_argument(scenario, at, k, (struct argument){NULL_VALUE})) continue;
    if (mode == IN_FILE && role == NUMBER && (shrink_data(scenario, at, k, MAX_DATA), make_printable(scenario, at, k), 1)) continue;
    if (is_member && role >= DATA && !parameter->by_value && try_argument(scenario, at, k, (struct argument){NULL_VALUE})) continue;
    if ((role == CELL || (is_composite(operation_of(step)) && role <= REAL)) && try_value(scenario, at, k, 0)) continue;
    if (role == ANY && mode != ITEM && try_argument(scenario, at, k, (struct argument){ITEM, .value = 1 + at})) continue;
    if (is_free_number(parameter)) shrink_number(scenario, at, k);
    if (role == DATA && mode == MADE && parameter->constant && parameter->type == TEXT_TYPE) try_argument(scenario, at, k, (struct argument){.size = 1, .bytes = (byte *)"a"});
    if (has_bytes(step, k) && !use_word(scenario, at, k)) shrink_data(scenario, at, k, MAX_DATA), make_printable(scenario, at, k);
  }
  keep_bytes(scenario);
}

void shrink_all(struct scenario *scenario) {
  shrink_steps(scenario);
  simplify_objects(scenario);
  for (int at = scenario->count - 1; at >= 0; at--) shrink_arguments(scenario, at);
  shrink_steps(scenario);
}
