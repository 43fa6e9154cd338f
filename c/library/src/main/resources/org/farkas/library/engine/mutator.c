#include "mutator.h"

#include "calls.h"
#include "comparisons.h"
#include "corpus.h"
#include "lists.h"
#include "model.h"
#include "observations.h"
#include "random.h"
#include "run.h"
#include "samples.h"
#include "scenario.h"
#include "shared.h"
#include "values.h"

enum { COMPARISON_TRIES = 12, REPLACEMENT_TRIES = 12, UNKNOWN_ID = 255 };

/* Longer data and numbers are changed more often than other arguments. */
enum { DATA_WEIGHT = 12, BYTE_WEIGHT = 3, WEIGHED_BYTES = 40, NUMBER_WEIGHT = 6, OTHER_WEIGHT = 2 };

/* These are the effects of the parent's steps, by their ids. */
static struct effect parent_effects[MAX_IDS];

void trace_parent(struct scenario *parent, const struct entry *entry) {
  unpack(parent, entry);
  parent->count = body_size(parent);
  while (trace.count) {
    trace.recorded[--trace.count]->seen = 0;
  }
  trace.is_on = 1;
  execute(parent, QUICK);
  trace.is_on = 0;
  for (int i = 0; i < parent->count; i++) {
    parent_effects[parent->steps[i].id] = effects[i];
  }
}

/* Lets one allocation or callback of a step fail, in place of any other. */
static void inject_failure(struct scenario *scenario) {
  for (int i = scenario->count - 1; i > 0; i--) {
    if (injects_failure(&scenario->steps[i - 1]) && !one_in(8)) {
      remove_step(scenario, i - 1);
    }
  }
  int at = MAX(below(scenario->count), below(scenario->count));
  struct effect effect = parent_effects[scenario->steps[at].id];
  int purpose = below(effect.allocations + MAX(effect.callbacks, 0)) < effect.allocations
                    ? FAIL_ALLOCATION
                    : FAIL_CALLBACK;
  int count = purpose == FAIL_ALLOCATION ? effect.allocations : effect.callbacks;
  for (int i = library.operation_count - 1; i >= 0 && count > 0; i--) {
    if (library.operations[i].purpose == purpose) {
      struct step step = {.operation = i, .times = 1, .arguments = {{.value = 1 + below(count)}}};
      if (purpose == FAIL_CALLBACK) {
        step.arguments[1].value = one_in(2) ? -1 : any_choice(parameter_of(&step, 1));
      }
      insert_step(scenario, at, &step);
      return;
    }
  }
}

void cross(struct scenario *scenario, int at) {
  static struct scenario other;
  byte ids[256];
  memset(ids, UNKNOWN_ID, sizeof ids);
  unpack(&other, pick_entry());
  for (int count = body_size(&other), i = below(count); i < count && scenario->count < MAX_BODY;
       i++) {
    struct step *step = &other.steps[i];
    FOR_PARAMETERS(step) {
      step->arguments[k].from = ids[step->arguments[k].from];
    }
    ids[step->id] = insert_step(scenario, at++, step)->id;
  }
}

/* Returns some data of a type from the corpus. */
static text other_data(int type) {
  const struct entry *entry = shared->entry_count ? pick_entry() : &(struct entry){0};
  const struct step *step = (void *)entry->steps;
  text chosen = {0};
  for (int i = 0, sizes = 0; i < entry->count; i++, step = next_packed(step)) {
    FOR_PARAMETERS(step) {
      int size = step->arguments[k].size;
      if (has_bytes(step, k) && !step->arguments[k].sample && parameter_of(step, k)->type == type
          && is_drawn(&sizes, size)) {
        chosen = (text){step->arguments[k].bytes, size};
      }
    }
  }
  return chosen;
}

/* Chooses an argument; longer data is more likely. Returns the position of its step, or -1. */
static int choose_argument(const struct scenario *scenario, int favoured_id, int *index) {
  int weights = 0;
  int at = -1;
  for (int i = 0; i < scenario->count; i++) {
    const struct step *step = &scenario->steps[i];
    FOR_PARAMETERS(step) {
      int role = parameter_of(step, k)->role;
      int size = step->arguments[k].sample ? WEIGHED_BYTES : step->arguments[k].size;
      int weight = role == NOTHING || role == LENGTH || role == END ? 0
                   : has_bytes(step, k) ? DATA_WEIGHT + BYTE_WEIGHT * MIN(size, WEIGHED_BYTES)
                   : role == NUMBER || role == REAL ? NUMBER_WEIGHT
                                                    : OTHER_WEIGHT;
      weight *=
          (step->id == favoured_id ? 4 : 1) * (operation_of(step)->purpose == LITERAL ? 1 : 3);
      if (is_drawn(&weights, weight)) {
        at = i;
        *index = k;
      }
    }
  }
  return at;
}

static void change_argument(struct scenario *scenario) {
  int k;
  int at = choose_argument(scenario, -1, &k);
  if (at < 0) {
    return;
  }
  struct step *step = &scenario->steps[at];
  struct step changed;
  struct parameter *parameter = parameter_of(step, k);
  if (lists_elements(operation_of(step)) && one_in(has_bytes(step, k) ? 4 : 2)) {
    change_list(scenario, at);
  } else if (has_bytes(step, k) && !one_in(16)) {
    text other = one_in(2) ? other_data(parameter->type) : (text){0};
    (step->arguments[k].sample ? change_sample : change_data)(&step->arguments[k], parameter,
                                                              other);
  } else if ((parameter->role == NUMBER && !parameter->is_path && !one_in(6))
             || (parameter->role == REAL && !one_in(3))) {
    step->arguments[k].value = changed_number(parameter, step->arguments[k].value);
  } else {
    copy_step(&changed, step);
    at = new_argument(scenario, at, &changed, k, 0);
    copy_step(&scenario->steps[at], &changed);
  }
}

