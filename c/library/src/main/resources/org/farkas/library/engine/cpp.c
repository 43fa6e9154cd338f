#include "cpp.h"

#include "faults.h"
#include "heap.h"
#include "shadow.h"
#include "thunks.h"

#include <dlfcn.h>

enum { MAX_KEPT_TEXT = 1 << 16 };

EXPORTED struct thunk_extra farkas_extra;
EXPORTED long farkas_lengths[MAX_LENGTHS];
/* A suite with stand-ins defines the log, and shares it with the instances that the meter runs. */
EXPORTED __attribute__((weak)) char farkas_log[LOG_BYTES];

static void *new_block(size_t size, size_t alignment, enum allocator allocator) {
  if (!checks_object(size, alignment)) {
    return aligned_alloc(alignment, (size + alignment) & -alignment);
  }
  byte *start = allocate(size, MAX(alignment, MALLOC_ALIGNMENT), 0);
  block_at(start)->allocator = allocator;
  return start;
}

static int is_local(const void *address) {
  return (size_t)(stack_top - (const byte *)address) < STACK_BYTES;
}

static void delete_block(void *start, enum allocator allocator) {
  if (in_heap(start) || (start && (in_program(start) || is_local(start)))) {
    release(start, allocator);
  } else {
    free(start);
  }
}

/*
 * These define the mangled names of new and delete, with their variants for alignment, size and
 * nothrow.
 */
#define NEW(name, allocator) \
  EXPORTED void *name(size_t size) { \
    return new_block(size, MALLOC_ALIGNMENT, allocator); \
  } \
  EXPORTED void *name##RKSt9nothrow_t(size_t size) { \
    return new_block(size, MALLOC_ALIGNMENT, allocator); \
  } \
  EXPORTED void *name##St11align_val_t(size_t size, size_t alignment) { \
    return new_block(size, alignment, allocator); \
  }
#define DELETE_AS(name, allocator) \
  EXPORTED void name(void *start) { \
    delete_block(start, allocator); \
  }
#define DELETES(name, allocator) \
  DELETE_AS(name, allocator) \
  DELETE_AS(name##m, allocator) \
  DELETE_AS(name##RKSt9nothrow_t, allocator) \
  DELETE_AS(name##St11align_val_t, allocator) \
  DELETE_AS(name##mSt11align_val_t, allocator)

NEW(_Znwm, BY_NEW)
NEW(_Znam, BY_NEW_ARRAY)
DELETES(_ZdlPv, BY_NEW)
DELETES(_ZdaPv, BY_NEW_ARRAY)

/* An array of objects with destructors has their number before it. */
EXPORTED void __asan_poison_cxx_array_cookie(UNUSED size_t *count) {}

EXPORTED size_t __asan_load_cxx_array_cookie(size_t *count) {
  check(count, sizeof *count);
  return *count;
}

/* Frames that an exception leaves do not clear their red zones. */
EXPORTED int _Unwind_RaiseException(void *exception) {
  static int (*real)(void *);
  clear_stack(__builtin_frame_address(0));
  if (!real) {
    real = dlsym(RTLD_NEXT, "_Unwind_RaiseException");
  }
  return real(exception);
}

/* The standard library has no checks of its own, so those of read() and write() stand here. */
struct input_stream {
  void *table;
  long last_count;
};

EXPORTED void *_ZNSi4readEPcl(struct input_stream *stream, char *to, long size) {
  static void *(*real)(void *, char *, long);
  if (!real) {
    real = dlsym(RTLD_NEXT, "_ZNSi4readEPcl");
  }
  /* A read beyond a local variable could destroy the frames that the report needs. */
  if (size > 0 && is_local(to)) {
    check(to, size);
  }
  real(stream, to, size);
  check(to, stream->last_count);
  return stream;
}

EXPORTED void *_ZNSo5writeEPKcl(void *stream, const char *from, long size) {
  static void *(*real)(void *, const char *, long);
  if (!real) {
    real = dlsym(RTLD_NEXT, "_ZNSo5writeEPKcl");
  }
  check(from, MAX(size, 0));
  return real(stream, from, size);
}

EXPORTED void *farkas_storage(size_t size, size_t alignment) {
  return paint(allocate(size, MAX(alignment, MALLOC_ALIGNMENT), 1), size);
}

/* The caller is at fault, so this is no finding. */
EXPORTED void farkas_require(const byte *start, size_t size) {
  if (!is_valid(start) || !is_valid(start + size - 1)) {
    fail(UNDEFINED, start);
  }
}

EXPORTED void farkas_keep_text(const char *text, size_t size) {
  static char kept[MAX_KEPT_TEXT];
  if (size > sizeof kept) {
    fail(UNUSABLE, 0);
  }
  farkas_extra.text = memcpy(kept, text, size);
  farkas_extra.text_size = size;
}
