#include "observations.h"

#include "faults.h"
#include "feedback.h"
#include "hash.h"
#include "heap.h"
#include "items.h"
#include "language.h"
#include "model.h"
#include "objects.h"
#include "scenario.h"
#include "shadow.h"
#include "thunks.h"

struct observer observer;

int terminated_length(const byte *start) {
  for (int i = 0; is_readable(start + i); i++) {
    if (start[i] == 0) {
      return i;
    }
  }
  return -1;
}

void observe(int id, int part, int field, enum check kind, long value, const byte *bytes,
             int size) {
  if (observer.current->count == COUNT(observer.current->all)) {
    fail(UNUSABLE, 0);
  }
  if (size > (kind == HAS_BYTES ? MAX_BYTES : MAX_TEXT)) {
    kind = HAS_CHECKSUM;
    value = checksum(bytes, size);
  }
  struct observation *each = &observer.current->all[observer.current->count++];
  each->step = run.step;
  each->id = id;
  each->part = part;
  each->field = field;
  each->kind = kind;
  each->value = value;
  each->size = size;
  if (size) {
    memcpy(each->bytes, bytes, MIN(size, MAX_TEXT));
  }
}

void observe_pointer(int id, int part, int field, const byte *pointer, int type) {
  struct object *same = object_at(pointer, type);
  int length = type == TEXT_TYPE ? terminated_length(pointer) : -1;
  if (!pointer) {
    observe(id, part, field, IS_NULL, 0, 0, 0);
  } else if (farkas_item_number(pointer) >= 0) {
    observe(id, part, field, IS_ITEM, farkas_item_number(pointer), 0, 0);
  } else if (length >= 0) {
    observe(id, part, field, IS_TEXT, 0, pointer, length);
  } else if (same && (same->id != id || same->part != part) && is_readable(pointer)) {
    observe(id, part, field, IS_SAME, same->id << 8 | same->part, 0, 0);
  } else if (is_readable(pointer) || (field == WHOLE && !in_heap(pointer))) {
    observe(id, part, field, NOT_NULL, 0, 0, 0);
  }
}

static void observe_field(struct object *object, int index, struct field field, const byte *at) {
  word value = {0};
  memcpy(&value, at, MIN(field.size, 8));
  if (field.role == NUMBER) {
    observe(object->id, object->part, index, IS_NUMBER,
            extended(value.number, 8 * field.size, field.is_signed), 0, 0);
  } else if (field.role == REAL) {
    if (field.size == sizeof(float)) {
      value.real = *(float *)at;
    }
    observe(object->id, object->part, index, IS_REAL, value.number, 0, 0);
  } else if (field.role == OBJECT) {
    observe_pointer(object->id, object->part, index, value.pointer, TEXT_TYPE);
  } else if (memchr(at, 0, field.size)) {
    observe(object->id, object->part, index, IS_TEXT, 0, at, strlen((char *)at));
  }
}

static int has_changed(struct object *object, int index, const void *bytes, int size) {
  uint64_t before = object->seen[index];
  object->seen[index] = hash(bytes, size) + 1;
  return before != object->seen[index];
}

static int without_last_zeros(const byte *bytes, int size) {
  while (size >= 8 && *(uint64_t *)(bytes + size - 8) == 0) {
    size -= 8;
  }
  while (size > 0 && bytes[size - 1] == 0) {
    size--;
  }
  return size;
}

/* Observes the bytes that a field points to. The next field holds their number. */
static void observe_bytes(struct object *object, int index, const byte *at, int quietly) {
  const struct field *fields = &library.types[object->type].fields[index];
  const byte *start = *(byte **)(at + fields[0].offset);
  unsigned long size = 0;
  unsigned long valid = 0;
  memcpy(&size, at + fields[1].offset, fields[1].size);
  while (valid < size && size <= MAX_CAPACITY && is_readable(start + valid)) {
    valid += MAX(MIN(size - 1 - valid, GAP), 1);
  }
  if (size > 0 && valid >= size && has_changed(object, index, start, size) && !quietly) {
    observe(object->id, object->part, index, HAS_BYTES, 0, start, size);
  }
}

