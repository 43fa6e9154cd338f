#include "views.h"

#include "arguments.h"
#include "faults.h"
#include "feedback.h"
#include "hash.h"
#include "heap.h"
#include "items.h"
#include "language.h"
#include "model.h"
#include "objects.h"
#include "run.h"
#include "shadow.h"
#include "shared.h"
#include "switches.h"

enum {
  MAX_VIEW_DEPTH = 24,
  MAX_ROUNDS = 2000, /* A longer loop makes its view unusable. */
  MAX_VISITED = 128,
  MAX_COMPARED_PARTS = 32,
  MAX_SHOWN_BYTES = 1 << 20,
  OUTPUT_BYTES = 256, /* ViewPart.java has the same size. */
  NUMBER_BYTES = 32,
  WORK_PER_PART = 4,
};

/* A suite shows a smaller real number as zero. */
#define LEAST_REAL 1e-12

struct input {
  int kind;
  long value; /* It is the constant, the first value of an output, or the operation of FRESH. */
};

struct part {
  int kind;
  int label_size;
  int offset;
  int count; /* A loop of the kinds FIXED and SPARSE has so many rounds. EQUALS expects it. */
  int is_key;
  int operation;
  struct form form;
  struct input *inputs;
  int part_count;
  struct part *parts;
};

struct view {
  int type;
  int part_count;
  struct part *parts;
};

/* The parts of one object run in this. */
struct scope {
  const struct view *view;
  byte *object;
  int of_test;
  long index;
  void *key;
  uint64_t firsts[MAX_COMPARED_PARTS]; /* The parts of a loop have shown this in its first round. */
};

struct showing showing;

static struct view *views;
static int depth;
static int visited_count;
static struct {
  int view;
  const void *object;
} visited[MAX_VISITED];

static const char *const form_names[] = {FORMS(AS_NAME)};
static const char *const part_names[] = {VIEW_PARTS(AS_NAME)};
static const char *const input_names[] = {INPUTS(AS_NAME)};

static struct form read_form(const struct json *json) {
  return (struct form){
      .kind = json_choice(json, "kind", form_names, COUNT(form_names)),
      .size = json_number(json, "size"),
      .is_signed = json_flag(json, "signed"),
      .view = json_number(json, "view"),
      .by_value = json_flag(json, "byValue"),
      .release = json_number(json, "release"),
      .other_offset = json_number(json, "otherOffset"),
      .other_size = json_number(json, "otherSize"),
  };
}

static struct part *read_parts(const struct json *array, int *count) {
  struct part *all = share(array->count * sizeof *all);
  JSON_EACH(json, array) {
    struct part *part = &all[(*count)++];
    const struct json *inputs = json_array(json, "inputs");
    *part = (struct part){
        .kind = json_choice(json, "kind", part_names, COUNT(part_names)),
        .label_size = json_number(json, "labelSize"),
        .offset = json_number(json, "offset"),
        .count = json_number(json, "count"),
        .is_key = json_flag(json, "key"),
        .operation = json_number(json, "operation"),
        .form = read_form(json_member(json, "form")),
        .inputs = share(inputs->count * sizeof *part->inputs),
    };
    struct input *next = part->inputs;
    JSON_EACH(each, inputs) {
      *next++ = (struct input){json_choice(each, "kind", input_names, COUNT(input_names)),
                               json_number(each, "value")};
    }
    part->parts = read_parts(json_array(json, "parts"), &part->part_count);
  }
  return all;
}

void read_views(const struct json *request) {
  struct view *view = views = share(json_array(request, "views")->count * sizeof *views);
  struct type *type = library.types;
  struct operation *operation = library.operations;
  JSON_EACH(each, json_array(request, "views")) {
    view->type = json_number(each, "type");
    view->parts = read_parts(json_array(each, "parts"), &view->part_count);
    view++;
  }
  JSON_EACH(each, json_array(request, "ofTypes")) {
    (type++)->view = json_as_number(each);
  }
  JSON_EACH(each, json_array(request, "ofResults")) {
    (operation++)->view = json_as_number(each);
  }
}

static int is_standard(const struct view *view) {
  return view->type >= 0 && library.types[view->type].is_shown;
}

int shows_contents(int view) {
  return view != NO_VIEW && (views[view].part_count > 0 || is_standard(&views[view]));
}

