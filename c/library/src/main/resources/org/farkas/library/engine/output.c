#include "output.h"

#include "allocations.h"
#include "corpus.h"
#include "descriptors.h"
#include "files.h"
#include "heap.h"
#include "input.h"
#include "json.h"
#include "leaks.h"
#include "losses.h"
#include "model.h"
#include "observations.h"
#include "passing.h"
#include "printed.h"
#include "program.h"
#include "purity.h"
#include "run.h"
#include "samples.h"
#include "scenario.h"
#include "shared.h"
#include "switches.h"
#include "workers.h"

/* A row mostly shows only what has changed in a fixture, so such a view counts as shorter. */
enum { WATCHED_DIVISOR = 4 };

/* The sandbox lets a file have twice as many. */
enum { MAX_OUTPUT_BYTES = 8 << 20 };

static const char *const mode_names[] = {MODES(AS_NAME)};
static const char *const show_names[] = {SHOWS(AS_NAME)};

static struct json_writer line;

/* A message is an object with one field, whose name is the kind of the message. */
static void begin_message(const char *kind) {
  json_begin_object(&line, NULL);
  json_begin_object(&line, kind);
}

static void tell(const char *signal) {
  if (write(signal_descriptor, signal, strlen(signal)) < 0) {
    _exit(EXIT_NO_RESOURCES);
  }
}

int is_output_full(void) {
  return shared->output_bytes > MAX_OUTPUT_BYTES;
}

void drain_output(void) {
  tell("\n@more\n");
  free(json_read_line(input_descriptor));
  shared->output_bytes = 0;
}

static void end_message(void) {
  json_end_object(&line);
  json_end_object(&line);
  __sync_fetch_and_add(&shared->output_bytes, line.size);
  json_print_line(&line, output_descriptor);
  if (is_output_full() && !worker.stuck_seconds) {
    drain_output();
  }
}

static void put_place(const char *name, int id, int part) {
  json_begin_object(&line, name);
  json_put_number(&line, "step", id);
  json_put_number(&line, "part", part);
  json_end_object(&line);
}

static void put_argument(const struct step *step, int k) {
  const struct argument *argument = &step->arguments[k];
  json_begin_object(&line, NULL);
  json_put_string(&line, "mode", mode_names[argument->mode]);
  json_put_flag(&line, "counted", argument->counted);
  json_put_flag(&line, "array", parameter_of(step, k)->was_cell);
  put_place("source", argument->mode == MADE ? argument->from : 0,
            argument->mode == MADE ? argument->part : 0);
  json_put_number(&line, "value", argument->value);
  json_put_bytes(&line, "bytes", argument->bytes,
                 has_bytes(step, k) && !argument->sample ? argument->size : 0);
  json_put_flag(&line, "writable", operation_of(step)->writes_texts);
  json_put_number(&line, "sample", argument->sample - 1);
  json_begin_array(&line, "edits");
  for (int i = 0; argument->sample && i < edit_count(argument); i++) {
    struct edit edit = edit_at(argument, i);
    json_begin_object(&line, NULL);
    json_put_number(&line, "at", edit.at);
    json_put_number(&line, "removed", edit.removed);
    json_put_bytes(&line, "added", edit.added, edit.size);
    json_end_object(&line);
  }
  json_end_array(&line);
  json_end_object(&line);
}

static void put_steps(const struct scenario *scenario) {
  json_begin_array(&line, "steps");
  for (const struct step *step = scenario->steps; step < scenario->steps + scenario->count;
       step++) {
    json_begin_object(&line, NULL);
    json_put_number(&line, "operation", step->operation);
    json_put_number(&line, "id", step->id);
    json_put_number(&line, "times", step->times);
    json_put_number(&line, "releases", step->releases);
    json_put_flag(&line, "quiet", step->quiet);
    json_put_number(&line, "muted", step->muted);
    json_put_number(&line, "watched", step->watched);
    json_begin_array(&line, "arguments");
    FOR_PARAMETERS(step) {
      put_argument(step, k);
    }
    json_end_array(&line);
    json_end_object(&line);
  }
  json_end_array(&line);
}

static void put_show(const struct observation *each) {
  json_begin_object(&line, NULL);
  json_put_number(&line, "after", each->step);
  put_place("place", each->id, each->part);
  json_put_string(&line, "kind", show_names[each->kind]);
  json_put_number(&line, "number", each->number);
  json_put_bytes(&line, "detail", (const byte *)each->detail, strlen(each->detail));
  json_put_number(&line, "size", each->shown.size);
  json_put_number(&line, "values", each->shown.values);
  json_put_number(&line, "hash", each->shown.sum >> 1);
  json_put_bytes(&line, "message", each->bytes,
                 each->kind == SHOWS_THROWS ? MIN(each->shown.size, MAX_TEXT) : 0);
  json_end_object(&line);
}

