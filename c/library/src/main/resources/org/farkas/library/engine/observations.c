#include "observations.h"

#include "arguments.h"
#include "descriptors.h"
#include "faults.h"
#include "feedback.h"
#include "files.h"
#include "hash.h"
#include "heap.h"
#include "items.h"
#include "language.h"
#include "model.h"
#include "program.h"
#include "shadow.h"
#include "statuses.h"

/* Changes of a larger structure are only seen if a call takes it. */
enum { MAX_HASHED_STRUCTURE = 4096 };

struct observer observer = {.inspected_view = NO_VIEW};

static const struct step *step_with(int id) {
  const struct step *step = run.scenario->steps;
  while (step->id != id && step < run.scenario->steps + run.scenario->count - 1) {
    step++;
  }
  return step;
}

static int is_muted(int id, int part) {
  return step_with(id)->muted >> part & 1;
}

struct observation *observe(int id, int part, enum show kind, const char *detail) {
  if (is_muted(id, part) && kind != SHOWS_PRESENCE && kind != SHOWS_ABSENT) {
    return 0;
  }
  if (observer.current->count == COUNT(observer.current->all)) {
    fail(UNUSABLE, 0);
  }
  struct observation *each = &observer.current->all[observer.current->count++];
  each->step = MIN(run.step, body_size(run.scenario));
  each->id = id;
  each->part = part;
  each->is_data = 0;
  each->kind = kind;
  each->number = 0;
  each->shown = showing.shown;
  *(char *)mempcpy(each->detail, detail, strnlen(detail, MAX_DETAIL - 1)) = 0;
  memcpy(each->bytes, showing.bytes, MIN(showing.shown.size, MAX_TEXT));
  return each;
}

static int holds_data(const struct object *object) {
  return object->role == CELL || (object->of_test && library.types[object->type].is_data);
}

/* Tells whether its contents, or its pointer, have changed since this was last asked. */
static int has_changed(struct object *object) {
  uint64_t before = object->seen;
  if (!object->of_test) {
    object->seen = (uint64_t)*object->variable + 1;
  } else if ((holds_data(object) || object->size <= MAX_HASHED_STRUCTURE) && is_alive(object)) {
    object->seen = hash(object->pointer, object->size) + 1;
  }
  return before != object->seen;
}

void note_contents(struct object *object) {
  has_changed(object);
}

static void observe_data(struct object *object) {
  const struct type *type = &library.types[object->type];
  struct form form = {.kind = FORM_CHARS, .size = object->size};
  if (object->role == CELL) {
    form.kind = type->is_real ? FORM_REAL : FORM_NUMBER;
    form.is_signed = object->parameter->is_signed;
  }
  start_showing();
  show_value(&form, object->pointer);
  struct observation *made = observe(object->id, object->part, SHOWS_CONTENTS, "");
  if (made) {
    made->is_data = form.kind == FORM_CHARS;
  }
}

static int is_taken_later(int id, int part) {
  const struct scenario *all = run.scenario;
  for (const struct step *step = all->steps + run.step + 1; step < all->steps + body_size(all);
       step++) {
    FOR_PARAMETERS(step) {
      const struct argument *each = &step->arguments[k];
      if (each->mode == MADE && each->from == id && each->part == part) {
        return 1;
      }
    }
  }
  return 0;
}

static int view_of(const struct object *object) {
  int own = object->part == RESULT ? operation_of(step_with(object->id))->view : NO_VIEW;
  return own != NO_VIEW ? own : library.types[object->type].view;
}

static int can_view(const struct object *object, int view) {
  return shows_contents(view) && !is_muted(object->id, object->part) && is_alive(object)
         && object->state == LIVE;
}

static void observe_view(const struct object *object, int view) {
  observer.viewed = object;
  start_showing();
  int width = library.types[object->type].size;
  int count = object->is_array && width > 0 ? object->size / width : 1;
  for (int i = 0; i < count; i++) {
    show_object(view, (byte *)*object->variable + i * width, object->of_test);
  }
  observer.viewed = 0;
  observe(object->id, object->part, SHOWS_VALUE, "");
}

/* Returns the parameter of a step whose cell holds the size of some data, or -1. */
static int length_cell(const struct step *step, const struct object *data) {
  FOR_PARAMETERS(step) {
    const struct object *cell = call.passed[k];
    if (cell && cell->role == CELL && cell->size >= 4 && *(int *)cell->pointer == data->used) {
      return k;
    }
  }
  return -1;
}

/* Observes the most that a row can say about a pointer that a step has returned or stored. */
static void observe_pointer(const struct step *step, const struct object *object) {
  byte *pointer = *object->variable;
  int length = object->type == TEXT_TYPE ? terminated_length(pointer) : -1;
  int cell = object->type <= VOID_TYPE && object->used > 1 ? length_cell(step, object) : -1;
  int is_heard = !is_muted(object->id, object->part);
  struct observation *made = 0;
  start_showing();
  if (!pointer) {
    observe(object->id, object->part, SHOWS_ABSENT, "");
  } else if (is_heard && (length >= 0 || cell >= 0)) {
    show_bytes(pointer, length >= 0 ? length : object->used);
    made = observe(object->id, object->part, length >= 0 ? SHOWS_VALUE : SHOWS_SIZED, "");
    made->is_data = 1;
    made->number = MAX(cell, 0) * (length < 0);
  } else if (is_heard && object->type == VOID_TYPE) {
    show_value(&(struct form){.kind = FORM_ITEM}, &pointer);
    observe(object->id, object->part, SHOWS_VALUE, "");
  } else if (is_taken_later(object->id, object->part)) {
    return;
  } else if (can_view(object, view_of(object))) {
    observe_view(object, view_of(object));
  } else if (!object->parameter->by_value && !object->parameter->is_reference
             && (is_readable(pointer) || !in_heap(pointer))) {
    observe(object->id, object->part, SHOWS_PRESENCE, "");
  }
}