int terminated_length(const byte *start) {
  for (int i = 0; is_readable(start + i); i++) {
    if (start[i] == 0) {
      return i;
    }
  }
  return -1;
}

void start_showing(void) {
  showing.shown = (struct shown){0};
  depth = 0;
  visited_count = 0;
}

static void put(const void *bytes, long size) {
  struct shown *shown = &showing.shown;
  if (shown->size < MAX_TEXT) {
    memcpy(showing.bytes + shown->size, bytes, MIN(size, MAX_TEXT - shown->size));
  }
  shown->sum = mix(shown->sum + hash(bytes, size));
  shown->size += size;
}

static void require(const void *start, long size) {
  for (long i = 0; i < size; i += MAX(MIN(size - 1 - i, GAP), 1)) {
    if (size > MAX_SHOWN_BYTES || !is_readable(start + i)) {
      fail(OUT_OF_BOUNDS, start);
    }
  }
}

static long number_at(const void *at, int size, int is_signed) {
  long number = 0;
  memcpy(&number, at, size);
  return extended(number, 8 * size, is_signed);
}

static void show_number(long number) {
  char digits[NUMBER_BYTES];
  char *start = digits + sizeof digits;
  unsigned long left = number < 0 ? -number : number;
  *--start = ' ';
  do {
    *--start = '0' + left % 10;
  } while (left /= 10);
  if (number < 0) {
    *--start = '-';
  }
  put(start, digits + sizeof digits - start);
  showing.shown.values += number != 0;
}

static void show_real(double real) {
  char digits[NUMBER_BYTES];
  int is_zero = real < LEAST_REAL && real > -LEAST_REAL;
  put(digits, snprintf(digits, sizeof digits, "%.6g ", is_zero ? 0 : real));
  showing.shown.values += !is_zero;
}

void show_bytes(const void *bytes, long size) {
  put(bytes, size);
  showing.shown.values += size > 0;
}

static void show_data(const void *start, long size) {
  if (start) {
    require(start, size);
    show_bytes(start, size);
  }
  put("'' ", 3);
}

static void show_presence(const void *pointer) {
  put(pointer ? "set " : "NULL ", pointer ? 4 : 5);
  showing.shown.values += pointer != 0;
}

static void show_pointer(const struct form *form, const void *at) {
  byte *pointer = *(byte *const *)at;
  const byte *other = at + form->other_offset;
  if (!pointer || form->kind == FORM_PRESENCE) {
    show_presence(pointer);
  } else if (form->kind == FORM_TEXT) {
    int length = terminated_length(pointer);
    require(pointer, length < 0 ? MAX_SHOWN_BYTES + 1 : 0);
    show_data(pointer, length);
  } else if (form->kind == FORM_BYTES) {
    show_data(pointer, MIN((unsigned long)number_at(other, form->other_size, 0), 1ul << 30));
  } else if (form->kind == FORM_RANGE) {
    show_data(pointer, MIN((unsigned long)(*(byte *const *)other - pointer), 1ul << 30));
  } else if (form->kind == FORM_OBJECT) {
    showing.shown.values += !form->by_value;
    show_object(form->view, pointer, 0);
  } else if (farkas_item_number(pointer) >= 0) {
    put("#", 1);
    show_number(farkas_item_number(pointer));
  } else {
    show_presence(pointer);
  }
}

void show_value(const struct form *form, const void *at) {
  if (form->kind == FORM_NUMBER) {
    show_number(number_at(at, form->size, form->is_signed));
  } else if (form->kind == FORM_REAL) {
    show_real(form->size == sizeof(float) ? *(const float *)at : *(const double *)at);
  } else if (form->kind == FORM_CHARS) {
    const byte *end = form->is_signed ? memchr(at, 0, form->size) : 0;
    long size = end ? end - (const byte *)at : form->size;
    while (size > 0 && ((const byte *)at)[size - 1] == 0) {
      size--;
    }
    show_bytes(at, size);
  } else if (form->kind == FORM_INLINE) {
    show_object(form->view, (void *)at, 0);
  } else {
    show_pointer(form, at);
  }
}

static void call_operation(int operation, word *arguments, word *result) {
  farkas_extra.thrown = 0;
  farkas_extra.destructor = 0;
  feedback.started_calls++;
  (farkas_mutating ? language.mutated_thunks : farkas_thunks)[operation](arguments, result);
}

