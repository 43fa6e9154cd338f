#include "learning.h"

#include "arguments.h"
#include "corpus.h"
#include "faults.h"
#include "feedback.h"
#include "findings.h"
#include "hash.h"
#include "model.h"
#include "objects.h"
#include "observations.h"
#include "random.h"
#include "run.h"
#include "scenario.h"
#include "shared.h"
#include "thunks.h"

enum {
  MAX_COUNTED_TRIES = 2000,
  MIN_BOUND_ELEMENTS = 5, /* A shorter buffer could match a number by chance. */
  MIN_OUTPUT_BYTES = 4,
  ASSERTION_FRAMES = 2, /* So many frames tell assertions apart. */
};

void learn_from_success(const struct entry *entry) {
  const struct step *step = (void *)entry->steps;
  for (int i = 0; i < entry->count; i++, step = next_packed(step)) {
    struct operation *operation = operation_of(step);
    int has_null = 0;
    operation->admitted++;
    operation->changes += effects[i].changes_state;
    FOR_PARAMETERS(step) {
      struct object *made = find_object(step->id, k);
      has_null |= k == 0 && step->arguments[k].mode == NULL_VALUE && operation->purpose == CALL;
      if (made && made->role == OBJECT && made->state != EMPTY) {
        operation->parameters[k].initialises = 1;
        library.types[made->type].written = MAX(library.types[made->type].written, made->used);
      }
    }
    for (struct object *each = pool.objects; each < pool.objects + pool.count; each++) {
      operation->builds |= each->id == step->id && each->state != EMPTY && *each->variable
                           && library.types[each->type].is_state;
    }
    if (!effects[i].failed && !has_null) {
      operation->successes[operation->successes[0] ? below(KEPT_CALLS) : 0] = step;
    }
  }
  for (struct object *each = pool.objects; each < pool.objects + pool.count; each++) {
    if (each->state == EMPTY || !*each->variable) {
      continue;
    }
    library.types[each->type].was_made = 1;
    for (int i = 0; i < library.types[each->type].base_count; i++) {
      library.types[library.types[each->type].bases[i]].was_made = 1;
    }
  }
  /* What one function writes, another may read. */
  for (struct observation *each = observer.current->all;
       each < observer.current->all + observer.current->count; each++) {
    if (each->is_data && each->shown.size >= MIN_OUTPUT_BYTES && each->shown.size <= MAX_TEXT) {
      text *output = share(sizeof *output + each->shown.size);
      *output = (text){memcpy(output + 1, each->bytes, each->shown.size), each->shown.size};
      shared->outputs[NEXT(shared->output_count) % COUNT(shared->outputs)] = output;
    }
  }
}

void count_modes(const struct step *step, int faults) {
  FOR_PARAMETERS(step) {
    struct parameter *parameter = parameter_of(step, k);
    int mode = step->arguments[k].mode;
    if (parameter->tries[mode] < MAX_COUNTED_TRIES) {
      parameter->tries[mode]++;
      parameter->faults[mode] += faults;
    }
  }
}

/* A pointer to one number or object points to an array if the call goes on after it. */
static void learn_array(const struct step *step) {
  /* The number may also have come with an earlier call, or as the member of a structure. */
  for (struct object *cell = pool.objects; cell < pool.objects + pool.count; cell++) {
    struct parameter *each = (struct parameter *)cell->parameter;
    if (each->role == CELL && !each->by_value && each->partner < 0 && each->domain == OPEN
        && run.address == cell->pointer + library.types[each->type].size) {
      each->was_cell = 1;
      each->is_written = 1;
      each->role = DATA;
    }
  }
  FOR_PARAMETERS(step) {
    struct parameter *each = parameter_of(step, k);
    int size = each->role == VARIABLE ? (int)sizeof(void *) : library.types[each->type].size;
    if ((each->role == OBJECT || each->role == VARIABLE) && call.passed[k]
        && !call.passed[k]->is_array
        && (size_t)(run.address - call.values[k].pointer - size) < (size_t)size) {
      each->is_array = 1;
    }
  }
}

/*
 * A number is the length of a buffer if the call stays inside with that length, and not with one
 * more.
 */
static void learn_bound(struct scenario *scenario) {
  int at = run.step;
  int buffer = -1;
  int number = -1;
  int found = 0;
  struct step *step = &scenario->steps[at];
  FOR_PARAMETERS(step) {
    struct parameter *each = parameter_of(step, k);
    if (step->arguments[k].mode == VALUE && has_bytes(step, k) && each->partner < 0
        && (size_t)(run.address - call.values[k].pointer)
               <= (size_t)(farkas_lengths[k] + 1) * library.types[each->type].size) {
      buffer = k;
    }
    if (each->role == NUMBER && !each->is_path && each->domain == OPEN
        && each->bound_votes < BOUND_VOTES && one_in(++found)) {
      number = k;
    }
  }
  if (buffer < 0 || number < 0 || farkas_lengths[buffer] < MIN_BOUND_ELEMENTS) {
    return;
  }
  scenario->count = at + 1;
  step->times = 1;
  step->arguments[number].value = farkas_lengths[buffer];
  if (!execute(scenario, QUICK)) {
    return;
  }
  step->arguments[number].value += 1 + library.types[parameter_of(step, buffer)->type].is_text;
  if (!execute(scenario, QUICK) && run.fault == BEYOND_ARGUMENT) {
    parameter_of(step, number)->bound = buffer;
    parameter_of(step, number)->bound_votes++;
  }
}

void learn_from_fault(struct scenario *scenario) {
  int fresh = -1;
  if (run.step >= scenario->count) {
    return;
  }
  scenario->count = run.step + 1;
  count_modes(&scenario->steps[run.step], 1);
  /* After other calls, freed memory mostly means a misuse. */
  int is_first = run.step < 1 + injects_failure(scenario->steps);
  if ((is_first || (run.fault != USE_AFTER_FREE && run.fault != INVALID_FREE))
      && is_ordinary_fault(scenario)) {
    keep_fault(scenario);
  }
  if (run.fault == ASSERTION && run.touched_count
      && !operation_of(&scenario->steps[run.step])->successes[1]) {
    int place = library.slot_count
                + hash((byte *)run.frames, ASSERTION_FRAMES * sizeof *run.frames) % NOTES;
    if (!corpus.before_assertions[place]) {
      corpus.before_assertions[place] = 1;
      fresh = feedback.touched[run.touched_count - 1];
    }
  }
  if (fresh >= 0) {
    add_faulty_entry(scenario, fresh, 0);
  } else if (run.fault == BEYOND_ARGUMENT && one_in(8)) {
    learn_array(&scenario->steps[run.step]);
    learn_bound(scenario);
  }
}
