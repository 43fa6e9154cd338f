/* The pool of objects of a run, and what a caller sees of them. */

/* EMPTY: no call has initialised it. CONSUMED: only a constructor may take it again. */
enum state { EMPTY, LIVE, CONSUMED };

static struct object {
  void **variable, *pointer; /* the variable holds its address */
  int type, role, size, used, state;
  byte id, part, constant, of_test;
  FILE *stream;
  void (*destructor)(void *), *table; /* of a class: what ends its scope, and its virtual table */
  int was_usable; /* before the end of the scope */
  const struct parameter *parameter;
  uint64_t seen[MAX_FIELDS]; /* hashes of what was last observed */
} objects[256];
static int object_count;

/* As org.farkas.library.text.LibraryTest.Kind. */
enum check { IS_NUMBER, IS_REAL, IS_NULL, NOT_NULL, IS_SAME, IS_ITEM, IS_TEXT, HAS_BYTES, HAS_CHECKSUM, CALLS, DEVICE, THROWS, PRINTS };
enum { MAX_TEXT = 400, MAX_BYTES = 48, FIRST_ELEMENT = 100, MAX_ELEMENTS = 4, FIRST_NUMBER = 128, WHOLE = 255 };

static struct observations {
  int count;
  struct observation {
    byte step, id, part, field, kind;
    int size;
    long value;
    byte bytes[MAX_TEXT];
  } all[400];
} observed[4], *observing; /* by variation; none in a quick run */

/* Opaque values for void pointers, in ascending order like those of a suite. */
#define ITEM_AREA ((byte *)0x500010000000)
enum { ITEM_BYTES = 1000, ITEM_AREA_BYTES = 5 * ITEMS * ITEM_BYTES };

/* Moves the items and the heap. */
static int address_shift;

static byte *first_item(void) { return ITEM_AREA + (1 + address_shift + layout.spacing / 3) * ITEM_BYTES; }
static int item_distance(void) { return (1 + layout.spacing / 16) * ITEM_BYTES; }

void *farkas_item(int number) {
  long *item = (long *)(first_item() + number % ITEMS * item_distance());
  *item = number;
  return item;
}

long farkas_item_number(const void *pointer) {
  size_t offset = (byte *)pointer - first_item();
  return offset < ITEMS * item_distance() && offset % item_distance() == 0 ? offset / item_distance() : -1;
}

static void prepare_items(void) {
  map_shadow(map(ITEM_AREA, ITEM_AREA_BYTES, MAP_PRIVATE), ITEM_AREA_BYTES);
  memset(shadow(ITEM_AREA), AROUND_ARGUMENT, ITEM_AREA_BYTES / 8);
  for (int at = 0; at < ITEM_AREA_BYTES; at += ITEM_BYTES) make_valid(ITEM_AREA + at, sizeof(long));
}

static struct object *add_object(const struct step *step, int part, void *pointer, int size, int of_test) {
  if (object_count == COUNT(objects)) fail(UNUSABLE, 0);
  const struct parameter *parameter = parameter_of(step, part);
  struct object *object = &objects[object_count++];
  *object = (struct object){&object->pointer, pointer, parameter->type, parameter->role, size, size, LIVE,
      step->id, part, parameter->constant, of_test, .parameter = parameter};
  if (types[object->type].is_polymorphic && is_readable(pointer)) object->table = *(void **)pointer;
  return object;
}

/* A library's own allocator may keep the memory of an object. Its destructor changes its virtual table. */
static int is_alive(const struct object *object) {
  return is_readable(*object->variable) && (!object->table || *object->variable != object->pointer || object->table == *(void **)object->pointer);
}

static struct object *find_object(int id, int part) {
  for (int i = 0; i < object_count; i++) {
    if (objects[i].id == id && objects[i].part == part) return &objects[i];
  }
  return 0;
}

