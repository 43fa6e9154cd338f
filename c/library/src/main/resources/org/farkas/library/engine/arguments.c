#include "arguments.h"

#include "faults.h"
#include "feedback.h"
#include "files.h"
#include "heap.h"
#include "language.h"
#include "model.h"
#include "objects.h"
#include "observations.h"
#include "samples.h"
#include "scenario.h"
#include "thunks.h"

enum {
  STREAM_BYTES = 1024, /* CStatements.java has the same size. */
  MIN_ARRAY_ELEMENTS = 16, /* A cell that has turned out to be an array gets this many. */
};

struct call call;

/* Tells whether the types allow an argument that is unlikely to be meant for the parameter. */
static int is_misread(const struct step *step, const struct parameter *to,
                      const struct object *object) {
  if (step->releases || !*object->variable || object->type > VOID_TYPE) {
    return 0;
  }
  if (to->role == VARIABLE && object->part == RESULT && !object->is_array) {
    return 1;
  }
  return to->type == TEXT_TYPE && to->partner < 0 && !(object->of_test && to->is_written)
         && terminated_length(*object->variable) < 0;
}

int find_objects(struct step *step) {
  FOR_PARAMETERS(step) {
    struct argument *argument = &step->arguments[k];
    struct parameter *parameter = parameter_of(step, k);
    call.passed[k] = 0;
    if (argument->mode != MADE) {
      continue;
    }
    struct object *object = find_object(argument->from, argument->part);
    int is_element = operation_of(step)->purpose == ARRAY;
    if (is_element && (!object || !fits(operation_of(step), parameter, object))) {
      argument->mode = NULL_VALUE;
      continue;
    }
    for (int i = pool.count; !object || !fits(operation_of(step), parameter, object);
         object = &pool.objects[--i]) {
      if (i == 0 || step->releases) {
        return 0;
      }
    }
    call.passed[k] = object;
    argument->from = object->id;
    argument->part = object->part;
    run.oddities += is_misread(step, parameter, object);
    for (int other = 0; other < k && !is_element; other++) {
      run.oddities += call.passed[other] == object;
    }
  }
  return 1;
}

/* A suite ends the data of a sample with a NUL, as a string literal does. */
static byte *make_sample(struct step *step, int k) {
  const struct parameter *parameter = parameter_of(step, k);
  text contents = contents_of(&step->arguments[k]);
  int size = contents.size + library.types[parameter->type].is_text;
  byte *data = allocate(size, MALLOC_ALIGNMENT, 1);
  memset(mempcpy(data, contents.bytes, contents.size), 0, size - contents.size);
  step->arguments[k].value = 0;
  farkas_lengths[k] = contents.size;
  grant_work_for(&step->arguments[k]);
  return data;
}

static byte *make_data(struct step *step, int k) {
  struct argument *argument = &step->arguments[k];
  struct parameter *parameter = parameter_of(step, k);
  struct type *type = &library.types[parameter->type];
  int limit = parameter->partner >= 0 && parameter_of(step, parameter->partner)->bits < 32
                  ? (1 << (parameter_of(step, parameter->partner)->bits - 1)) - 1
                  : MAX_CAPACITY / type->size;
  if (parameter->by_value || lists_elements(operation_of(step))) {
    argument->value = 0;
  }
  if (parameter->was_cell) {
    argument->value = MAX(argument->value, MIN_ARRAY_ELEMENTS);
  }
  if (parameter->elements) {
    limit = parameter->elements;
    argument->value = limit;
  }
  /* A string in a structure keeps room for its NUL. */
  int ends = parameter->by_value && parameter->elements && type->is_text;
  argument->size = MIN(argument->size / type->size, limit - ends) * type->size;
  argument->value = MIN(MAX(argument->value, 0), limit);
  int given = argument->size / type->size;
  if (argument->value <= given && !parameter->elements) {
    argument->value = 0;
  }
  farkas_lengths[k] = MAX(given, argument->value);
  int size = (farkas_lengths[k] + (type->is_text && argument->value == 0)) * type->size;
  /* A string literal has no alignment. */
  int skew = layout.descends && type->size == 1 && parameter->constant;
  byte *data = allocate(size + skew, MALLOC_ALIGNMENT, 1) + skew;
  memset(mempcpy(data, argument->bytes, argument->size), 0, size - argument->size);
  if (!parameter->constant) {
    call.passed[k] = add_object(step, k, data, size, 1);
  }
  return data;
}

static FILE *make_stream(struct step *step, int k) {
  struct argument *argument = &step->arguments[k];
  text contents = contents_of(argument);
  int writes = contents.size == 0;
  argument->value = writes;
  argument->sample *= !writes;
  argument->size *= !writes;
  int size = writes ? STREAM_BYTES : contents.size;
  byte *data = allocate(size, MALLOC_ALIGNMENT, 1);
  memset(mempcpy(data, contents.bytes, contents.size), 0, size - contents.size);
  grant_work_for(argument);
  call.passed[k] = add_object(step, k, data, size, 1);
  FILE *stream = fmemopen(data, size, writes ? "w" : "r");
  call.passed[k]->stream = stream;
  /* Without a buffer, the C library would fetch a long sample byte by byte. */
  setbuf(stream, argument->sample ? (char *)allocate(BUFSIZ, MALLOC_ALIGNMENT, 1) : 0);
  return stream;
}

/* The variable that holds an earlier result is one element, so it moves between red zones. */
static void **guarded_variable(struct object *object) {
  if (object->variable == &object->pointer) {
    object->variable = (void **)allocate(sizeof(void *), MALLOC_ALIGNMENT, 1);
    *object->variable = object->pointer;
  }
  return object->variable;
}