/* The slots are a set of bits. Each other goal has two bytes with its distance from the slots. */
static void put_goals(const int *goals, int count) {
  static byte slots[MAX_SLOTS / 8];
  static uint16_t others[2 * NOTES];
  int other_count = 0;
  int size = (library.slot_count + 7) / 8;
  memset(slots, 0, size);
  for (int i = 0; i < count; i++) {
    if (goals[i] < library.slot_count) {
      slots[goals[i] / 8] |= 1 << goals[i] % 8;
    } else {
      others[other_count++] = goals[i] - library.slot_count;
    }
  }
  json_put_bytes(&line, "slots", slots, size);
  json_put_bytes(&line, "notes", (byte *)others, other_count * sizeof *others);
}

static void put_site(const struct passed_fault *fault) {
  json_begin_object(&line, NULL);
  json_put_string(&line, "fault", passable_names[fault->kind]);
  json_put_bytes(&line, "file", (const byte *)fault->where->file, strlen(fault->where->file));
  json_put_number(&line, "line", fault->where->line);
  json_end_object(&line);
}

/* Lists the operations whose calls in the last run have a real object and report no error. */
static void put_successes(const struct scenario *scenario) {
  json_begin_array(&line, "successes");
  for (int i = 0; i < scenario->count && !injects_failure(&scenario->steps[i]); i++) {
    const struct step *step = &scenario->steps[i];
    if (!effects[i].failed && !lacks_object(step)) {
      json_put_number(&line, NULL, step->operation);
    }
  }
  json_end_array(&line);
}

static void put_probe(const struct scenario *scenario, int index) {
  long size = 0;
  uint64_t sum = 0;
  int body = body_size(scenario);
  for (const struct observation *each = observer.current->all;
       each < observer.current->all + observer.current->count; each++) {
    int is_watched =
        each->step == body && each->id < scenario->count && scenario->steps[each->id].quiet;
    size += 1 + each->shown.size / (is_watched ? WATCHED_DIVISOR : 1);
    sum = mix(sum + each->shown.sum + each->kind);
  }
  json_put_number(&line, "index", index);
  put_goals(feedback.touched, run.touched_count);
  json_put_number(&line, "failures", run.failures);
  json_put_flag(&line, "endsInFailure", body > 0 && effects[body - 1].failed);
  json_put_number(&line, "oddities", run.oddities + run.reuses + (passed.count > 0));
  json_put_number(&line, "textSize", size);
  json_put_number(&line, "textHash", sum >> 1);
}

void print_probe(const struct scenario *scenario, int index) {
  begin_message("probe");
  put_probe(scenario, index);
  end_message();
}

void print_row(const struct scenario *scenario, int index, const struct kills *kills) {
  begin_message("row");
  json_begin_object(&line, "probe");
  put_probe(scenario, index);
  json_end_object(&line);
  put_steps(scenario);
  json_put_flag(&line, "keepsBlocks", keeps_blocks() || has_run_program());
  json_put_flag(&line, "keepsState", has_changed_variables() && !has_run_program());
  json_put_flag(&line, "usesFolder", uses_folder() || has_run_program());
  json_put_flag(&line, "usesStubs", farkas_used_stub);
  json_put_flag(&line, "revisits", showing.revisits);
  json_put_flag(&line, "failedAllocation",
                allocations.failing > 0 && allocations.failing <= allocations.count);
  put_successes(scenario);
  json_begin_array(&line, "passed");
  for (int i = 0; i < passed.count; i++) {
    put_site(&passed.all[i]);
  }
  json_end_array(&line);
  json_begin_array(&line, "shows");
  for (int i = 0; i < observer.current->count; i++) {
    put_show(&observer.current->all[i]);
  }
  json_end_array(&line);
  json_begin_array(&line, "kills");
  for (int i = 0; i < kills->count; i++) {
    json_put_number(&line, NULL, kills->mutants[i]);
  }
  json_end_array(&line);
  end_message();
}

static void print_entry(const char *kind, const struct entry *entry, int index) {
  static struct scenario scenario;
  unpack(&scenario, entry);
  begin_message(kind);
  json_put_number(&line, "index", index);
  json_put_number(&line, "cost", entry->cost);
  put_goals(entry->goals, entry->goal_count);
  put_steps(&scenario);
  end_message();
}