/* Whether a parameter can take what another one makes. Only a buffer of the test changes its type. */
static int takes_type(const struct operation *operation, const struct parameter *to, const struct parameter *from) {
  int is_buffer = from->role == DATA || from->role == ANY;
  if ((!is_buffer && from->role != OBJECT && from->role != VARIABLE) || (from->constant && !to->constant)) return 0;
  if (operation->purpose == FREE) return !is_buffer && !from->by_value && !from->is_reference && (to->role == ANY || to->type == from->type);
  if (to->role == DATA && to->by_value) return 0;
  switch (to->role) {
    case OBJECT: return is_a(from->type, to->type) && !(to->moves && from->is_reference);
    case VARIABLE: return to->type == from->type && !is_buffer && !from->by_value && !from->is_reference && to->constant == from->constant;
    case ANY: return from->type == VOID_TYPE || (operation->count == 1 && !is_buffer && from->type < VOID_TYPE);
    case DATA:
      if (is_buffer) return !from->constant && (to->type == from->type || MAX(to->type, from->type) <= VOID_TYPE);
      if (to->constant && to->partner >= 0 && MAX(to->type, from->type) <= VOID_TYPE) return 1;
      return to->type == from->type && (operation->count == 1 || (to->constant && to->type == TEXT_TYPE));
    default: return 0;
  }
}

static int fits(const struct operation *operation, const struct parameter *to, const struct object *object) {
  if (!takes_type(operation, to, object->parameter)) return 0;
  if (to->role == DATA && to->partner >= 0 && !object->of_test && object->type != TEXT_TYPE && object->used <= 1) return 0;
  if (to->role == VARIABLE) return !object->of_test && (!*object->variable || is_readable(*object->variable));
  return is_alive(object) && (object->state == LIVE || to->initialises);
}

/* FNV-1a, as in a suite. */
static uint32_t checksum(const byte *bytes, size_t size) {
  uint32_t sum = 2166136261u;
  while (size--) sum = (sum ^ *bytes++) * 16777619u;
  return sum;
}

static uint64_t hash(const byte *bytes, size_t size) {
  uint64_t sum = size;
  for (; size >= 8; size -= 8, bytes += 8) sum = (sum ^ *(uint64_t *)bytes ^ sum >> 29) * 0x9e3779b97f4a7c15;
  return sum + checksum(bytes, size);
}

/* -1 if no NUL ends it in valid memory. */
static int terminated_length(const byte *start) {
  for (int i = 0; is_readable(start + i); i++) {
    if (start[i] == 0) return i;
  }
  return -1;
}

static void observe(int id, int part, int field, enum check kind, long value, const byte *bytes, int size) {
  if (observing->count == COUNT(observing->all)) fail(UNUSABLE, 0);
  if (size > (kind == HAS_BYTES ? MAX_BYTES : MAX_TEXT)) kind = HAS_CHECKSUM, value = checksum(bytes, size);
  struct observation *each = &observing->all[observing->count++];
  each->step = run.step, each->id = id, each->part = part, each->field = field;
  each->kind = kind, each->value = value, each->size = size;
  if (size) memcpy(each->bytes, bytes, MIN(size, MAX_TEXT));
}

/* The earliest object of a type at an address. */
static struct object *object_at(const void *pointer, int type) {
  for (struct object *each = objects; each < objects + object_count; each++) {
    if (*each->variable == pointer && each->type == type && each->role != CELL && each->role != STREAM && (!each->table || is_alive(each))) return each;
  }
  return 0;
}

static void observe_pointer(int id, int part, int field, const byte *pointer, int type) {
  struct object *same = object_at(pointer, type);
  int length = type == TEXT_TYPE ? terminated_length(pointer) : -1;
  if (!pointer) observe(id, part, field, IS_NULL, 0, 0, 0);
  else if (farkas_item_number(pointer) >= 0) observe(id, part, field, IS_ITEM, farkas_item_number(pointer), 0, 0);
  else if (length >= 0) observe(id, part, field, IS_TEXT, 0, pointer, length);
  else if (same && (same->id != id || same->part != part) && is_readable(pointer)) observe(id, part, field, IS_SAME, same->id << 8 | same->part, 0, 0);
  else if (is_readable(pointer) || (field == WHOLE && !in_heap(pointer))) observe(id, part, field, NOT_NULL, 0, 0, 0);
}

