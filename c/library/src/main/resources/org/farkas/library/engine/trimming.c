#include "trimming.h"

#include "model.h"
#include "samples.h"
#include "values.h"
#include "workers.h"

enum {
  TRIMMED_LITERALS = 40, /* The first so many literals of a structure get small numbers. */
  SHORT_DATA = 24, /* Only longer data is cut. */
  DATA_FRACTION = 6, /* Its smallest removed part is this fraction. */
  LEAST_ELEMENTS = 3,
  SMALL_CAPACITY = 64,
  LARGE_NUMBER = 1024,
};

static int (*still_holds)(struct scenario *);
static long work_limit;
static struct scenario draft;

static int accept_draft(struct scenario *scenario, int keeps_steps) {
  if (worker.unshared_work >= work_limit || !still_holds(&draft)
      || (keeps_steps && draft.count != scenario->count)) {
    return 0;
  }
  copy(scenario, &draft);
  return 1;
}

static void trim_steps(struct scenario *scenario) {
  for (int at = scenario->count - 1; at >= 0 && scenario->count > 1;
       at = MIN(at, scenario->count) - 1) {
    copy(&draft, scenario);
    remove_step(&draft, at);
    if (accept_draft(scenario, 0)) {
      continue;
    }
    for (int less = scenario->steps[at].times - 1; less > 0 && at < scenario->count;
         less = MIN(less, scenario->steps[at].times - 1)) {
      copy(&draft, scenario);
      draft.steps[at].times -= less;
      if (!accept_draft(scenario, 0)) {
        less /= 2;
      }
    }
  }
}

static int try_argument(struct scenario *scenario, int at, int k, struct argument argument) {
  copy(&draft, scenario);
  draft.steps[at].arguments[k] = argument;
  return accept_draft(scenario, 1);
}

static int try_value(struct scenario *scenario, int at, int k, long value) {
  struct argument argument = scenario->steps[at].arguments[k];
  if (argument.value == value) {
    return 1;
  }
  argument.value = value;
  return try_argument(scenario, at, k, argument);
}

static void trim_edits(struct scenario *scenario, int at, int k) {
  struct argument *now = &scenario->steps[at].arguments[k];
  for (int i = edit_count(now) - 1; i >= 0; i--) {
    struct argument fewer = *now;
    remove_edit(&fewer, i);
    try_argument(scenario, at, k, fewer);
  }
}

static void trim_data(struct scenario *scenario, int at, int k) {
  struct argument *now = &scenario->steps[at].arguments[k];
  const struct parameter *parameter = parameter_of(&scenario->steps[at], k);
  int width = library.types[parameter->type].size;
  if (!is_input(parameter) && now->mode == VALUE) {
    try_argument(scenario, at, k, (struct argument){.value = MAX(now->value, now->size / width)});
  }
  int capacity = parameter->constant ? 0 : SMALL_CAPACITY;
  while (capacity < now->value && !try_value(scenario, at, k, capacity)) {
    capacity = MAX(2 * capacity, SMALL_CAPACITY / 4);
  }
  for (int part = now->size / width / 2; part > 0 && part * width * DATA_FRACTION >= now->size;
       part = part == 3 ? 2 : part / 2) {
    for (int start = now->size - part * width;
         start >= 0 && now->size - part * width >= LEAST_ELEMENTS * width; start -= part * width) {
      struct argument shorter = *now;
      splice(&shorter, start, part * width, 0, 0);
      try_argument(scenario, at, k, shorter);
    }
  }
}

/* Later scenarios inherit the first valid configurations. */
static void trim_member(struct scenario *scenario, int at, int k) {
  static const long usual[] = {4, 1, 2, 8, 16, 64, 100, 256, 1000, 4096};
  const struct parameter *parameter = parameter_of(&scenario->steps[at], k);
  if (try_value(scenario, at, k, 0) || parameter->domain != OPEN
      || labs(scenario->steps[at].arguments[k].value) <= LARGE_NUMBER) {
    return;
  }
  for (int i = 0; i < COUNT(usual); i++) {
    if (fitted(parameter, usual[i]) == usual[i] && try_value(scenario, at, k, usual[i])) {
      return;
    }
  }
}

void trim(struct scenario *scenario, int (*holds)(struct scenario *), long work) {
  still_holds = holds;
  work_limit = worker.unshared_work + work;
  trim_steps(scenario);
  for (int at = 0; at < scenario->count; at++) {
    const struct step *step = &scenario->steps[at];
    int is_early_literal =
        operation_of(step)->purpose == LITERAL && operation_of(step)->admitted < TRIMMED_LITERALS;
    FOR_PARAMETERS(step) {
      if (!has_bytes(step, k)) {
        if (is_early_literal && parameter_of(step, k)->role == NUMBER) {
          trim_member(scenario, at, k);
        }
      } else if (step->arguments[k].size > SHORT_DATA) {
        (step->arguments[k].sample ? trim_edits : trim_data)(scenario, at, k);
      }
    }
  }
}
