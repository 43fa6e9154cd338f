#include "results.h"

#include "arguments.h"
#include "composite.h"
#include "feedback.h"
#include "heap.h"
#include "items.h"
#include "model.h"
#include "objects.h"
#include "observations.h"
#include "scenario.h"
#include "shadow.h"
#include "switches.h"
#include "thunks.h"

enum { MAX_JUDGED_BYTES = 512, SEVERAL_ELEMENTS = 128 };

/* A constructor is a call that succeeds, and sets much of a new object. */
static void judge_new_object(struct object *object, struct parameter *parameter, int failed) {
  struct type *type = &library.types[object->type];
  int written = 0;
  for (int i = 0; i < MIN(object->size, MAX_JUDGED_BYTES); i++) {
    written +=
        ((byte *)object->pointer)[i] != (layout.paint == NO_PAINT ? USUAL_PAINT : layout.paint);
  }
  object->used = written;
  if (!failed && (layout.paint == 0 || (written > 0 && written * 3 >= type->written))) {
    object->state = LIVE;
  } else {
    run.oddities += type->is_state && !parameter->initialises;
  }
}

void update_objects(struct step *step, word result, int failed, int freed) {
  struct parameter *returned = parameter_of(step, RESULT);
  FOR_PARAMETERS(step) {
    struct object *object = call.passed[k];
    struct parameter *parameter = parameter_of(step, k);
    int is_new = step->arguments[k].mode == VALUE;
    int shows = 0;
    /* One test shows how the call combines several elements. */
    if (object && object->filled > 1 && !failed
        && (parameter->partner >= 0 || parameter->is_array)) {
      farkas_note(step->operation << 8 | (SEVERAL_ELEMENTS + k));
    }
    run.reuses += object && !is_new && object->state == LIVE
                  && (parameter->initialises || (parameter->role == VARIABLE && !object->is_array));
    if (object && parameter->moves) {
      object->state = CONSUMED;
    }
    if (!object || parameter->by_value || (object->is_array && parameter->role == VARIABLE)
        || library.types[object->type].is_class
        || (parameter->constant && parameter->role != VARIABLE)) {
      continue;
    }
    if (parameter->role == OBJECT && object->of_test) {
      if (is_new) {
        judge_new_object(object, parameter, failed);
      } else if (parameter->initialises) {
        object->state = failed ? EMPTY : LIVE;
      }
      if (parameter->destroys || (freed && points_to_freed(object))) {
        object->state = CONSUMED;
      }
    } else if (parameter->role == DATA && object->of_test && object->size > 0) {
      struct object *cell = parameter->partner < 0 ? 0 : call.passed[parameter->partner];
      long count = cell ? extended(*(long *)cell->pointer, 8 * cell->size, 0)
                   : returned->role == NUMBER && returned->domain == OPEN ? result.number
                                                                          : 0;
      object->used = count > 1 && count < farkas_lengths[k]
                         ? count * library.types[parameter->type].size
                         : object->size;
      shows = is_new && step->arguments[k].size == 0 && *(byte *)object->pointer;
      if (!farkas_mutating
          && (shows || (!library.types[parameter->type].is_text && parameter->partner < 0))) {
        parameter->is_written = 1;
      }
    } else if (parameter->role == CELL) {
      shows = step->arguments[k].value == 0 && *(byte *)object->pointer;
    } else if (parameter->role == VARIABLE) {
      shows = *object->variable != 0;
    }
    if (shows && !failed && !step->quiet) {
      farkas_note(step->operation << 8 | k);
    }
  }
}

void take_result(struct step *step, word result) {
  struct parameter *returned = parameter_of(step, RESULT);
  if (farkas_extra.thrown || returned->role != OBJECT || step->times > 1
      || (!returned->by_value
          && (!result.pointer || farkas_item_number(result.pointer) >= 0
              || object_at(result.pointer, returned->type)))) {
    return;
  }
  struct object *made = add_object(step, RESULT, result.pointer, library.types[returned->type].size,
                                   returned->by_value);
  if (returned->by_value && library.types[made->type].is_class) {
    made->destructor = farkas_extra.destructor;
  }
  if (operation_of(step)->purpose == ARRAY) {
    measure_array(step, made);
  }
}

void measure_outputs(const struct step *step, struct object *first) {
  FOR_PARAMETERS(step) {
    long size = call.passed[k] && call.passed[k]->role == CELL && call.passed[k]->size >= 4
                    ? *(int *)call.passed[k]->pointer
                    : 0;
    for (struct object *each = first;
         size > 1 && size != step->arguments[k].value && each < pool.objects + pool.count; each++) {
      byte *start = *each->variable;
      int valid = 0;
      if (each->of_test || each->type > VOID_TYPE || each->type == TEXT_TYPE || each->used > 1
          || !in_heap(start)) {
        continue;
      }
      while (valid < size && is_readable(start + valid)) {
        valid += MAX(MIN(size - 1 - valid, GAP), 1);
      }
      if (valid >= size) {
        each->used = size;
      }
    }
  }
}

int is_default(const struct parameter *returned, word result) {
  if (result.number == 0 || farkas_extra.is_empty || (returned->role == REAL && result.real == 0)) {
    return 1;
  }
  const struct type *type = &library.types[returned->type];
  int zeros = 0;
  while (returned->by_value && !type->is_class && zeros < type->size
         && ((byte *)result.pointer)[zeros] == 0) {
    zeros++;
  }
  return zeros > 0 && zeros == type->size;
}
