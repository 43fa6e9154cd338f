/*
 * The native search of a library. It reads the interface and then commands from standard input, and
 * answers with lines of JSON. See docs/internals/library-search.md.
 */
#include <time.h>

#include "base.h"
#include "batches.h"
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
#include "shared.h"
#include "statuses.h"
#include "streams.h"
#include "switches.h"
#include "system_state.h"
#include "versions.h"
#include "views.h"
#include "workers.h"

/* EngineProtocol.Command explains these. */
#define COMMANDS(X) X(VIEWS) X(SEARCH) X(RUN) X(STRENGTHEN) X(REVIVE)
#define AS_COMMAND(name) DO_##name,

enum command { COMMANDS(AS_COMMAND) };

/* The statistics fit into this many bytes. */
enum { STATISTICS_BYTES = 512 };

static void prepare(void) {
  prepare_shared();
  prepare_descriptors();
  read_input();
  random_state = settings.seed;
  prepare_feedback();
  prepare_corpus();
  prepare_losses();
  prepare_streams();
  /* No result may depend on the variables or the time zone of this machine. */
  clearenv();
  setenv("TZ", "UTC0", 1);
  tzset();
  register_system_variables();
  save_initial_state();
  prepare_switches();
  prepare_items();
}

static int reached_slots(void) {
  int count = 0;
  for (int i = 0; i < library.slot_count; i++) {
    count += corpus.cheapest[i] != 0;
  }
  return count;
}

static void run_search(const struct json *command, char *statistics) {
  read_settings(json_member(command, "settings"));
  shared->last_gain = 0;
  shared->moment_count = 0;
  shared->is_unfinished = 0;
  shared->next_run = 0;
  int restarts = on_all_workers(settings.compares ? search_differences : search);
  print_corpus();
  snprintf(statistics, STATISTICS_BYTES,
           "%d of %d slots; %ld runs (%ld faulted, %ld leaked, %ld unstable), %ld comparisons and "
           "%d entries in %ld ms; %d restarts",
           reached_slots(), library.slot_count, shared->runs, shared->failed_runs, shared->leaking,
           shared->unstable, shared->comparisons, shared->entry_count, now_millis(), restarts);
}

static void obey(const struct json *command) {
  static const char *const names[] = {COMMANDS(AS_NAME)};
  char statistics[STATISTICS_BYTES] = "";
  start_clock();
  shared->started_runs = 0;
  switch (json_choice(command, "command", names, COUNT(names))) {
    case DO_VIEWS:
      read_views(command);
      break;
    case DO_SEARCH:
      run_search(command, statistics);
      settle_statuses();
      break;
    case DO_RUN:
      run_batch(command);
      break;
    case DO_REVIVE:
      revive_mutants(command);
      break;
    default:
      search_killers(json_number(command, "millis"), json_number(command, "most"));
      print_mutants();
  }
  print_end(statistics);
}

EXPORTED int main(void) {
  prepare();
  print_end("");
  for (char *line; (line = json_read_line(input_descriptor));) {
    struct json *command = json_parse(line);
    obey(command);
    json_free(command);
    free(line);
  }
  /* The destructors of the library must not run. */
  _exit(0);
}