/* Observes the first elements of an array of integers, whose length the next field holds. */
static void observe_numbers(struct object *object, int index, const byte *at, int quietly) {
  const struct field *fields = &library.types[object->type].fields[index];
  const byte *start = *(byte **)(at + fields[0].offset);
  unsigned long count = 0;
  memcpy(&count, at + fields[1].offset, fields[1].size);
  int size = MIN(count, MAX_ELEMENTS) * fields[0].size;
  if (!size || !is_readable(start) || !is_readable(start + size - 1)
      || !has_changed(object, index, start, size) || quietly) {
    return;
  }
  for (int i = 0; i < (int)MIN(count, MAX_ELEMENTS); i++) {
    observe_field(object, FIRST_NUMBER + index * MAX_ELEMENTS + i,
                  (struct field){NUMBER, 0, fields[0].size, fields[0].is_signed},
                  start + i * fields[0].size);
  }
}

void observe_object(struct object *object, int quietly) {
  const struct type *type = &library.types[object->type];
  byte *at = *object->variable;
  if (type->is_shown
      && (object->of_test ? object->state == LIVE
                          : object->id == feedback.current_id && object->parameter->is_reference)) {
    farkas_show(object->type, at);
    if (has_changed(object, 0, farkas_extra.text, farkas_extra.text_size) && !quietly) {
      observe(object->id, object->part, WHOLE, IS_TEXT, 0, (byte *)farkas_extra.text,
              farkas_extra.text_size);
    }
  } else if (object->role == CELL) {
    struct field field = {type->is_real ? REAL : NUMBER, 0, object->size,
                          object->parameter->is_signed};
    if (has_changed(object, 0, at, object->size) && !quietly) {
      observe_field(object, WHOLE, field, at);
    }
  } else if (object->of_test && type->is_data) {
    if (!has_changed(object, 0, at, object->size) || quietly) {
      return;
    }
    int size =
        object->used < object->size ? object->used : MAX(without_last_zeros(at, object->size), 1);
    int is_text =
        object->type == TEXT_TYPE && terminated_length(at) + 1 >= size && is_readable(at + size);
    if (is_text) {
      observe(object->id, object->part, WHOLE, IS_TEXT, 0, at, terminated_length(at));
    } else {
      observe(object->id, object->part, WHOLE, HAS_BYTES, 0, at,
              (size + type->size - 1) / type->size * type->size);
    }
  } else {
    if (!object->of_test && !(object->part == RESULT && object->parameter->is_reference)
        && has_changed(object, MAX_FIELDS - 1, &at, sizeof at) && !quietly) {
      observe_pointer(object->id, object->part, WHOLE, at, object->type);
      if (object->type <= VOID_TYPE && object->used > 1 && object->id == feedback.current_id) {
        observe(object->id, object->part, WHOLE, HAS_BYTES, 0, at, object->used);
      }
      for (int i = 0;
           object->parameter->elements && i < MAX_ELEMENTS && is_readable(at + 8 * i + 7); i++) {
        long item = farkas_item_number(((void **)at)[i]);
        if (item >= 0) {
          observe(object->id, object->part, FIRST_ELEMENT + i, IS_ITEM, item, 0, 0);
        }
      }
    }
    for (int i = 0; i < type->field_count && (!type->is_class || object->state == LIVE)
                    && is_alive(object) && is_readable(at + type->size - 1);
         i++) {
      struct field field = type->fields[i];
      if (field.role == LENGTH) {
        observe_bytes(object, i, at, quietly);
      } else if (field.role == CELL) {
        observe_numbers(object, i, at, quietly);
      } else if (has_changed(object, i, at + field.offset, field.size) && !quietly) {
        observe_field(object, i, field, at + field.offset);
      }
    }
  }
}
