#include "composite.h"

#include <string.h>

#include "arguments.h"
#include "feedback.h"
#include "heap.h"
#include "switches.h"

enum {
  MAX_ARRAY_BYTES = 16 << 10, /* An array of a test lies on the stack. */
  MAX_ZEROS = 256,
  MAX_TEXTS = 64,
};

static struct {
  int count;
  struct listed_text {
    struct operation *array;
    const byte *copy;
    text original;
  } all[MAX_TEXTS];
} texts;

static int is_embedded(const struct parameter *member) {
  return member->role == DATA && member->by_value;
}

static int is_zero(const struct step *step, int k) {
  const struct argument *argument = &step->arguments[k];
  const struct parameter *member = parameter_of(step, k);
  return is_embedded(member)      ? argument->size == 0
         : member->role == LENGTH ? 1
         : member->role < DATA    ? argument->mode == VALUE && argument->value == 0
                                  : argument->mode == NULL_VALUE;
}

static int listed_count(const struct step *step) {
  int count = 0;
  for (int k = 0; k < MAX_LISTED; k++) {
    count += step->arguments[k].mode != NULL_VALUE;
  }
  return count;
}

static void settle_array(struct step *step) {
  const struct type *element = &library.types[parameter_of(step, RESULT)->type];
  long *zeros = &step->arguments[MAX_LISTED].value;
  int least = element->is_list || listed_count(step) == 0;
  *zeros = MAX(MIN(*zeros, MIN(MAX_ZEROS, MAX_ARRAY_BYTES / element->size)), least);
}

void settle_composite(struct step *step) {
  int chosen[MAX_PARAMETERS];
  if (operation_of(step)->purpose == ARRAY) {
    settle_array(step);
    return;
  }
  FOR_PARAMETERS(step) {
    const struct parameter *member = parameter_of(step, k);
    chosen[k] = member->union_number && !is_zero(step, k);
    for (int other = 0; chosen[k] && other < k; other++) {
      const struct parameter *rival = parameter_of(step, other);
      if (chosen[other] && rival->union_number == member->union_number
          && rival->alternative != member->alternative) {
        int is_pointer = member->role >= DATA && !is_embedded(member);
        step->arguments[k] = (struct argument){.mode = is_pointer ? NULL_VALUE : VALUE};
        call.passed[k] = 0;
        chosen[k] = 0;
      }
    }
  }
}

static void store_member(byte *object, const struct parameter *member, word value) {
  byte *at = object + member->offset_bits / 8;
  if (is_embedded(member)) {
    memcpy(at, value.pointer, member->member_bits / 8);
    return;
  }
  if (member->role == REAL && member->member_bits == 32) {
    float narrow = value.real;
    memcpy(&value, &narrow, sizeof narrow);
  }
  int shift = member->offset_bits % 8;
  int size = (shift + member->member_bits + 7) / 8;
  unsigned __int128 mask = (((unsigned __int128)1 << member->member_bits) - 1) << shift;
  unsigned __int128 bits = 0;
  memcpy(&bits, at, size);
  bits = (bits & ~mask) | ((unsigned __int128)(uint64_t)value.number << shift & mask);
  memcpy(at, &bits, size);
}

static void *make_structure(const struct step *step) {
  int size = library.types[parameter_of(step, RESULT)->type].size;
  byte *object = memset(allocate(size, STRUCTURE_ALIGNMENT, 1), 0, size);
  FOR_PARAMETERS(step) {
    /* A zero would overwrite the chosen alternative of its union. */
    if (is_embedded(parameter_of(step, k)) ? !is_zero(step, k) : call.values[k].number != 0) {
      store_member(object, parameter_of(step, k), call.values[k]);
    }
  }
  return object;
}

static void *make_array(const struct step *step) {
  const struct type *element = &library.types[parameter_of(step, RESULT)->type];
  int size = (listed_count(step) + step->arguments[MAX_LISTED].value) * element->size;
  byte *array = memset(allocate(size, STRUCTURE_ALIGNMENT, 1), 0, size);
  byte *next = array;
  for (int k = 0; k < MAX_LISTED; k++) {
    const struct argument *argument = &step->arguments[k];
    if (argument->mode == NULL_VALUE) {
      continue;
    }
    next =
        mempcpy(next, element->is_list ? &call.values[k] : call.values[k].pointer, element->size);
    if (argument->mode == VALUE && parameter_of(step, k)->type == TEXT_TYPE
        && texts.count < MAX_TEXTS) {
      texts.all[texts.count++] = (struct listed_text){
          operation_of(step), call.values[k].pointer, {argument->bytes, argument->size}};
    }
  }
  return array;
}

void *make_composite(const struct step *step) {
  if (operation_of(step)->purpose == ARRAY) {
    return make_array(step);
  }
  if (operation_of(step)->purpose != ASSIGN) {
    return make_structure(step);
  }
  check(call.values[0].pointer, library.types[parameter_of(step, 0)->type].size);
  for (int k = 1; k < operation_of(step)->count; k++) {
    store_member(call.values[0].pointer, parameter_of(step, k), call.values[k]);
  }
  return 0;
}

/* Tells whether an element has a value, and each of its buffers has data. */
static int is_filled(const struct step *array, int index) {
  const struct argument *element = &array->arguments[index];
  const struct step *maker = run.scenario->steps;
  int has_value = 0;
  if (element->mode != MADE) {
    return element->mode != NULL_VALUE && (element->size > 0 || !has_bytes(array, index));
  }
  while (maker < array && maker->id != element->from) {
    maker++;
  }
  FOR_PARAMETERS(maker) {
    if (has_bytes(maker, k) && maker->arguments[k].size == 0) {
      return 0;
    }
    has_value |= !is_zero(maker, k);
  }
  return has_value || !sets_members(operation_of(maker));
}

/* An array of nothing but zeros is room for outputs. A single zero only ends an empty list. */
void measure_array(const struct step *step, struct object *array) {
  int listed = listed_count(step);
  int zeros = step->arguments[MAX_LISTED].value;
  array->is_array = 1;
  for (int k = 0; k < MAX_LISTED; k++) {
    array->filled += is_filled(step, k);
  }
  array->size *= listed + zeros;
  array->used = listed > 0 || zeros == 1 ? listed : zeros;
}

void check_listed_texts(void) {
  for (struct listed_text *each = texts.all; each < texts.all + texts.count; each++) {
    if (!farkas_mutating
        && (memcmp(each->copy, each->original.bytes, each->original.size) != 0
            || each->copy[each->original.size] != 0)) {
      each->array->writes_texts = 1;
    }
  }
}

void reset_composites(void) {
  texts.count = 0;
}
