/*
 * The native search of a library. It reads the interface and the seeds from standard input, and
 * prints one line of JSON for each test and fault. See docs/internals/library-search.md.
 */
#include "memory.h"
#include "faults.h"
#include "interceptors.h"
#include "streams.h"
#include "model.h"
#include "feedback.h"
#include "classes.h"
#include "objects.h"
#include "printed.h"
#include "files.h"
#include "run.h"
#include "values.h"
#include "calls.h"
#include "release.h"
#include "shrink.h"
#include "corpus.h"
#include "success.h"
#include "tests.h"
#include "examples.h"
#include "mutants.h"
#include "effects.h"
#include "versions.h"

#include <sys/wait.h>

enum { MAX_RESTARTS = 200 };

static ssize_t refuse_input(void *cookie, char *to, size_t size) { fail(UNUSABLE, 0); }

/* A worker that dies is replaced; the corpus is in shared memory. */
static int on_all_workers(void (*work)(void)) {
  int running = 0, restarts = 0, status;
  for (int missing = settings.workers; missing + running > 0; running--) {
    for (; missing > 0; missing--, running++) {
      random_state = random_bits();
      if (fork() == 0) alarm(stuck_seconds = settings.counted ? 120 : 10), catch_faults(), work(), _exit(0);
    }
    if (wait(&status) < 0) break;
    missing = status != 0 && restarts++ < MAX_RESTARTS;
  }
  return restarts;
}

static void prepare(void) {
  random_state = settings.seed;
  counts = calloc(goal_count, sizeof *counts), touched = calloc(goal_count, sizeof *touched);
  first_steps = calloc(goal_count, 1), needed = calloc(goal_count, sizeof *needed);
  cheapest = share(goal_count * sizeof *cheapest), before_assertions = share(goal_count);
  holders = share(goal_count * BUCKETS * sizeof *holders), refusals = share(goal_count * BUCKETS * sizeof *refusals);
  redirect_output();
  keep_heap();
  variables[variable_count++] = (struct variable){HEAP, 0, heap_start};
  variables[variable_count++] = (struct variable){(byte *)shadow(HEAP), 0, heap_start / 8, 1};
  variables[variable_count++] = (struct variable){(byte *)blocks, 0, first_block * sizeof *blocks, 1};
  for (struct variable *each = variables; each < variables + variable_count; each++) {
    each->initial = memcpy(share(each->size), each->start, each->size);
  }
  initial_variables = variables_hash();
  in_call = calloc(slot_count, sizeof *in_call);
  nearness = calloc(mutant_count, 1), reached_mutants = calloc(mutant_count, sizeof *reached_mutants);
  prepare_items();
  stdin = fopencookie(0, "r", (cookie_io_functions_t){refuse_input});
}

int main(void) {
  read_input();
  prepare();
  now_millis();
  if (settings.search_millis == 0) on_all_workers(replay), _exit(0);
  if (settings.compares) {
    on_all_workers(search_differences);
    PRINT("{\"statistics\":\"%ld comparisons and %d entries in %ld ms\"", shared->comparisons, shared->entry_count, now_millis());
    end_line(), _exit(0);
  }
  int restarts = on_all_workers(search), slots = 0;
  long searched = now_millis();
  is_polishing = 1;
  choose_tests();
  long polish_millis = shortened(settings.polish_millis, test_count);
  polish_end = searched + polish_millis * 4 / 5;
  restarts += on_all_workers(polish);
  polish_end = MAX(searched + polish_millis, now_millis() + polish_millis / 5);
  restarts += on_all_workers(add_examples);
  polish_end = now_millis() + polish_millis / 2;
  restarts += on_all_workers(note_needed_calls_of_tests);
  restarts += on_all_workers(add_effect_tests);
  drop_plain_tests();
  take_new_tests();
  strengthen_start = now_millis();
  if (mutant_count) restarts += on_all_workers(strengthen);
  for (int i = 0; i < slot_count; i++) slots += cheapest[i] != 0;
  PRINT("{\"statistics\":\"%d of %d slots; %ld runs (%ld faulted, %ld leaked, %ld unstable) and %d entries in %ld ms; ",
      slots, slot_count, shared->runs, shared->failed_runs, shared->leaking, shared->unstable, shared->entry_count, searched);
  PRINT("%d tests in %ld ms; %d for mutants in %ld ms; %d restarts\",\"mutants\":\"", test_count, strengthen_start - searched,
      shared->killer_count, now_millis() - strengthen_start, restarts);
  for (int i = 0; i < mutant_count; i++) PRINT("%c", mutants[i].is_killed || mutants[i].is_running ? 'k' : mutants[i].witness ? 's' : '-');
  PRINT("\",\"unpolished\":%d,\"made\":[", shared->unpolished);
  for (int i = 0; i < type_count; i++) PRINT("%s%d", i ? "," : "", types[i].was_made);
  PRINT("],\"builds\":[");
  for (int i = 0; i < operation_count; i++) PRINT("%s%d", i ? "," : "", operations[i].builds);
  PRINT("],\"unseen\":[");
  for (int i = 0; i < operation_count; i++) PRINT("%s%d", i ? "," : "", is_unseen(&operations[i]));
  PRINT("]");
  end_line();
  _exit(0);
}