static void put_indexes(const char *name, int count, int (*belongs)(int)) {
  json_begin_array(&line, name);
  for (int i = 0; i < count; i++) {
    if (belongs(i)) {
      json_put_number(&line, NULL, i);
    }
  }
  json_end_array(&line);
}

static int is_killed(int mutant) {
  return switches.mutants[mutant].is_killed || switches.mutants[mutant].is_running;
}

static int survives(int mutant) {
  return !is_killed(mutant) && switches.mutants[mutant].witness;
}

static int was_made(int type) {
  return library.types[type].was_made;
}

static int builds(int operation) {
  return library.operations[operation].builds;
}

static int stays_pure(int operation) {
  const struct operation *own = &library.operations[operation];
  /* A call that mostly fails changes nothing then, but is no getter. */
  return own->admitted > 0 && is_pure(own) && (own->changes == 0 || own->parameters[0].constant);
}

static int destroys(int operation) {
  return library.operations[operation].count == 1 && is_destructor(&library.operations[operation]);
}

/* Tells whether a function that changes nothing has returned only zero or NULL. */
static int has_only_defaults(int index) {
  const struct operation *operation = &library.operations[index];
  int fills = 0;
  for (int k = 0; k <= operation->count; k++) {
    int part = k < operation->count ? k : RESULT + 1;
    fills |= corpus.cheapest[goal_of_note(index << 8 | part, index)] != 0;
  }
  return operation->wanted && stays_pure(index) && operation->parameters[RESULT].role != NOTHING
         && !fills;
}

static void print_loss(const struct loss *loss, int number) {
  static const char *const cause_names[] = {CAUSES(AS_NAME)};
  static struct scenario example;
  example.count = 0;
  if (loss->example) {
    unpack(&example, loss->example);
  }
  begin_message("loss");
  json_put_string(&line, "cause", cause_names[loss->cause]);
  json_put_bytes(&line, "detail", (const byte *)loss->detail, strlen(loss->detail));
  json_put_number(&line, "runs", loss->runs);
  json_put_number(&line, "code", (long)loss->code);
  put_steps(&example);
  json_begin_array(&line, "passed");
  if (loss->cause == LOST_BY_PASSED_FAULT) {
    put_site(&loss->passed);
  }
  json_end_array(&line);
  json_begin_array(&line, "slots");
  for (int i = 0; i < library.slot_count; i++) {
    if (losses.by_slot[i] == number && !corpus.cheapest[i]) {
      json_put_number(&line, NULL, i);
    }
  }
  json_end_array(&line);
  json_begin_array(&line, "operations");
  for (int i = 0; i < library.operation_count; i++) {
    if (library.operations[i].loss == number && !library.operations[i].successes[0]) {
      json_put_number(&line, NULL, i);
    }
  }
  json_end_array(&line);
  end_message();
}

void print_corpus(void) {
  for (int goal = 0; goal < library.goal_count; goal++) {
    struct entry *entry = corpus.cheapest[goal];
    if (entry && !is_detail(goal) && !entry->is_printed) {
      entry->is_printed = 1;
      print_entry("entry", entry, goal);
    }
  }
  for (int i = 0; i < MAX_FAULTS && shared->faults[i].place; i++) {
    print_entry("fault", shared->faults[i].entry, i);
  }
  for (int i = 0; i < MAX_LOSSES; i++) {
    if (losses.all[i].runs > 0) {
      print_loss(&losses.all[i], i + 1);
    }
  }
  begin_message("learnt");
  json_put_flag(&line, "unfinished", shared->is_unfinished);
  put_indexes("madeTypes", library.type_count, was_made);
  put_indexes("builders", library.operation_count, builds);
  put_indexes("pure", library.operation_count, stays_pure);
  put_indexes("destructors", library.operation_count, destroys);
  put_indexes("withOnlyDefaults", library.operation_count, has_only_defaults);
  end_message();
}

void print_mutants(void) {
  begin_message("mutants");
  put_indexes("killed", switches.mutant_count, is_killed);
  put_indexes("survivors", switches.mutant_count, survives);
  end_message();
}

void print_end(const char *statistics) {

  begin_message("end");
  json_put_string(&line, "statistics", statistics);
  json_put_number(&line, "millis", now_millis());
  json_put_number(&line, "started", shared->started_runs);
  end_message();
  /* The messages go to a file, in which those of the workers do not mix. */
  shared->output_bytes = 0;
  tell("\n@done\n");
}
