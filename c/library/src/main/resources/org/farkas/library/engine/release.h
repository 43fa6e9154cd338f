/*
 * Ends a scenario with the calls that release its objects. They are found by trial: a destructor
 * frees the object's own block, or a block that a structure of the test holds. An object that no
 * call can release is borrowed, or another object has consumed it.
 */

/* Only objects and optional callbacks can be passed without a search. */
static int may_destroy(const struct operation *operation, int at) {
  for (int k = 0; k < operation->count; k++) {
    int role = operation->parameters[k].role;
    if (k != at && role != OBJECT && role != CALLBACK && role != ANY && role != NUMBER) return 0;
  }
  return operation->count <= 3 && (operation->purpose == CALL || operation->purpose == FREE) && !operation->parameters[at].constant;
}

struct release {
  long score;
  struct step step;
};

static void try_destructors(struct scenario *scenario, const struct object *object, int leaked, int explores, struct release *best) {
  int count = scenario->count;
  for (struct operation *each = operations; each < operations + operation_count; each++) {
    for (int at = 0; at < each->count; at++) {
      struct parameter *parameter = &each->parameters[at];
      if (!(explores ? may_destroy(each, at) : parameter->destroys) || !takes_type(each, parameter, object->parameter)) continue;
      struct step step = {each - operations, 1, .releases = 1 + at};
      FOR_PARAMETERS(&step) {
        int role = each->parameters[k].role;
        step.arguments[k].mode = role == NUMBER ? VALUE : each->parameters[k].by_value ? MADE : NULL_VALUE;
        if (role == OBJECT) choose_object(scenario, count, &step, k);
      }
      step.arguments[at] = (struct argument){MADE, 0, object->id, object->part};
      if (insert_step(scenario, count, &step) && execute(scenario, QUICK) && (object->of_test || !is_readable(object->pointer))) {
        /* Of equals, the best is the library's own, with few parameters, that the project's tests use. */
        long freed = leaked - leaked_blocks();
        long score = (freed << 20) + (each->purpose == CALL) * (((4 - each->count) << 16) + each->use_count);
        if (freed > 0 && score > best->score) *best = (struct release){score, step};
      }
      scenario->count = MIN(scenario->count, count);
    }
  }
}

/* Releases the newest object first, or else the one that holds most memory. */
static int release_in_order(struct scenario *scenario, int newest_first, int explores) {
  static struct object alive[COUNT(objects)];
  for (scenario->count = body_size(scenario); execute(scenario, QUICK);) {
    int leaked = leaked_blocks(), count = 0;
    struct release best = {0};
    if (leaked == 0) return 1;
    for (struct object *each = objects; each < objects + object_count; each++) {
      if (each->of_test ? each->role == OBJECT && each->state == LIVE && !each->destructor : in_heap(*each->variable) && is_valid(*each->variable)) {
        alive[count] = *each, alive[count++].pointer = *each->variable;
      }
    }
    while (count-- > 0 && !(newest_first && best.score)) {
      try_destructors(scenario, &alive[count], leaked, types[alive[count].type].release_trials++ < 4 || explores, &best);
    }
    if (!best.score) return 0;
    insert_step(scenario, scenario->count, &best.step);
  }
  return 0;
}

/* Returns whether the scenario now runs without a fault or a leak. */
static int add_releases(struct scenario *scenario) {
  int explores = shared->leaking < 200 || one_in(8);
  if (!release_in_order(scenario, 1, 0) && !release_in_order(scenario, 0, 0) && !(explores && release_in_order(scenario, one_in(2), 1))) return 0;
  for (struct step *step = scenario->steps + body_size(scenario); step < scenario->steps + scenario->count; step++) {
    parameter_of(step, step->releases - 1)->destroys = 1;
  }
  return 1;
}
