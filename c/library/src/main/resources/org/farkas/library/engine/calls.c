#include "calls.h"

#include "input.h"
#include "lists.h"
#include "model.h"
#include "objects.h"
#include "random.h"
#include "samples.h"
#include "scenario.h"
#include "shared.h"
#include "values.h"

enum {
  WARM_UP_RUNS = 30000, /* So many runs look for constructors before a zeroed structure is used. */
  CALL_TRIES = 200, /* The first half of these tries looks for a call that can use an object. */
  MIN_DOCUMENT_BYTES = 3, /* The shortest text with a name and a value has so many bytes. */
};

/* A call that could make an object is chosen with one of these weights. */
enum { FIXTURE_WEIGHT = 200, PROVEN_WEIGHT = 16, UNPROVEN_WEIGHT = 4 };

/* These bytes of an argument tell which object it takes. */
enum { REFERENCE_BYTES = __builtin_offsetof(struct argument, size) };

/* A constructor may also expect that its caller has cleared the object and set its callbacks. */
static int is_usable(const struct operation *operation, const struct parameter *to) {
  const struct type *made = &library.types[operation->parameters[RESULT].type];
  return operation->purpose != ZEROED
         || ((made->written == 0 || to->initialises) && shared->runs > WARM_UP_RUNS);
}

int choose_object(const struct scenario *scenario, int at, struct step *step, int k) {
  int weights = 0;
  for (int i = 0; i < at; i++) {
    const struct step *maker = &scenario->steps[i];
    for (int n = 0, count = operation_of(maker)->count; n <= count; n++) {
      int part = n == count ? RESULT : n;
      if ((part == RESULT || maker->arguments[part].mode == VALUE)
          && takes_type(operation_of(step), parameter_of(step, k), parameter_of(maker, part))
          && is_drawn(&weights, 4 + i)) {
        step->arguments[k] = made_by(maker->id, part);
      }
    }
  }
  return weights > 0;
}

/* Modes that have mostly faulted become rare. */
static int dares(const struct parameter *parameter, enum mode mode) {
  return (unsigned)below(parameter->tries[mode] + 2) >= parameter->faults[mode] || one_in(50);
}

static int can_be_new(const struct parameter *parameter) {
  return library.types[parameter->type].size > 0 && !library.types[parameter->type].is_class
         && !parameter->constant && !parameter->by_value;
}

static int has_part_of_type(const struct operation *operation, int type) {
  int has_one = is_a(operation->parameters[RESULT].type, type)
                || (type == VOID_TYPE && operation->parameters[RESULT].role == OBJECT);
  for (int k = 0; k < operation->count; k++) {
    has_one |= is_a(operation->parameters[k].type, type);
  }
  return has_one;
}

/* Lists the operations that have a parameter or result which may fit a type. The list ends with
 * NULL. */
static struct operation **operations_with(int type) {
  static struct operation ***lists;
  lists = lists ?: share(library.type_count * sizeof *lists);
  if (!lists[type]) {
    lists[type] = share((library.operation_count + 1) * sizeof **lists);
    for (int i = 0, count = 0; i < library.operation_count; i++) {
      if (has_part_of_type(&library.operations[i], type)) {
        lists[type][count++] = &library.operations[i];
      }
    }
  }
  return lists[type];
}

