/*
 * The native search of a library. It reads the interface and the seeds from standard input, and
 * prints one line of JSON for each test and fault. See docs/internals/library-search.md.
 */
#include <time.h>

#include "base.h"
#include "corpus.h"
#include "descriptors.h"
#include "faults.h"
#include "feedback.h"
#include "input.h"
#include "items.h"
#include "losses.h"
#include "model.h"
#include "mutants.h"
#include "output.h"
#include "printed.h"
#include "random.h"
#include "run.h"
#include "search.h"
#include "selection.h"
#include "shared.h"
#include "streams.h"
#include "switches.h"
#include "system_state.h"
#include "versions.h"
#include "workers.h"

/* The statistics fit into this many bytes. */
enum { STATISTICS_BYTES = 512 };

static void prepare(void) {
  prepare_shared();
  read_input();
  random_state = settings.seed;
  prepare_feedback();
  prepare_corpus();
  prepare_losses();
  prepare_descriptors();
  prepare_streams();
  /* No result may depend on the variables or the time zone of this machine. */
  clearenv();
  setenv("TZ", "UTC0", 1);
  tzset();
  register_system_variables();
  save_initial_state();
  prepare_switches();
  prepare_items();
  /* The first reading starts the clock. */
  now_millis();
}

static void find_differences(void) {
  char statistics[STATISTICS_BYTES];
  on_all_workers(search_differences);
  snprintf(statistics, sizeof statistics, "%ld comparisons and %d entries in %ld ms",
           shared->comparisons, shared->entry_count, now_millis());
  print_summary(statistics);
}

static int reached_slots(void) {
  int count = 0;
  for (int i = 0; i < library.slot_count; i++) {
    count += corpus.cheapest[i] != 0;
  }
  return count;
}

static void find_tests(void) {
  char statistics[STATISTICS_BYTES];
  int restarts = on_all_workers(search);
  long searched = now_millis();
  restarts += select_tests(searched);
  long selected = now_millis();
  restarts += kill_mutants(selected);
  snprintf(statistics, sizeof statistics,
           "%d of %d slots; %ld runs (%ld faulted, %ld leaked, %ld unstable) and %d entries in %ld "
           "ms; %d tests in %ld ms; %d for mutants in %ld ms; %d restarts",
           reached_slots(), library.slot_count, shared->runs, shared->failed_runs, shared->leaking,
           shared->unstable, shared->entry_count, searched, test_count, selected - searched,
           shared->killer_count, now_millis() - selected, restarts);
  print_summary(statistics);
}

EXPORTED int main(void) {
  prepare();
  if (settings.search_millis == 0) {
    on_all_workers(replay);
  } else if (settings.compares) {
    find_differences();
  } else {
    find_tests();
  }
  /* The destructors of the library must not run. */
  _exit(0);
}