static void follow_comparison(struct scenario *scenario) {
  for (int tries = 0; tries < COMPARISON_TRIES && trace.count; tries++) {
    struct comparison *chosen = trace.recorded[below(trace.count)];
    for (int more = below(12); more > 0 && !chosen->near; more--) {
      chosen = trace.recorded[below(trace.count)];
    }
    int k;
    int at = choose_argument(scenario, chosen->id, &k);
    if (at < 0 || apply_comparison(&scenario->steps[at], k, chosen)) {
      return;
    }
  }
}

/* Calls another function with the arguments that fit it. */
static void replace_call(struct scenario *scenario, int at) {
  struct step old;
  struct step model = {.times = 1};
  int best = 0;
  copy_step(&old, &scenario->steps[at]);
  for (int tries = 0; tries < REPLACEMENT_TRIES; tries++) {
    struct step each = {.operation = below(library.operation_count), .times = old.times};
    uint64_t taken = 0;
    if (operation_of(&each)->purpose != CALL || each.operation == old.operation) {
      continue;
    }
    FOR_PARAMETERS(&each) {
      struct parameter *to = parameter_of(&each, k);
      each.arguments[k].mode = UNSET;
      for (int n = 0; n < operation_of(&old)->count && each.arguments[k].mode == UNSET; n++) {
        struct parameter *from = parameter_of(&old, n);
        struct argument *given = &old.arguments[n];
        if (taken >> n & 1 || from->role != to->role || from->constant != to->constant
            || from->by_value != to->by_value || to->role == CALLBACK) {
          continue;
        }
        if (given->mode == IN_FILE && !to->is_path) {
          continue;
        }
        if (from->type == to->type && from->bits == to->bits && from->is_signed == to->is_signed
            && is_allowed(to, given->value)) {
          each.arguments[k] = *given;
          each.arguments[k].size |= given->mode == MADE;
          taken |= 1ul << n;
        } else if (has_bytes(&old, n) && library.types[from->type].size == 1) {
          each.arguments[k].mode = given->mode;
          taken |= 1ul << n;
          splice_text(&each.arguments[k], &library.types[to->type], 0, 0, contents_of(given));
        }
      }
    }
    if (__builtin_popcountl(taken) > best) {
      best = __builtin_popcountl(taken);
      model = each;
    }
  }
  if (best) {
    remove_step(scenario, at);
    add_call(scenario, at, model.operation, &model, 0);
  }
}

/* Passes the data of a call in two calls, as a stream arrives. */
static void split_call(struct scenario *scenario) {
  int k;
  int at = choose_argument(scenario, -1, &k);
  struct step first;
  if (at < 0 || !has_bytes(&scenario->steps[at], k) || scenario->steps[at].arguments[k].sample) {
    return;
  }
  copy_step(&first, &scenario->steps[at]);
  int width = library.types[parameter_of(&first, k)->type].size;
  first.arguments[k].size = below(first.arguments[k].size / width) * width;
  splice(&scenario->steps[at].arguments[k], 0, first.arguments[k].size, 0, 0);
  insert_step(scenario, at, &first);
}

static void repeat_call(struct step *step) {
  step->times = one_in(5) ? 1 : one_in(12) ? 1 + below(MAX_TIMES) : 2 + below(1 + below(36));
  FOR_PARAMETERS(step) {
    struct argument *each = &step->arguments[k];
    each->counted =
        each->mode == ITEM ? !one_in(4) : parameter_of(step, k)->role == NUMBER && one_in(2);
  }
}

void mutate(struct scenario *scenario, enum mutation mutation) {
  int at = below(scenario->count);
  int later = MAX(at, below(scenario->count)) + 1;
  struct step step;
  if (scenario->count >= MAX_BODY && mutation > COMPARE) {
    mutation = DELETE;
  }
  switch (scenario->count == 0 ? APPEND : mutation) {
    case CHANGE:
      change_argument(scenario);
      break;
    case COMPARE:
      follow_comparison(scenario);
      break;
    case INSERT:
      add_any_call(scenario, at + below(2));
      break;
    case APPEND:
      do {
        add_any_call(scenario, scenario->count);
      } while (one_in(2));
      break;
    case DELETE:
      remove_step(scenario, at);
      break;
    case REPLACE:
      replace_call(scenario, later - 1);
      break;
    case DUPLICATE:
      for (int count = 1 + below(MIN(later - at, 4)); count > 0; count--, at++) {
        copy_step(&step, &scenario->steps[at]);
        FOR_PARAMETERS(&step) {
          if (parameter_of(&step, k)->role <= ANY && one_in(2)) {
            new_argument(scenario, later, &step, k, MAX_DEPTH);
          }
        }
        insert_step(scenario, later++, &step);
      }
      break;
    case MOVE:
      copy_step(&step, &scenario->steps[at]);
      remove_step(scenario, at);
      insert_step(scenario, below(scenario->count + 1), &step)->id = step.id;
      break;
    case REPEAT:
      repeat_call(&scenario->steps[at]);
      break;
    case CROSS:
      if (shared->entry_count) {
        cross(scenario, later);
      }
      break;
    case SPLIT:
      split_call(scenario);
      break;
    default:
      inject_failure(scenario);
  }
}