int add_producer(struct scenario *scenario, int at, struct step *user, int k, int depth) {
  struct parameter *needed = parameter_of(user, k);
  struct step model = {.times = 1};
  int weights = 0;
  int part = 0;
  for (struct operation **next = operations_with(needed->type); *next; next++) {
    struct operation *each = *next;
    int needs_one = 0;
    for (int n = 0; n <= each->count; n++) {
      struct parameter *made = &each->parameters[n == each->count ? RESULT : n];
      int is_entry = n == each->count && is_table_entry(operation_of(user), needed, made);
      if (!(is_entry || is_a(made->type, needed->type))
          || !takes_type(operation_of(user), needed, made) || !is_usable(each, needed)
          || each->purpose == ARRAY || each->purpose == VIEW) {
        continue;
      }
      if (n < each->count && made->role != VARIABLE && !made->initialises) {
        needs_one = 1;
        continue;
      }
      int weight = each->purpose == FIXTURE ? FIXTURE_WEIGHT
                   : needs_one              ? 1
                   : each->successes[0]     ? PROVEN_WEIGHT
                                            : UNPROVEN_WEIGHT;
      /* A class has many getters, and few calls that make a new object. */
      if (library.types[made->type].is_class && each->count && each->parameters[0].role == OBJECT
          && (depth > 0 || each->parameters[0].constant)) {
        weight = needs_one ? one_in(8) : 1;
      }
      if (is_drawn(&weights, weight)) {
        model.operation = each - library.operations;
        part = made - each->parameters;
      }
    }
  }
  if (!weights || depth >= MAX_DEPTH) {
    return at;
  }
  FOR_PARAMETERS(&model) {
    model.arguments[k].mode = k == part ? VALUE : UNSET;
  }
  int next = add_call(scenario, at, model.operation, &model, depth + 1);
  if (next > at) {
    user->arguments[k] = made_by(scenario->steps[next - 1].id, part);
  }
  return next;
}

int repeat_value(const struct scenario *scenario, struct step *step, int at) {
  const struct parameter *parameter = parameter_of(step, at);
  int found = 0;
  for (const struct step *other = scenario->steps; other < scenario->steps + scenario->count;
       other++) {
    FOR_PARAMETERS(other) {
      const struct parameter *its = parameter_of(other, k);
      const struct argument *argument = &other->arguments[k];
      if (its->role == parameter->role && its->type == parameter->type
          && its->bits == parameter->bits && its->is_signed == parameter->is_signed
          && (argument->mode == ITEM
              || (argument->mode == VALUE && its->constant == parameter->constant))
          && is_allowed(parameter, argument->value) && one_in(++found)) {
        step->arguments[at] = *argument;
      }
    }
  }
  return found;
}

static int is_document(const struct step *step, int k) {
  const struct argument *argument = &step->arguments[k];
  return argument->mode == IN_FILE
         || (has_bytes(step, k) && parameter_of(step, k)->type <= VOID_TYPE
             && (argument->sample || argument->size >= MIN_DOCUMENT_BYTES));
}

/* A call often asks for something that an earlier one has read from a file or a text. */
static int take_word_of_document(const struct scenario *scenario, int at,
                                 struct argument *argument) {
  const struct argument *file = 0;
  int found = 0;
  for (const struct step *step = scenario->steps; step < scenario->steps + at; step++) {
    FOR_PARAMETERS(step) {
      file = is_document(step, k) && one_in(++found) ? &step->arguments[k] : file;
    }
  }
  if (!file || one_in(2)) {
    return 0;
  }
  text all = contents_of(file);
  int start = below(all.size);
  int end = start;
  while (start > 0 && is_in_word(all.bytes[start - 1])) {
    start--;
  }
  while (end < all.size && is_in_word(all.bytes[end])) {
    end++;
  }
  splice(argument, 0, 0, all.bytes + start, end - start);
  return end > start;
}

static int new_object(struct scenario *scenario, int at, struct step *step, int k, int depth) {
  struct parameter *parameter = parameter_of(step, k);
  int may_be_new = can_be_new(parameter) && operation_of(step)->purpose == CALL;
  at = add_array(scenario, at, step, k, depth);
  if (step->arguments[k].mode == MADE) {
    return at;
  }
  if (may_be_new
      && (parameter->initialises ? !one_in(3)
                                 : one_in(library.types[parameter->type].written ? 12 : 2)
                                       && dares(parameter, VALUE))) {
    return at;
  }
  int found = choose_object(scenario, at, step, k);
  for (int other = 0; other < k; other++) {
    found &= memcmp(&step->arguments[other], &step->arguments[k], REFERENCE_BYTES) != 0;
  }
  if (!found || one_in(8)) {
    at = add_producer(scenario, at, step, k, depth);
  }
  if (step->arguments[k].mode != MADE && !may_be_new) {
    step->arguments[k].mode = parameter->by_value ? MADE : NULL_VALUE;
  }
  return at;
}

