#include "statuses.h"

#include "arguments.h"
#include "feedback.h"
#include "model.h"
#include "run.h"

static int is_settled;

void settle_statuses(void) {
  is_settled = 1;
}

/* No call of the library has made it. */
static int is_of_caller(const struct object *object, const struct step *step) {
  const struct step *maker = run.scenario->steps;
  while (maker < step && maker->id != object->id) {
    maker++;
  }
  return maker == step || is_composite(operation_of(maker));
}

/* The first structure that the last call has got to fill. */
static struct object *output_of(const struct step *step) {
  FOR_PARAMETERS(step) {
    struct object *each = call.passed[k];
    const struct parameter *parameter = parameter_of(step, k);
    if (each && is_of_caller(each, step) && each->of_test && !each->is_array
        && parameter->role == OBJECT && !parameter->constant && !parameter->by_value
        && !library.types[each->type].is_data) {
      return each;
    }
  }
  return 0;
}

static int has_contents(const struct object *object) {
  int any = 0;
  for (long i = 0; i < object->size; i++) {
    any |= ((const byte *)object->pointer)[i];
  }
  return any;
}

int reports_error(const struct step *step) {
  int is_set = 0;
  FOR_PARAMETERS(step) {
    const struct object *each = call.passed[k];
    is_set |= parameter_of(step, k)->is_error && each && each->id == step->id && *each->variable;
  }
  return is_set && is_settled;
}

int hides_error(const struct step *step) {
  int is_null = 0;
  FOR_PARAMETERS(step) {
    is_null |= parameter_of(step, k)->is_error && !call.passed[k];
  }
  return is_null && is_settled && run.step + 1 < body_size(run.scenario);
}

struct object *refused_output(const struct step *step, word result, long work) {
  if (reports_error(step)) {
    return output_of(step);
  }
  const struct parameter *returned = parameter_of(step, RESULT);
  struct object *output = returned->role == NUMBER ? output_of(step) : 0;
  if (!output || step->times > 1 || farkas_extra.thrown) {
    return 0;
  }
  struct statuses *known = &operation_of(step)->statuses;
  int kind = result.number != 0;
  if (!is_settled && output->id != step->id) {
    return 0;
  }
  if (!is_settled) {
    known->least_work[kind] = MIN(known->least_work[kind] ?: work + 1, work + 1);
    known->fills[kind] |= has_contents(output);
    known->counts |= returned->domain == OPEN && result.number > 1;
    return 0;
  }
  /* An output that only failures fill describes the error. */
  return !known->counts && known->fills[!kind] && known->least_work[kind] > 0
                 && known->least_work[kind] < known->least_work[!kind]
             ? output
             : 0;
}
