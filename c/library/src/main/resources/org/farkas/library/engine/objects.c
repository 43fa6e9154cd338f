#include "objects.h"

#include "faults.h"
#include "model.h"
#include "scenario.h"
#include "shadow.h"

enum { MAX_SCANNED_WORDS = 64 };

struct pool pool;

struct object *add_object(const struct step *step, int part, void *pointer, int size, int of_test) {
  if (pool.count == COUNT(pool.objects)) {
    fail(UNUSABLE, 0);
  }
  const struct parameter *parameter = parameter_of(step, part);
  struct object *object = &pool.objects[pool.count++];
  *object = (struct object){
      .variable = &object->pointer,
      .pointer = pointer,
      .type = parameter->type,
      .role = parameter->role,
      .size = size,
      .used = size,
      .state = LIVE,
      .id = step->id,
      .part = part,
      .constant = parameter->constant,
      .of_test = of_test,
      .parameter = parameter,
  };
  if (library.types[object->type].is_polymorphic && is_readable(pointer)) {
    object->table = *(void **)pointer;
  }
  return object;
}

int fits(const struct operation *operation, const struct parameter *to,
         const struct object *object) {
  if (!takes_type(operation, to, object->parameter)) {
    return 0;
  }
  if (to->role == DATA && to->partner >= 0 && !object->of_test && object->type != TEXT_TYPE
      && object->used <= 1) {
    return 0;
  }
  if (object->is_array) {
    return !to->by_value && object->state == LIVE;
  }
  if (to->role == VARIABLE) {
    return !object->of_test && (!*object->variable || is_readable(*object->variable));
  }
  return is_alive(object) && (object->state == LIVE || to->initialises);
}

struct object *object_at(const void *pointer, int type) {
  for (struct object *each = pool.objects; each < pool.objects + pool.count; each++) {
    if (*each->variable == pointer && each->type == type && each->role != CELL
        && each->role != STREAM && (!each->table || is_alive(each))) {
      return each;
    }
  }
  return 0;
}

int points_to_freed(const struct object *object) {
  void **pointers = *object->variable;
  for (int i = 0; i < MIN(object->size / 8, MAX_SCANNED_WORDS); i++) {
    if (in_heap(pointers[i]) && (byte)*shadow(pointers[i]) == FREED) {
      return 1;
    }
  }
  return 0;
}
