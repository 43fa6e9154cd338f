#include "run.h"

#include "allocations.h"
#include "arguments.h"
#include "comparisons.h"
#include "composite.h"
#include "faults.h"
#include "feedback.h"
#include "files.h"
#include "heap.h"
#include "items.h"
#include "language.h"
#include "model.h"
#include "objects.h"
#include "observations.h"
#include "printed.h"
#include "program.h"
#include "purity.h"
#include "results.h"
#include "sanitizer.h"
#include "scenario.h"
#include "shadow.h"
#include "shared.h"
#include "statuses.h"
#include "streams.h"
#include "switches.h"
#include "system.h"
#include "system_state.h"
#include "thunks.h"
#include "tolerance.h"
#include "variadic.h"
#include "workers.h"

enum { PAINTED_STACK_BYTES = 24 << 10 };

/* The engine counts its own effort as work too, so that counted work follows the real time. */
enum {
  WORK_PER_CALL = 10,
  WORK_PER_RUN = 100,
  WORK_PER_BLOCK = 20,
  WORK_PER_FAULT = 300,
  WORK_PER_MUTATED_STEP = 200,
  RESET_BYTES_PER_WORK = 512,
  PAINTED_BYTES_PER_WORK = 128,
};

static const struct layout layouts[VARIATIONS] = {
    [QUICK] = {.paint = NO_PAINT},
    [FIRST] = {.paint = USUAL_PAINT},
    [SECOND] = {.paint = 0x5b, .descends = 1, .spacing = 16},
    [ZEROS] = {.paint = 0, .spacing = 48},
    [GCC_FILL] = {.paint = 0xfe},
    [CLANG_FILL] = {.paint = 0xff},
};

struct effect effects[MAX_STEPS];
struct late_throw late_throw;
EXPORTED int farkas_used_stub;

/* The fakes log their calls only while this is set. */
EXPORTED int farkas_observing;

void save_initial_state(void) {
  keep_heap();
  variables.all[variables.count++] = (struct variable){.start = HEAP, .size = heap.start};
  variables.all[variables.count++] =
      (struct variable){.start = (byte *)shadow(HEAP), .size = heap.start / 8, .of_test = 1};
  variables.all[variables.count++] = (struct variable){
      .start = (byte *)heap.blocks, .size = heap.first_block * sizeof *heap.blocks, .of_test = 1};
  for (struct variable *each = variables.all; each < variables.all + variables.count; each++) {
    each->initial = memcpy(share(each->size), each->start, each->size);
  }
  purity.initial_variables = variables_hash();
}

/*
 * Each step has its own paint, or what two calls leave uninitialised would always compare as equal.
 */
static __attribute__((noinline)) void paint_stack(void) {
  byte area[PAINTED_STACK_BYTES];
  memset(area, layout.paint ? layout.paint + (layout.descends ? -run.step : run.step) : 0,
         sizeof area);
  __asm__ volatile("" : : "r"(area) : "memory");
}

/* Calls the library. Returns whether all repetitions have the same result. */
static int call_thunk(struct step *step, word *result) {
  int same = 1;
  farkas_extra.thrown = 0;
  for (int i = 0; i < step->times; i++) {
    word before = *result;
    int64_t items[MAX_PARAMETERS];
    FOR_PARAMETERS(step) {
      struct argument *argument = &step->arguments[k];
      if (argument->mode == ITEM) {
        call.values[k].pointer = farkas_item(argument->value + i * argument->counted);
        items[k] = *(int64_t *)call.values[k].pointer;
      } else if (argument->counted && parameter_of(step, k)->role == NUMBER) {
        call.values[k].number = argument->value + i;
      }
    }
    if (observer.current && i == 0) {
      paint_stack();
    }
    feedback.started_calls++;
    farkas_extra.thrown = 0;
    farkas_extra.is_empty = 0;
    if (is_composite(operation_of(step)) && !language.is_cpp) {
      result->pointer = make_composite(step);
    } else if (operation_of(step)->purpose == PROGRAM) {
      result->number = run_program(step);
    } else {
      expect_argument_list(step, __builtin_frame_address(0));
      const thunk *thunks = farkas_mutating ? language.mutated_thunks : farkas_thunks;
      thunks[step->operation](call.values, result);
    }
    /* A library that writes to an item wants a buffer there. */
    FOR_PARAMETERS(step) {
      run.oddities +=
          step->arguments[k].mode == ITEM && items[k] != *(int64_t *)call.values[k].pointer;
    }
    if (farkas_extra.thrown && step->times > 1) {
      late_throw = (struct late_throw){step->id, i};
      fail(UNUSABLE, 0);
    }
    if (observer.current) {
      show_repetition(step, *result);
    }
    same &= i == 0 || before.number == result->number;
    run.work += WORK_PER_CALL;
  }
  return same;
}

/* Some destructors return NULL, so that a caller can clear its variable. */
static int has_freed_its_object(const struct step *step) {
  return operation_of(step)->count == 1 && call.passed[0] && *call.passed[0]->variable
         && !is_alive(call.passed[0]);
}