void new_file(struct step *step, int k) {
  struct argument *argument = &step->arguments[k];
  *argument = (struct argument){.mode = IN_FILE};
  if (takes_sample(step, k) && one_in(3)) {
    choose_sample(argument);
  } else if (!one_in(8)) {
    splice_text(argument, &library.types[TEXT_TYPE], 0, 0,
                seeds.sample_count && !one_in(4) ? new_sample() : new_text());
  }
}

int new_argument(struct scenario *scenario, int at, struct step *step, int k, int depth) {
  struct parameter *parameter = parameter_of(step, k);
  int role = parameter->role;
  int purpose = operation_of(step)->purpose;
  int null_odds = purpose != LITERAL && purpose != ZEROED   ? 16
                  : role == CALLBACK                        ? 40
                  : role == DATA && parameter->partner >= 0 ? 6
                                                            : 2;
  if (lists_elements(operation_of(step))) {
    return new_element(scenario, at, step, k, depth);
  }
  if (role == NOTHING
      || (role >= DATA && role != END && purpose <= ASSIGN && !parameter->by_value
          && one_in(null_odds) && dares(parameter, NULL_VALUE))) {
    step->arguments[k] = (struct argument){.mode = NULL_VALUE};
    return at;
  }
  return new_value(scenario, at, step, k, depth);
}

int new_value(struct scenario *scenario, int at, struct step *step, int k, int depth) {
  struct parameter *parameter = parameter_of(step, k);
  struct argument *argument = &step->arguments[k];
  int role = parameter->role;
  int purpose = operation_of(step)->purpose;
  *argument = (struct argument){.mode = VALUE};
  if (parameter->is_path && !one_in(6)) {
    new_file(step, k);
    return at;
  }
  if (role != ANY && (is_input(parameter) || role == STREAM) && takes_sample(step, k)
      && one_in(parameter->partner >= 0 || role == STREAM ? 6 : 16)) {
    choose_sample(argument);
    return at;
  }
  if (role == DATA && parameter->type == TEXT_TYPE && parameter->constant
      && take_word_of_document(scenario, at, argument)) {
    return at;
  }
  if ((role == NUMBER || role == REAL || role == DATA || role == ANY)
      && one_in(role == NUMBER ? 4 : 3) && repeat_value(scenario, step, k)) {
    return at;
  }
  switch (role) {
    case NUMBER:
    case REAL:
    case CELL:
      argument->value = (role == CELL || purpose == LITERAL) && !one_in(role == CELL ? 4 : 2)
                            ? 0
                            : new_number(parameter);
      /* The sizes of a configuration must often divide each other. */
      if (purpose == LITERAL && role == NUMBER && parameter->domain == OPEN && argument->value
          && !one_in(4)) {
        argument->value = fitted(parameter, 1 << below(10));
      }
      break;
    case CALLBACK:
      argument->value = any_choice(parameter);
      break;
    case OBJECT:
      return new_object(scenario, at, step, k, depth);
    case VARIABLE:
      at = add_array(scenario, at, step, k, depth);
      if (argument->mode != MADE && one_in(2)) {
        choose_object(scenario, at, step, k);
      }
      break;
    case ANY:
      if (one_in(3) && dares(parameter, MADE) && choose_object(scenario, at, step, k)) {
        break;
      }
      if (!one_in(8) && dares(parameter, ITEM)) {
        *argument = (struct argument){.mode = ITEM, .value = 1 + below(one_in(3) ? 40 : 4)};
        break;
      }
      if (one_in(2)) {
        at = add_producer(scenario, at, step, k, depth);
        if (argument->mode == MADE) {
          break;
        }
      }
      __attribute__((fallthrough));
    case DATA:
      if (one_in(parameter->constant ? 3 : 8) && choose_object(scenario, at, step, k)) {
        break;
      }
      if (!parameter->constant && one_in(4) == is_input(parameter)) {
        argument->value = new_capacity();
        break;
      }
      __attribute__((fallthrough));
    case STREAM:
      if (role != STREAM || one_in(2)) {
        splice_text(argument, &library.types[parameter->type], 0, 0, new_text());
      }
  }
  return at;
}

