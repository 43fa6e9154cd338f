#include "selection.h"

#include "calls.h"
#include "corpus.h"
#include "feedback.h"
#include "findings.h"
#include "hash.h"
#include "heap.h"
#include "input.h"
#include "items.h"
#include "language.h"
#include "leaks.h"
#include "model.h"
#include "mutants.h"
#include "mutator.h"
#include "objects.h"
#include "observations.h"
#include "output.h"
#include "purity.h"
#include "random.h"
#include "release.h"
#include "run.h"
#include "samples.h"
#include "scenario.h"
#include "shared.h"
#include "stability.h"
#include "success.h"
#include "switches.h"
#include "thunks.h"
#include "tolerance.h"
#include "values.h"
#include "workers.h"

/* Each of these headers needs those before it. */
// clang-format off
#pragma clang diagnostic push
#pragma clang diagnostic ignored "-Wlogical-op-parentheses"
#pragma clang diagnostic ignored "-Wmissing-field-initializers"
#pragma clang diagnostic ignored "-Wsign-compare"
#include "shrink.h"
#include "tests.h"
#include "examples.h"
#include "effects.h"
#pragma clang diagnostic pop
// clang-format on

void start_shrinking(int (*holds)(struct scenario *), long work) {
  still_holds = holds;
  shrink_limit = worker.unshared_work + work;
}

struct entry *polished_test(int index) {
  return tests[index].polished;
}

long first_free_order(void) {
  return end_of_tests() - tests;
}

int select_tests(long searched) {
  is_polishing = 1;
  choose_tests();
  long polish_millis = shortened(settings.polish_millis, test_count);
  polish_end = searched + polish_millis * 4 / 5;
  int restarts = on_all_workers(polish);
  polish_end = MAX(searched + polish_millis, now_millis() + polish_millis / 5);
  restarts += on_all_workers(add_examples);
  polish_end = now_millis() + polish_millis / 2;
  restarts += on_all_workers(note_needed_calls_of_tests);
  restarts += on_all_workers(add_effect_tests);
  drop_plain_tests();
  take_new_tests();
  return restarts;
}
