#include "release.h"

#include "calls.h"
#include "leaks.h"
#include "model.h"
#include "objects.h"
#include "observations.h"
#include "random.h"
#include "run.h"
#include "scenario.h"
#include "shadow.h"
#include "shared.h"

enum {
  MAX_DESTRUCTOR_PARAMETERS = 3,
  /* The first objects of a type try all calls, and not only known destructors. */
  TRIALS_PER_TYPE = 4,
  EXPLORED_LEAKS = 200, /* After so many leaking scenarios, few try all calls. */
};

struct release {
  long score;
  struct step step;
};

/* Only objects and optional callbacks can be passed without a search. */
static int may_destroy(const struct operation *operation, int at) {
  for (int k = 0; k < operation->count; k++) {
    int role = operation->parameters[k].role;
    if (k != at && role != OBJECT && role != CALLBACK && role != ANY && role != NUMBER) {
      return 0;
    }
  }
  return operation->count <= MAX_DESTRUCTOR_PARAMETERS
         && (operation->purpose == CALL || operation->purpose == FREE)
         && !operation->parameters[at].constant;
}

static void try_destructors(struct scenario *scenario, const struct object *object, int leaked,
                            int explores, struct release *best) {
  int count = scenario->count;
  for (struct operation *each = library.operations;
       each < library.operations + library.operation_count; each++) {
    for (int at = 0; at < each->count; at++) {
      struct parameter *parameter = &each->parameters[at];
      if (!(explores ? may_destroy(each, at) : parameter->destroys)
          || !takes_type(each, parameter, object->parameter)) {
        continue;
      }
      struct step step = {.operation = each - library.operations, .times = 1, .releases = 1 + at};
      FOR_PARAMETERS(&step) {
        int role = each->parameters[k].role;
        step.arguments[k].mode = role == NUMBER                 ? VALUE
                                 : each->parameters[k].by_value ? MADE
                                                                : NULL_VALUE;
        if (role == OBJECT) {
          choose_object(scenario, count, &step, k);
        }
      }
      step.arguments[at] = made_by(object->id, object->part);
      if (insert_step(scenario, count, &step) && execute(scenario, QUICK)
          && (object->of_test || !is_readable(object->pointer))) {
        /* Of equals, the best is the library's own, with few parameters, that the project's tests
         * use. */
        long freed = leaked - leaked_blocks();
        long score =
            (freed << 20) + (each->purpose == CALL) * (((4 - each->count) << 16) + each->use_count);
        if (freed > 0 && score > best->score) {
          *best = (struct release){score, step};
        }
      }
      scenario->count = MIN(scenario->count, count);
    }
  }
}

/* Releases the newest object first, or else the one that holds most memory. */
static int release_in_order(struct scenario *scenario, int newest_first, int explores) {
  static struct object alive[COUNT(pool.objects)];
  for (scenario->count = body_size(scenario); execute(scenario, QUICK);) {
    int leaked = leaked_blocks();
    int count = 0;
    struct release best = {0};
    if (leaked == 0) {
      return 1;
    }
    for (struct object *each = pool.objects; each < pool.objects + pool.count; each++) {
      if (each->of_test ? each->role == OBJECT && each->state == LIVE && !each->destructor
                        : in_heap(*each->variable) && is_valid(*each->variable)) {
        alive[count] = *each;
        alive[count++].pointer = *each->variable;
      }
    }
    while (count-- > 0 && !(newest_first && best.score)) {
      try_destructors(
          scenario, &alive[count], leaked,
          library.types[alive[count].type].release_trials++ < TRIALS_PER_TYPE || explores, &best);
    }
    if (!best.score) {
      return 0;
    }
    insert_step(scenario, scenario->count, &best.step);
  }
  return 0;
}

int add_releases(struct scenario *scenario) {
  int explores = shared->leaking < EXPLORED_LEAKS || one_in(8);
  if (!release_in_order(scenario, 1, 0) && !release_in_order(scenario, 0, 0)
      && !(explores && release_in_order(scenario, one_in(2), 1))) {
    return 0;
  }
  for (struct step *step = scenario->steps + body_size(scenario);
       step < scenario->steps + scenario->count; step++) {
    parameter_of(step, step->releases - 1)->destroys = 1;
  }
  return 1;
}