/* What a getter has left, and what must be destroyed once that is shown. */
struct reading {
  word word;
  const void *at; /* It is NULL if the getter has thrown an exception. */
  void *temporary;
  void (*destructor)(void *);
};

static void *make_output(const struct parameter *parameter, long first) {
  int size = parameter->role == DATA       ? OUTPUT_BYTES
             : parameter->role == VARIABLE ? (int)sizeof(void *)
                                           : library.types[parameter->type].size;
  byte *output = memset(allocate(size, MALLOC_ALIGNMENT, 1), 0, size);
  return memcpy(output, &first, MIN(size, (int)sizeof first));
}

static void *converted(int from, const struct parameter *to, void *object) {
  return from == to->type || !language.is_cpp ? object : farkas_upcast(from, to->type, object);
}

static void call_getter(const struct part *part, const struct scope *scope, struct reading *into) {
  const struct operation *called = &library.operations[part->operation];
  const struct parameter *returned = &called->parameters[RESULT];
  word arguments[MAX_PARAMETERS];
  word result = {0};
  for (int k = 0; k < called->count; k++) {
    const struct parameter *parameter = &called->parameters[k];
    const struct input *input = &part->inputs[k];
    switch (input->kind) {
      case INPUT_SUBJECT:
        arguments[k].pointer = converted(scope->view->type, parameter, scope->object);
        break;
      case INPUT_INDEX:
        arguments[k].number = scope->index;
        break;
      case INPUT_INDEXED_ITEM:
        arguments[k].pointer = farkas_item(scope->index);
        break;
      case INPUT_KEY:
        arguments[k].pointer = scope->key;
        farkas_lengths[k] = terminated_length(scope->key);
        break;
      case INPUT_CONSTANT:
        arguments[k].number = input->value;
        break;
      case INPUT_OUTPUT:
        into->at = arguments[k].pointer = make_output(parameter, input->value);
        break;
      default:
        call_operation(input->value, 0, &into->word);
        into->at = &into->word;
        into->temporary = into->word.pointer;
        into->destructor = farkas_extra.destructor;
        arguments[k].pointer = converted(library.operations[input->value].parameters[RESULT].type,
                                         parameter, into->temporary);
    }
  }
  if (returned->by_value && !library.types[returned->type].is_class) {
    result.pointer = allocate(library.types[returned->type].size, STRUCTURE_ALIGNMENT, 1);
  }
  call_operation(part->operation, arguments, &result);
  if (farkas_extra.thrown) {
    into->at = 0;
  } else if (!into->at) {
    into->word = result;
    into->at = &into->word;
    into->temporary = result.pointer;
    into->destructor = returned->by_value ? farkas_extra.destructor : 0;
  }
}

static int is_painted(const byte *at, int size) {
  int count = 0;
  while (count < size && at[count] == layout.paint) {
    count++;
  }
  return count == size;
}

static void read_part(const struct part *part, const struct scope *scope, struct reading *into) {
  static const byte zeros[sizeof(word)];
  *into = (struct reading){0};
  run.work += WORK_PER_PART;
  if (part->kind == PART_GETTER) {
    call_getter(part, scope, into);
    return;
  }
  const byte *at = scope->object + part->offset;
  if (part->kind == PART_ELEMENT) {
    require(at, sizeof at);
    at = *(byte *const *)at;
  }
  at += part->kind == PART_MEMBER ? 0 : scope->index * part->form.size;
  require(at, part->form.size);
  into->at =
      scope->of_test && is_painted(at, part->form.size)
          ? (part->form.size <= (int)sizeof zeros && part->form.kind != FORM_CHARS ? zeros : 0)
          : at;
}

static void finish_reading(const struct part *part, struct reading *reading) {
  if (reading->destructor) {
    reading->destructor(reading->temporary);
  }
  if (reading->at && part->form.release >= 0 && *(void *const *)reading->at) {
    call_operation(part->form.release, (word[MAX_PARAMETERS]){{.pointer = *(void **)reading->at}},
                   &(word){0});
  }
}