void show_repetition(const struct step *step, word result) {
  const struct parameter *returned = parameter_of(step, RESULT);
  if (returned->role == REAL || (returned->role == NUMBER && !is_open_descriptor(result.number))) {
    show_value(&(struct form){.kind = returned->role == REAL ? FORM_REAL : FORM_NUMBER,
                              .size = sizeof result,
                              .is_signed = 1},
               &result);
  }
}

static int is_passed(const struct step *step, const void *pointer) {
  int found = 0;
  FOR_PARAMETERS(step) {
    found |=
        call.passed[k] && call.passed[k]->role != VARIABLE && call.values[k].pointer == pointer;
  }
  return found;
}

static void observe_result(const struct step *step, word result) {
  const struct parameter *returned = parameter_of(step, RESULT);
  if (returned->role != OBJECT) {
    if (showing.shown.size > 0) {
      observe(step->id, RESULT, SHOWS_VALUE, "");
    }
    return;
  }
  if (step->times > 1) {
    return;
  }
  /* The pool lacks a result that it knew before. */
  struct object known = {.pointer = result.pointer,
                         .type = returned->type,
                         .state = LIVE,
                         .id = step->id,
                         .part = RESULT,
                         .parameter = returned};
  struct object *made = find_object(step->id, RESULT);
  known.variable = &known.pointer;
  if (made || !result.pointer || !is_passed(step, result.pointer)) {
    observe_pointer(step, made ?: &known);
  } else if (!returned->is_reference) {
    start_showing();
    observe(step->id, RESULT, SHOWS_PRESENCE, "");
  }
}

/* Shows a new or changed output at once. An object that later calls take is shown at the end. */
static void observe_output(const struct step *step, struct object *object, int is_quiet) {
  int is_new = object->id == step->id;
  int differs = has_changed(object);
  if (is_quiet || (is_new && object->part == RESULT)) {
    return;
  }
  if (holds_data(object)) {
    if (differs) {
      observe_data(object);
    }
  } else if (!object->of_test) {
    if (is_new || (differs && !object->is_array)) {
      observe_pointer(step, object);
    }
  } else if (is_new && !is_taken_later(object->id, object->part)) {
    if (can_view(object, view_of(object))) {
      observe_view(object, view_of(object));
    }
  } else {
    object->is_changed |= differs && !is_new;
  }
}

/* What a failed call leaves in its output is not a part of its behaviour. */
static void observe_refusal(const struct object *object, word result) {
  start_showing();
  struct observation *made = observe(object->id, object->part, SHOWS_REFUSED, "");
  if (made) {
    made->number = result.number == 0;
  }
}

void observe_step(const struct step *step, word result, struct object *refused) {
  const struct operation *called = operation_of(step);
  int is_quiet = step->quiet || step->releases || called->sets_up
                 || (called->purpose != CALL && called->purpose != PROGRAM);
  int thrown = farkas_extra.thrown;
  if (thrown) {
    start_showing();
    show_bytes(farkas_extra.text, farkas_extra.text_size);
    showing.shown.sum += thrown;
    observe(step->id, RESULT, SHOWS_THROWS, "");
  } else if (!is_quiet) {
    observe_result(step, result);
  }
  FOR_PARAMETERS(step) {
    if (call.passed[k] && step->arguments[k].mode == MADE && !is_quiet && !is_pure(called)) {
      call.passed[k]->is_changed |= !called->parameters[k].constant;
    }
  }
  for (struct object *each = pool.objects; each < pool.objects + pool.count; each++) {
    observe_output(step, each, is_quiet || each == refused);
  }
  if (refused && refused->id != step->id) {
    refused->is_changed = 0;
  } else if (refused && !is_quiet && !reports_error(step)) {
    observe_refusal(refused, result);
  }
  observe_files(step->id);
  const char *calls = farkas_calls();
  if (*calls && !has_run_program() && !step->quiet) {
    start_showing();
    show_bytes(calls, strlen(calls));
    observe(step->id, CALLS_PART, SHOWS_CALLS, "");
  }
}

void observe_end(void) {
  for (struct object *each = pool.objects; each < pool.objects + pool.count; each++) {
    const struct step *maker = step_with(each->id);
    int is_watched = maker->watched >> each->part & 1;
    int view =
        is_watched && observer.inspected_view != NO_VIEW ? observer.inspected_view : view_of(each);
    if ((is_watched || (each->is_changed && !maker->quiet)) && can_view(each, view)) {
      observe_view(each, view);
    }
  }
  long device = has_run_program() ? 0 : farkas_device_checksum();
  if (device) {
    start_showing();
    show_bytes(&device, sizeof device);
    observe(run.scenario->steps->id, DEVICE_PART, SHOWS_DEVICE, "");
  }
}