static void run_step(struct step *step) {
  struct operation *operation = operation_of(step);
  struct parameter *returned = &operation->parameters[RESULT];
  int old_blocks = heap.block_count;
  int old_objects = pool.count;
  int freed = heap.freed_blocks;
  long allocated = allocations.count;
  long callbacks = farkas_callback_countdown;
  uint64_t state = purity.learns ? state_hash(old_blocks) : 0;
  word result = {0};
  if (operation->purpose != CALL || returned->by_value) {
    step->times = 1;
  }
  FOR_PARAMETERS(step) {
    step->times = operation->parameters[k].moves ? 1 : step->times;
  }
  feedback.current_id = step->id;
  feedback.current_operation = step->operation;
  feedback.notes_wanted = operation->wanted;
  int is_built = is_composite(operation) && !language.is_cpp;
  if (is_built) {
    settle_composite(step);
  }
  make_arguments(step);
  if (returned->by_value && !is_built && !library.types[returned->type].is_class) {
    result.pointer = allocate(library.types[returned->type].size, STRUCTURE_ALIGNMENT, 1);
  }
  int prints = observer.current && only_prints(step);
  if (prints) {
    forget_printed();
  }
  start_showing();
  long work = run.work;
  int same = call_thunk(step, &result);
  struct object *refused = refused_output(step, result, run.work - work);
  int thrown = farkas_extra.thrown;
  int failed = farkas_extra.thrown || (operation->purpose == PROGRAM && result.number != 0)
               || (returned->role == NUMBER ? returned->is_signed && result.number < 0
                                            : returned->role == OBJECT && !result.pointer
                                                  && !has_freed_its_object(step));
  if (layout.descends) {
    run_threads();
  }
  int injected = allocations.failing > allocated && allocations.failing <= allocations.count;
  effects[run.step] = (struct effect){
      .allocations = allocations.count - allocated,
      .callbacks = callbacks - farkas_callback_countdown,
      .failed = failed || refused || reports_error(step),
      .changes_state = purity.learns && state != state_hash(old_blocks),
      .has_result = same && !is_default(returned, result),
  };
  run.failures += effects[run.step].failed || hides_error(step);
  update_objects(step, result, failed || injected, heap.freed_blocks > freed);
  take_result(step, result);
  if (!failed) {
    measure_outputs(step, pool.objects + old_objects);
  }
  if (!failed && !lacks_object(step) && !step->quiet) {
    farkas_note(step->operation << 8 | (RESULT + effects[run.step].has_result));
  }
  if (prints && !thrown) {
    observe_printed(step);
    start_showing();
  }
  if (observer.current) {
    observe_step(step, result, refused);
  }
}

static void end_scope(void) {
  for (struct object *each = pool.objects; each < pool.objects + pool.count; each++) {
    /* The test would close it again. */
    if (each->stream && !is_open_stream(each->stream)) {
      discard(LOST_BY_MISUSE, "");
    }
  }
  check_listed_texts();
  destroy_variables();
}

static void reset(enum variation variation) {
  static int was_mutating;
  for (int i = 0; i < run.touched_count; i++) {
    feedback.counts[feedback.touched[i]] = 0;
  }
  reset_system_state(variation != QUICK || run.fault == UNUSABLE || has_run_program());
  reset_system();
  reset_program();
  reset_composites();
  passed.count = 0;
  discarded.cause = LOST_BY_LIMIT;
  *discarded.detail = 0;
  memset(&run, 0, sizeof run);
  for (struct variable *each = variables.all; each < variables.all + variables.count; each++) {
    if (each->of_mutants && !was_mutating) {
      continue;
    }
    memcpy(each->start, each->initial, each->size);
    run.work += each->size / RESET_BYTES_PER_WORK;
  }
  was_mutating = farkas_mutating;
  switches.before_count = 0;
  reset_heap();
  reset_language();
  purity.has_changed_before = 0;
  purity.static_depth = 0;
  purity.known_variables = purity.initial_variables;
  layout = layouts[variation];
  heap.used = MALLOC_ALIGNMENT * heap.address_shift;
  observer.current = variation == QUICK ? 0 : &observer.by_variation[variation];
  farkas_observing = variation != QUICK;
  observer.by_variation[variation].count = 0;
  observer.viewed = 0;
  farkas_used_stub = 0;
  pool.count = 0;
  allocations.count = 0;
  allocations.failing = 0;
  errno = 0;
  trace.latest = 0;
  feedback.started_runs++;
}

/* Runs the next steps: up to the first that releases an object, or else all. */
static void run_steps(struct scenario *scenario, int with_releases) {
  while (run.step < (with_releases ? scenario->count : body_size(scenario))) {
    struct step *step = &scenario->steps[run.step];
    if (fits_program(scenario, run.step) && find_objects(step)) {
      run_step(step);
      run.step++;
    } else {
      remove_step(scenario, run.step);
    }
  }
}

int execute(struct scenario *scenario, enum variation variation) {
  reset(variation);
  run.scenario = scenario;
  if (_setjmp(feedback.run_start) == 0) {
    run.active = 1;
    run_steps(scenario, 0);
    if (observer.current && scenario->count > 0) {
      observe_end();
    }
    run_steps(scenario, 1);
    end_scope();
  }
  run.active = 0;
  feedback.work_limit -= run.granted_work;
  if (passed.count > 0 && !run.fault) {
    judge_passed_faults();
  }
  run.work +=
      WORK_PER_RUN + heap.used / (observer.current ? PAINTED_BYTES_PER_WORK : RESET_BYTES_PER_WORK)
      + WORK_PER_BLOCK * (heap.block_count - heap.first_block) + (run.fault ? WORK_PER_FAULT : 0);
  worker.unshared_work +=
      run.work + (observer.current ? WORK_PER_MUTATED_STEP * run.step : 0) * farkas_mutating;
  return !run.fault;
}