/* Some row should show a value of each part, and a loop should show two that differ. */
static void note_value(const struct part *part, struct scope *scope, uint64_t sum, int has_value) {
  uint64_t *first = &scope->firsts[(uintptr_t)part / sizeof *part % MAX_COMPARED_PARTS];
  int is_getter = part->kind == PART_GETTER;
  int owner = is_getter ? part->operation : -1 - (scope->view - views);
  if (scope->index == 0 || *first == 0) {
    *first = has_value ? 2 * sum + 1 : 0;
  }
  if (has_value && (is_getter ? library.operations[owner].wanted : feedback.notes_wanted)) {
    hit(goal_of_view(part->offset << 8 | (*first != 2 * sum + 1), owner));
  }
}

/* A part with a label is left out if it is zero, NULL or empty. Returns whether it is not NULL. */
static int show_single(const struct part *part, struct scope *scope) {
  static const char label[] = "................................";
  struct shown before = showing.shown;
  struct reading reading;
  int visited_before = visited_count;
  read_part(part, scope, &reading);
  put(label, MIN(part->label_size, (int)sizeof label - 1));
  showing.shown.sum = 0;
  if (reading.at) {
    show_value(&part->form, reading.at);
  }
  note_value(part, scope, showing.shown.sum, showing.shown.values > before.values);
  showing.shown.sum += mix(before.sum + part->offset + part->operation + scope->index);
  if (part->label_size > 0 && showing.shown.values == before.values) {
    showing.shown = before;
  }
  int is_present = reading.at && (part->form.size < 8 || *(void *const *)reading.at);
  if (part->is_key) {
    scope->key = is_present ? *(void **)reading.at : 0;
  }
  /* Later objects may get the addresses of temporary ones. */
  if (reading.destructor || part->form.release >= 0 || part->form.by_value) {
    visited_count = visited_before;
  }
  finish_reading(part, &reading);
  return is_present;
}

static long read_count(const struct part *part, const struct scope *scope) {
  struct reading reading;
  read_part(part, scope, &reading);
  if (!reading.at) {
    fail(UNUSABLE, 0);
  }
  return number_at(reading.at, part->form.size, part->form.is_signed);
}

static void show_parts(const struct part *parts, int count, struct scope *scope);

static void show_loop(const struct part *loop, struct scope scope) {
  int is_counted = loop->kind == PART_COUNTED;
  long count = is_counted ? read_count(loop->parts, &scope) : loop->count;
  for (scope.index = 0; loop->kind == PART_UNTIL_NULL || scope.index < count; scope.index++) {
    const struct part *first = loop->parts + is_counted;
    struct shown before = showing.shown;
    if (scope.index == MAX_ROUNDS) {
      fail(UNUSABLE, 0);
    }
    if (!show_single(first, &scope) && loop->kind == PART_UNTIL_NULL) {
      showing.shown = before;
      return;
    }
    if (!first->is_key || scope.key) {
      show_parts(first + 1, loop->part_count - is_counted - 1, &scope);
    }
    if (loop->kind != PART_SPARSE) {
      put(",", 1);
    }
  }
}

static void show_parts(const struct part *parts, int count, struct scope *scope) {
  for (const struct part *each = parts; each < parts + count; each++) {
    if (each->kind <= PART_GETTER) {
      show_single(each, scope);
    } else if (each->kind < PART_IF) {
      show_loop(each, *scope);
    } else if ((read_count(each->parts, scope) == each->count) == (each->kind == PART_EQUALS)) {
      show_parts(each->parts + 1, each->part_count - 1, scope);
    }
  }
}

static void note_visit(int view, const void *object) {
  for (int i = 0; i < visited_count; i++) {
    showing.revisits |= visited[i].view == view && visited[i].object == object;
  }
  if (visited_count < MAX_VISITED) {
    visited[visited_count].view = view;
    visited[visited_count++].object = object;
  }
}

void show_object(int index, void *object, int of_test) {
  const struct view *view = &views[index];
  require(object, 1);
  if (is_standard(view)) {
    farkas_show(view->type, object);
    /* An empty container is "{}". */
    put(farkas_extra.text, farkas_extra.text_size);
    showing.shown.values +=
        farkas_extra.text_size > 0 && !(farkas_extra.text_size == 2 && *farkas_extra.text == '{');
    return;
  }
  if (++depth > MAX_VIEW_DEPTH || run.work > feedback.work_limit) {
    fail(UNUSABLE, 0);
  }
  note_visit(index, object);
  put("{", 1);
  show_parts(view->parts, view->part_count,
             &(struct scope){.view = view, .object = object, .of_test = of_test});
  put("}", 1);
  depth--;
}