static void observe_field(struct object *object, int index, struct field field, const byte *at) {
  word value = {0};
  memcpy(&value, at, MIN(field.size, 8));
  if (field.role == NUMBER) {
    observe(object->id, object->part, index, IS_NUMBER, extended(value.number, 8 * field.size, field.is_signed), 0, 0);
  } else if (field.role == REAL) {
    if (field.size == sizeof(float)) value.real = *(float *)at;
    observe(object->id, object->part, index, IS_REAL, value.number, 0, 0);
  } else if (field.role == OBJECT) {
    observe_pointer(object->id, object->part, index, value.pointer, TEXT_TYPE);
  } else if (memchr(at, 0, field.size)) {
    observe(object->id, object->part, index, IS_TEXT, 0, at, strlen((char *)at));
  }
}

static int has_changed(struct object *object, int index, const void *bytes, int size) {
  uint64_t before = object->seen[index];
  return before != (object->seen[index] = hash(bytes, size) + 1);
}

static int without_last_zeros(const byte *bytes, int size) {
  while (size >= 8 && *(uint64_t *)(bytes + size - 8) == 0) size -= 8;
  while (size > 0 && bytes[size - 1] == 0) size--;
  return size;
}

/* The next field holds the number of the bytes. */
static void observe_bytes(struct object *object, int index, const byte *at, int quietly) {
  const struct field *fields = &types[object->type].fields[index];
  const byte *start = *(byte **)(at + fields[0].offset);
  unsigned long size = 0, valid = 0;
  memcpy(&size, at + fields[1].offset, fields[1].size);
  while (valid < size && size <= MAX_CAPACITY && is_readable(start + valid)) valid += MAX(MIN(size - 1 - valid, GAP), 1);
  if (size > 0 && valid >= size && has_changed(object, index, start, size) && !quietly) observe(object->id, object->part, index, HAS_BYTES, 0, start, size);
}

/* The first elements of an array of integers, whose length the next field holds. */
static void observe_numbers(struct object *object, int index, const byte *at, int quietly) {
  const struct field *fields = &types[object->type].fields[index];
  const byte *start = *(byte **)(at + fields[0].offset);
  unsigned long count = 0;
  memcpy(&count, at + fields[1].offset, fields[1].size);
  int size = MIN(count, MAX_ELEMENTS) * fields[0].size;
  if (!size || !is_readable(start) || !is_readable(start + size - 1) || !has_changed(object, index, start, size) || quietly) return;
  for (int i = 0; i < MIN(count, MAX_ELEMENTS); i++) {
    observe_field(object, FIRST_NUMBER + index * MAX_ELEMENTS + i, (struct field){NUMBER, 0, fields[0].size, fields[0].is_signed}, start + i * fields[0].size);
  }
}

