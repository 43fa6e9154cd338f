/* The pool of the objects that a run has made. */
#ifndef FARKAS_OBJECTS_H
#define FARKAS_OBJECTS_H

#include "base.h"
#include "scenario.h"
#include "shadow.h"

enum { MAX_OBJECTS = 256 };

enum state {
  EMPTY, /* No call has initialised it. */
  LIVE,
  CONSUMED, /* Only a constructor may take it again. */
};

struct object {
  void **variable; /* This variable holds its current address. */
  void *pointer;
  int type;
  int role;
  int size;
  int used; /* This many of its bytes have a meaning. */
  int state;
  /* This step has made it, as this parameter or as its RESULT. */
  byte id;
  byte part;
  byte constant;
  byte of_test; /* The test owns its memory. */
  int is_array; /* Then `used` counts its elements. */
  int filled; /* So many of its elements have contents. */
  FILE *stream;
  void (*destructor)(void *); /* This ends the scope of an object of a class. */
  void *table; /* This is the virtual table that it had at first. */
  int is_changed; /* A call may have changed it since it was made. */
  const struct parameter *parameter;
  uint64_t seen; /* This is a hash of what was last observed. */
};

struct pool {
  int count;
  struct object objects[MAX_OBJECTS];
};

extern struct pool pool;

struct object *add_object(const struct step *step, int part, void *pointer, int size, int of_test);

/* Tells whether a parameter can take an object in its current state. */
int fits(const struct operation *operation, const struct parameter *to,
         const struct object *object);

/* Returns the earliest object of a type at an address. */
struct object *object_at(const void *pointer, int type);

/* Tells whether one of the first words of an object points to a freed block. */
int points_to_freed(const struct object *object);

/*
 * A library's own allocator may keep the memory of an object. Its destructor changes its virtual
 * table.
 */
static inline int is_alive(const struct object *object) {
  return is_readable(*object->variable)
         && (!object->table || *object->variable != object->pointer
             || object->table == *(void **)object->pointer);
}

static inline struct object *find_object(int id, int part) {
  for (int i = 0; i < pool.count; i++) {
    if (pool.objects[i].id == id && pool.objects[i].part == part) {
      return &pool.objects[i];
    }
  }
  return 0;
}

/* An array of untyped pointers may hold any objects that the library has made. */
static inline int is_table_entry(const struct operation *operation, const struct parameter *to,
                                 const struct parameter *from) {
  return operation->purpose == ARRAY && to->role == ANY && from->role == OBJECT && !from->by_value
         && from->type > VOID_TYPE && !library.types[from->type].is_list;
}

/*
 * Tells whether a parameter can take what another one makes. Only a buffer of the test changes its
 * type.
 */
static inline int takes_type(const struct operation *operation, const struct parameter *to,
                             const struct parameter *from) {
  int is_buffer = from->role == DATA || from->role == ANY;
  if ((!is_buffer && from->role != OBJECT && from->role != VARIABLE)
      || (from->constant && !to->constant)) {
    return 0;
  }
  if (operation->purpose == FREE) {
    return !is_buffer && !from->by_value && !from->is_reference
           && (to->role == ANY || to->type == from->type);
  }
  if (to->role == DATA && to->by_value) {
    return 0;
  }
  switch (to->role) {
    case OBJECT:
      return is_a(from->type, to->type) && !(to->moves && from->is_reference);
    case VARIABLE:
      if (from->by_value && from->type == to->list_type) {
        return 1;
      }
      return to->type == from->type && !is_buffer && !from->by_value && !from->is_reference
             && to->constant == from->constant;
    case ANY:
      return from->type == VOID_TYPE || is_table_entry(operation, to, from)
             || (operation->count == 1 && !is_buffer && from->type < VOID_TYPE);
    case DATA:
      if (is_buffer) {
        return !from->constant
               && (to->type == from->type || MAX(to->type, from->type) <= VOID_TYPE);
      }
      if (to->constant && to->partner >= 0 && MAX(to->type, from->type) <= VOID_TYPE) {
        return 1;
      }
      return to->type == from->type
             && (operation->count == 1 || (to->constant && to->type == TEXT_TYPE));
    default:
      return 0;
  }
}

#endif