static void *make_pointer(struct step *step, int k) {
  struct argument *argument = &step->arguments[k];
  struct parameter *parameter = parameter_of(step, k);
  struct object *object = call.passed[k];
  int size = library.types[parameter->type].size;
  farkas_lengths[k] = argument->mode != NULL_VALUE;
  if (argument->mode == NULL_VALUE || argument->mode == ITEM) {
    return 0;
  }
  if (argument->mode == IN_FILE) {
    return make_file(step, k);
  }
  if (object && object->is_array) {
    farkas_lengths[k] = object->used;
    return object->pointer;
  }
  if (object && parameter->role == VARIABLE) {
    return guarded_variable(object);
  }
  if (object && parameter->role == DATA) {
    farkas_lengths[k] = object->of_test ? (parameter->constant ? object->used : object->size) / size
                        : object->used > 1 ? object->used
                                           : MAX(terminated_length(*object->variable), 0);
  }
  if (object) {
    return object->type == parameter->type || !library.types[object->type].is_class
               ? *object->variable
               : farkas_upcast(object->type, parameter->type, *object->variable);
  }
  switch (parameter->role) {
    case DATA:
    case ANY:
      return argument->sample ? make_sample(step, k) : make_data(step, k);
    case STREAM:
      return make_stream(step, k);
    case CALLBACK:
      return farkas_callbacks[argument->value];
    case VARIABLE:
      call.passed[k] = add_object(step, k, 0, 0, 0);
      call.passed[k]->variable =
          memset(allocate(sizeof(void *), MALLOC_ALIGNMENT, 1), 0, sizeof(void *));
      return call.passed[k]->variable;
    default:
      object = add_object(step, k, allocate(size, STRUCTURE_ALIGNMENT, 1), size, 1);
      call.passed[k] = object;
      object->state = EMPTY;
      return memset(object->pointer, layout.paint == NO_PAINT ? USUAL_PAINT : layout.paint, size);
  }
}

/* Returns the end of the data that a variable points into. The NUL of a text is no part of it. */
static void *end_after_cursor(struct step *step, int k) {
  const struct type *type = &library.types[parameter_of(step, k)->type];
  byte **cursor = call.values[parameter_of(step, k)->partner].pointer;
  if (cursor && !is_readable(cursor)) {
    discard(LOST_BY_MISUSE, "");
  }
  byte *start = cursor ? *cursor : 0;
  long count = 0;
  while (start && count < MAX_CAPACITY && is_readable(start + (count + 1) * type->size - 1)) {
    count++;
  }
  step->arguments[k].value = MAX(count - type->is_text, 0);
  /* A loop would move the end with the cursor. */
  step->times = 1;
  return start ? start + step->arguments[k].value * type->size : 0;
}

void make_arguments(struct step *step) {
  FOR_PARAMETERS(step) {
    struct parameter *parameter = parameter_of(step, k);
    if (step->arguments[k].sample && !takes_sample(step, k)) {
      step->arguments[k].sample = 0;
      step->arguments[k].size = 0;
    }
    call.values[k].pointer =
        parameter->role >= DATA && parameter->role != END ? make_pointer(step, k) : 0;
  }
  FOR_PARAMETERS(step) {
    struct argument *argument = &step->arguments[k];
    struct parameter *parameter = parameter_of(step, k);
    int partner = parameter->partner;
    if (step->times == 1 || parameter->domain != OPEN) {
      argument->counted = 0;
    }
    /* A C++ library may take an item for its handle, and call a method at that number. Only a
     * misaligned one is a fault. */
    if (argument->mode == ITEM && language.is_cpp && argument->value % 4 == 0) {
      argument->value++;
    }
    if (partner >= 0
        && (parameter->role == LENGTH || parameter->role == END || parameter->role == CELL)) {
      argument->value = farkas_lengths[partner];
    }
    if (parameter->bound_votes >= BOUND_VOTES) {
      argument->value = MIN(MAX(argument->value, 0), farkas_lengths[parameter->bound]);
      argument->counted = 0;
    }
    if (parameter->role == END && parameter_of(step, partner)->role == VARIABLE) {
      call.values[k].pointer = end_after_cursor(step, k);
    } else if (parameter->role == END) {
      call.values[k].pointer =
          call.values[partner].pointer + argument->value * library.types[parameter->type].size;
    } else if (parameter->role == CELL && call.passed[k]) {
      word initial = {argument->value};
      float narrow = initial.real;
      memcpy(call.values[k].pointer,
             library.types[parameter->type].is_real && call.passed[k]->size == 4 ? (void *)&narrow
                                                                                 : &initial,
             call.passed[k]->size);
    } else if (parameter->role == NUMBER && argument->mode == IN_FILE) {
      call.values[k].number = make_descriptor(step, k);
    } else if (parameter->role == NUMBER && parameter->is_path
               && argument->value <= STDERR_FILENO) {
      /* The standard streams belong to the suite. Only tests of errors pass no descriptor. */
      run.oddities++;
      argument->value = extended(-1, parameter->bits, parameter->is_signed);
      argument->counted = 0;
      call.values[k].number = argument->value;
    } else if (parameter->role != NOTHING && parameter->role <= LENGTH) {
      call.values[k].number = argument->value;
    }
    if (observer.current && call.passed[k] && argument->mode == VALUE) {
      note_contents(call.passed[k]);
    }
  }
}
