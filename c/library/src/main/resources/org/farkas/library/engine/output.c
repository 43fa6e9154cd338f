#include "output.h"

#include "corpus.h"
#include "files.h"
#include "heap.h"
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
#include "selection.h"
#include "shared.h"
#include "switches.h"

#define AS_CHECK_NAME(constant, name) name,

enum { ABSENT = -1 };

static const char *const mode_names[] = {MODES(AS_NAME)};
static const char *const part_names[] = {PARTS(AS_NAME)};
static const char *const check_names[] = {CHECKS(AS_CHECK_NAME)};
static const char *const stream_names[] = {
    [STDOUT] = "stdout",  [STDERR] = "stderr",  [COUT] = "std::cout",
    [CERR] = "std::cerr", [CLOG] = "std::clog",
};

static struct json_writer line;

/* A message is an object with one field, whose name is the kind of the message. */
static void begin_message(const char *kind) {
  json_begin_object(&line, NULL);
  json_begin_object(&line, kind);
}

static void end_message(void) {
  json_end_object(&line);
  json_end_object(&line);
  json_print_line(&line, output_descriptor);
}

static void put_place(const char *name, int id, int part) {
  json_begin_object(&line, name);
  json_put_number(&line, "step", id);
  json_put_string(&line, "part",
                  part_names[part < RESULT    ? ARGUMENT
                             : part == RESULT ? RETURNED
                                              : NO_PART]);
  json_put_number(&line, "parameter", part < RESULT ? part : 0);
  json_end_object(&line);
}

static void put_argument(const struct step *step, int k) {
  const struct argument *argument = &step->arguments[k];
  json_begin_object(&line, NULL);
  json_put_string(&line, "mode", mode_names[argument->mode]);
  json_put_flag(&line, "counted", argument->counted);
  json_put_flag(&line, "array", parameter_of(step, k)->was_cell);
  put_place("source", argument->from, argument->part);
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
    json_begin_array(&line, "arguments");
    FOR_PARAMETERS(step) {
      put_argument(step, k);
    }
    json_end_array(&line);
    json_end_object(&line);
  }
  json_end_array(&line);
}

/* Takes apart the field number of an observation. */
static void put_member(int number) {
  int field = ABSENT;
  int element = ABSENT;
  if (number < FIRST_ELEMENT) {
    field = number;
  } else if (number < FIRST_NUMBER) {
    element = number - FIRST_ELEMENT;
  } else if (number != WHOLE) {
    field = (number - FIRST_NUMBER) / MAX_ELEMENTS;
    element = (number - FIRST_NUMBER) % MAX_ELEMENTS;
  }
  json_put_number(&line, "field", field);
  json_put_number(&line, "element", element);
}

static void put_check(const struct observation *each) {
  int is_same = each->kind == IS_SAME;
  int prints = each->kind == PRINTS;
  int name_size = each->part == FILE_PART ? strlen((const char *)each->bytes) + 1 : 0;
  int size = each->kind == HAS_LONG_FILE ? each->value >> 32 : each->size - name_size;
  json_begin_object(&line, NULL);
  json_put_number(&line, "after", each->step);
  put_place("subject", each->id, each->part);
  put_member(each->part == FILE_PART ? WHOLE : each->field);
  json_put_string(&line, "kind", check_names[each->kind]);
  json_put_number(&line, "value",
                  is_same || prints ? 0
                  : name_size       ? (uint32_t)each->value
                                    : each->value);
  json_put_number(&line, "size", size);
  json_put_bytes(&line, "bytes", each->bytes + name_size,
                 each->kind == HAS_CHECKSUM ? 0 : each->size - name_size);
  json_put_bytes(&line, "file", each->bytes, MAX(name_size - 1, 0));
  put_place("same", is_same ? each->value >> 8 : 0, is_same ? (byte)each->value : RESULT + 1);
  json_put_string(&line, "stream", prints ? stream_names[each->value / 2] : "");
  json_put_flag(&line, "cut", prints && each->value % 2);
  json_end_object(&line);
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

void print_test(const struct scenario *scenario, int key, long order, int is_example) {
  begin_message("test");
  put_steps(scenario);
  json_put_number(&line, "order", order);
  json_put_number(&line, "key", key);
  json_put_flag(&line, "succeeds", is_example);
  json_put_flag(&line, "keepsBlocks", keeps_blocks() || has_run_program());
  json_put_flag(&line, "keepsState", has_changed_variables() && !has_run_program());
  json_put_flag(&line, "usesFolder", uses_folder() || has_run_program());
  put_successes(scenario);
  json_begin_array(&line, "passed");
  for (int i = 0; i < passed.count; i++) {
    put_site(&passed.all[i]);
  }
  json_end_array(&line);
  json_begin_array(&line, "checks");
  for (int i = 0; i < observer.current->count; i++) {
    put_check(&observer.current->all[i]);
  }
  json_end_array(&line);
  end_message();
}

void print_fault(const struct scenario *scenario) {
  begin_message("fault");
  put_steps(scenario);
  end_message();
}

void print_dropped(long order) {
  begin_message("dropped");
  json_put_number(&line, "order", order);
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

static int stays_unseen(int operation) {
  return is_unseen(&library.operations[operation]);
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

void print_summary(const char *statistics) {
  for (int i = 0; i < MAX_LOSSES; i++) {
    if (losses.all[i].runs > 0) {
      print_loss(&losses.all[i], i + 1);
    }
  }
  begin_message("summary");
  json_put_string(&line, "statistics", statistics);
  json_put_number(&line, "unpolished", shared->unpolished);
  json_put_flag(&line, "unfinished", shared->is_unfinished);
  put_indexes("killed", switches.mutant_count, is_killed);
  put_indexes("survivors", switches.mutant_count, survives);
  put_indexes("madeTypes", library.type_count, was_made);
  put_indexes("builders", library.operation_count, builds);
  put_indexes("unseen", library.operation_count, stays_unseen);
  end_message();
}
