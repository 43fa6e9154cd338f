#include "batches.h"

#include "feedback.h"
#include "findings.h"
#include "input.h"
#include "model.h"
#include "mutants.h"
#include "output.h"
#include "release.h"
#include "run.h"
#include "scenario.h"
#include "shared.h"
#include "stability.h"
#include "tolerance.h"
#include "versions.h"
#include "workers.h"

/* EngineProtocol.Question explains these. */
#define QUESTIONS(X) X(PROBE) X(CONFIRM) X(INSPECT) X(KILL) X(ADDRESSES) X(FAULT) X(DIFFERENCE)
#define AS_QUESTION(name) ASK_##name,

enum question { QUESTIONS(AS_QUESTION) };

static struct {
  enum question question;
  long millis;
  int count;
  const struct json **runs;
} batch;

static uint64_t muted_parts(const struct scenario *scenario) {
  uint64_t all = 0;
  for (int i = 0; i < scenario->count; i++) {
    all |= scenario->steps[i].muted;
  }
  return all;
}

static int confirm(struct scenario *scenario) {
  return add_releases(scenario) && scenario->count > 0 && is_stable(scenario);
}

/* Tells whether a scenario still ends in the fault with some index. */
static int has_fault(struct scenario *scenario, int index) {
  tolerance.examined = shared->faults[index].place;
  int holds = !execute(scenario, ZEROS) && !observer.viewed && fault_place() == tolerance.examined
              && run.step == scenario->count - 1 && is_ordinary_fault(scenario);
  tolerance.examined = 0;
  struct step *last = &scenario->steps[MAX(scenario->count - 1, 0)];
  /* A string literal would have one more byte. */
  FOR_PARAMETERS(last) {
    int type = parameter_of(last, k)->type;
    if (holds && has_bytes(last, k) && (type == BYTES_TYPE || type == VOID_TYPE)) {
      last->arguments[k].value = farkas_lengths[k];
    }
  }
  return holds;
}

static void answer(struct scenario *scenario, int index, int subject) {
  struct kills kills = {0};
  int holds = 0;
  switch (batch.question) {
    case ASK_PROBE:
      if (execute_observed(scenario, FIRST) && scenario->count > 0) {
        print_probe(scenario, index);
      }
      return;
    case ASK_CONFIRM:
      holds = confirm(scenario);
      break;
    case ASK_INSPECT:
      observer.inspected_view = subject;
      showing.revisits = 0;
      holds = is_stable(scenario) && !muted_parts(scenario);
      break;
    case ASK_KILL:
      holds = confirm(scenario) && challenge(scenario, &kills) && execute(scenario, FIRST);
      break;
    case ASK_ADDRESSES:
      holds = ignores_addresses(scenario) && is_stable(scenario);
      break;
    case ASK_FAULT:
      holds = has_fault(scenario, subject);
      break;
    case ASK_DIFFERENCE:
      holds = differs_for_certain(scenario, subject) && is_stable(scenario);
      break;
  }
  if (holds) {
    print_row(scenario, index, &kills);
  }
}

static void work_on_batch(void) {
  static struct scenario scenario;
  for (int next; !is_output_full() && (next = NEXT(shared->next_run)) < batch.count;) {
    long spent = now_millis();
    if (spent > batch.millis) {
      return;
    }
    pace_mutants(spent * batch.count > batch.millis * (next + 8L));
    NEXT(shared->started_runs);
    read_scenario(&scenario, json_array(batch.runs[next], "steps"));
    answer(&scenario, next, json_number(batch.runs[next], "subject"));
  }
}

int run_batch(const struct json *command) {
  static const char *const names[] = {QUESTIONS(AS_NAME)};
  const struct json *runs = json_array(command, "runs");
  batch.question = json_choice(command, "question", names, COUNT(names));
  batch.millis = json_number(command, "millis");
  batch.runs = calloc(runs->count + 1, sizeof *batch.runs);
  batch.count = 0;
  JSON_EACH(each, runs) {
    batch.runs[batch.count++] = each;
  }
  shared->next_run = 0;
  limit_mutants(batch.millis);
  int restarts = on_all_workers(work_on_batch);
  while (is_output_full()) {
    drain_output();
    restarts += on_all_workers(work_on_batch);
  }
  free(batch.runs);
  return restarts;
}