int add_call(struct scenario *scenario, int at, int operation, const struct step *model,
             int depth) {
  struct step step = {.operation = operation, .times = model ? model->times : 1};
  struct operation *called = &library.operations[operation];
  const struct step *known =
      one_in(3) && called->use_count ? &seeds.steps[called->uses[below(called->use_count)]]
      : one_in(called->purpose == LITERAL ? 8 : 2) ? 0
                                                   : ANY_OF(called->successes);
  if (scenario->count >= MAX_BODY) {
    return at;
  }
  FOR_PARAMETERS(&step) {
    const struct step *source = model && model->arguments[k].mode != UNSET ? model : known;
    int mode = source ? source->arguments[k].mode : UNSET;
    if (mode != UNSET && mode != MADE) {
      step.arguments[k] = source->arguments[k];
    } else if (mode == MADE && source == model && source->arguments[k].size) {
      step.arguments[k] = source->arguments[k];
      step.arguments[k].size = 0;
    } else {
      at = new_argument(scenario, at, &step, k, depth);
    }
  }
  return at + (insert_step(scenario, at, &step) != 0);
}

int uses_object_of(const struct scenario *scenario, int at, int operation) {
  struct step step;
  step.operation = operation;
  FOR_PARAMETERS(&step) {
    int role = parameter_of(&step, k)->role;
    if ((role == OBJECT || role == VARIABLE || (role == DATA && one_in(4)))
        && choose_object(scenario, at, &step, k)) {
      return 1;
    }
  }
  return 0;
}

int add_any_call(struct scenario *scenario, int at) {
  struct operation *before = at > 0 ? operation_of(&scenario->steps[at - 1]) : 0;
  if (before && before->use_count && one_in(5)) {
    struct step *next =
        &seeds.steps[(before->uses[below(before->use_count)] + 1) % seeds.step_count];
    return add_call(scenario, at, next->operation, next, 0);
  }
  int related = before && !one_in(8);
  for (int tries = 0; tries < CALL_TRIES; tries++) {
    int chosen = below(library.operation_count);
    int purpose = library.operations[chosen].purpose;
    if (purpose == FEED || (purpose == PROGRAM && at == 0)
        || (purpose == ASSIGN && one_in(2) && uses_object_of(scenario, at, chosen))
        || ((purpose == CALL || purpose == FIXTURE)
            && (!related || tries > CALL_TRIES / 2 || uses_object_of(scenario, at, chosen)))) {
      return add_call(scenario, at, chosen, 0, 0);
    }
  }
  return at;
}

void make_seed(struct scenario *scenario, int seed) {
  byte ids[256] = {0};
  scenario->count = 0;
  for (int i = seeds.starts[seed]; i < seeds.starts[seed + 1]; i++) {
    struct step model = seeds.steps[i];
    FOR_PARAMETERS(&model) {
      /* A size tells add_call() that the reference is valid in this scenario. */
      if (model.arguments[k].mode == MADE) {
        model.arguments[k].from = ids[model.arguments[k].from];
        model.arguments[k].size = 1;
      }
    }
    add_call(scenario, scenario->count, model.operation, &model, 0);
    ids[(byte)(i - seeds.starts[seed])] = scenario->steps[scenario->count - 1].id;
  }
}
