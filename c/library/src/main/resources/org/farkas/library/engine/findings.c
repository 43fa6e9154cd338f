#include "findings.h"

#include "arguments.h"
#include "corpus.h"
#include "faults.h"
#include "feedback.h"
#include "model.h"
#include "scenario.h"
#include "shared.h"
#include "thunks.h"
#include "tolerance.h"

/* The linker puts this after the rest of the engine, and before the library. */
__attribute__((section(".text.zz"))) void end_of_engine(void) {}

void *fault_frame(void) {
  int at = 0;
  while (at < MAX_FRAMES - 1 && run.frames[at] < (void *)end_of_engine) {
    at++;
  }
  return run.frames[at];
}

void *fault_place(void) {
  return run.failed_allocation ?: fault_frame();
}

int is_about_null(void) {
  int kind = run.fault == PASSED ? (int)tolerance.blocker->kind : -1;
  return run.fault == NULL_POINTER || kind == PASSED_NULL_ARGUMENT
         || kind >= PASSED_NULL_FOR_NO_BYTES || kind == PASSED_POINTER_OVERFLOW;
}

/* Tells whether the last call has left a state, or a buffer whose end it was told. */
static int ignores_length(const struct step *step) {
  int found = 0;
  int numbers = 0;
  FOR_PARAMETERS(step) {
    numbers += parameter_of(step, k)->role == NUMBER && parameter_of(step, k)->domain == OPEN;
  }
  FOR_PARAMETERS(step) {
    const struct parameter *each = parameter_of(step, k);
    found |= each->role == DATA && has_bytes(step, k) && farkas_lengths[k] > 0
             && (each->partner >= 0
                 || (each->constant && library.types[each->type].is_text
                     && step->arguments[k].value == 0))
             && (size_t)(run.address - call.values[k].pointer)
                    <= (size_t)(farkas_lengths[k] + 1) * library.types[each->type].size;
  }
  FOR_PARAMETERS(step) {
    if (call.passed[k] && library.types[call.passed[k]->type].is_state && call.passed[k]->of_test
        && step->arguments[k].mode == MADE
        && run.address == call.values[k].pointer + call.passed[k]->size) {
      return 1;
    }
  }
  return found && !numbers;
}

int is_ordinary_fault(const struct scenario *scenario) {
  const struct step *last = &scenario->steps[run.step];
  for (const struct step *step = scenario->steps; step <= last; step++) {
    int purpose = operation_of(step)->purpose;
    /* After a change, an object of a class mostly has preconditions that the search cannot see. */
    const struct parameter *first = parameter_of(step, 0);
    if (run.fault == NULL_POINTER && library.types[first->type].is_class && !first->constant
        && (step < last || step->times > 1)) {
      return 0;
    }
    /* An untyped array may hold an object of the wrong type. */
    if (purpose == ARRAY && first->role == ANY) {
      return 0;
    }
    if (purpose == ZEROED || purpose == ASSIGN || purpose == FREE || operation_of(step)->is_variadic
        || (injects_failure(step) && step + 1 != last)) {
      return 0;
    }
    FOR_PARAMETERS(step) {
      struct parameter *each = parameter_of(step, k);
      int mode = step->arguments[k].mode;
      /* The zeros at the end of an array are null pointers too. */
      int is_null = lists_elements(operation_of(step))
                        ? purpose == ARRAY && k == MAX_LISTED && step->arguments[k].value > 0
                        : mode == NULL_VALUE;
      if (is_null ? is_about_null() : each->role == ANY && mode != ITEM && mode != NULL_VALUE) {
        return 0;
      }
      if (each->role == OBJECT && mode == VALUE && !each->initialises) {
        return 0;
      }
    }
  }
  return !run.oddities && !run.failures
         && (run.fault <= INVALID_FREE || (run.fault == BEYOND_ARGUMENT && ignores_length(last)));
}

void keep_fault(struct scenario *scenario) {
  int index = 0;
  int cost = cost_of(scenario);
  while (index < MAX_FAULTS && shared->faults[index].place
         && shared->faults[index].place != fault_place()) {
    index++;
  }
  if (index < MAX_FAULTS && (!shared->faults[index].place || cost < shared->faults[index].cost)) {
    shared->faults[index].entry = pack(scenario);
    shared->faults[index].cost = cost;
    shared->faults[index].place = fault_place();
  }
}