/* Observes what has changed in an object; with `quietly`, it only takes note. */
static void observe_object(struct object *object, int quietly) {
  const struct type *type = &types[object->type];
  byte *at = *object->variable;
  if (type->is_shown && (object->of_test ? object->state == LIVE : object->id == current_id && object->parameter->is_reference)) {
    farkas_show(object->type, at);
    if (has_changed(object, 0, farkas_extra.text, farkas_extra.text_size) && !quietly) {
      observe(object->id, object->part, WHOLE, IS_TEXT, 0, (byte *)farkas_extra.text, farkas_extra.text_size);
    }
  } else if (object->role == CELL) {
    struct field field = {type->is_real ? REAL : NUMBER, 0, object->size, object->parameter->is_signed};
    if (has_changed(object, 0, at, object->size) && !quietly) observe_field(object, WHOLE, field, at);
  } else if (object->of_test && type->is_data) {
    if (!has_changed(object, 0, at, object->size) || quietly) return;
    int size = object->used < object->size ? object->used : MAX(without_last_zeros(at, object->size), 1);
    int is_text = object->type == TEXT_TYPE && terminated_length(at) + 1 >= size && is_readable(at + size);
    if (is_text) observe(object->id, object->part, WHOLE, IS_TEXT, 0, at, terminated_length(at));
    else observe(object->id, object->part, WHOLE, HAS_BYTES, 0, at, (size + type->size - 1) / type->size * type->size);
  } else {
    if (!object->of_test && !(object->part == RESULT && object->parameter->is_reference) && has_changed(object, MAX_FIELDS - 1, &at, sizeof at) && !quietly) {
      observe_pointer(object->id, object->part, WHOLE, at, object->type);
      if (object->type <= VOID_TYPE && object->used > 1 && object->id == current_id) observe(object->id, object->part, WHOLE, HAS_BYTES, 0, at, object->used);
      for (int i = 0; object->parameter->elements && i < MAX_ELEMENTS && is_readable(at + 8 * i + 7); i++) {
        long item = farkas_item_number(((void **)at)[i]);
        if (item >= 0) observe(object->id, object->part, FIRST_ELEMENT + i, IS_ITEM, item, 0, 0);
      }
    }
    for (int i = 0; i < type->field_count && (!type->is_class || object->state == LIVE) && is_alive(object) && is_readable(at + type->size - 1); i++) {
      struct field field = type->fields[i];
      if (field.role == LENGTH) observe_bytes(object, i, at, quietly);
      else if (field.role == CELL) observe_numbers(object, i, at, quietly);
      else if (has_changed(object, i, at + field.offset, field.size) && !quietly) observe_field(object, i, field, at + field.offset);
    }
  }
}

static int points_to_freed(const struct object *object) {
  void **words = *object->variable;
  for (int i = 0; i < MIN(object->size / 8, 64); i++) {
    if (in_heap(words[i]) && (byte)*shadow(words[i]) == FREED) return 1;
  }
  return 0;
}

static uint64_t variables_hash(void) {
  uint64_t sum = 0;
  for (struct variable *each = variables; each < variables + variable_count; each++) {
    if (!each->of_test && !each->of_mutants) sum = sum * 31 + hash(each->start, each->size);
  }
  return sum;
}

/* These hold only in a run that learns which calls are pure. */
static int learns_purity, has_changed_before, static_depth;
static uint64_t initial_variables, known_variables;

static int has_changed_variables(void) { return has_changed_before || variables_hash() != known_variables; }

static void before_static(void) {
  if (static_depth++ == 0 && learns_purity) has_changed_before = has_changed_variables();
}

static void after_static(void) {
  if (--static_depth == 0 && learns_purity) known_variables = variables_hash();
}

/* A hash of the first blocks, the device and the library's variables. */
static uint64_t state_hash(int count) {
  uint64_t sum = farkas_device_checksum() + variables_hash();
  for (struct block *each = blocks + first_block; each < blocks + count; each++) sum = sum * 31 + each->live * hash(each->start, MIN(each->size, 1 << 16));
  return sum;
}

static int mark_from(byte *start, size_t size) {
  int count = 0;
  for (byte **at = (byte **)start; (byte *)(at + 1) <= start + size; at++) {
    for (struct block *each = blocks + first_block; in_heap(*at) && *at >= HEAP + heap_start && each < blocks + block_count; each++) {
      if ((size_t)(*at - each->start) < each->size && each->live && !each->of_test && !each->marked) {
        each->marked = 1;
        count += 1 + mark_from(each->start, each->size);
      }
    }
  }
  return count;
}

/* The blocks that are neither freed nor reachable from the library's variables. */
static int leaked_blocks(void) {
  int count = live_blocks;
  for (int i = first_block; count && i < block_count; i++) blocks[i].marked = 0;
  for (struct variable *each = variables; count && each < variables + variable_count; each++) {
    if (!each->of_test) count -= mark_from(each->start, each->size);
  }
  return count;
}
