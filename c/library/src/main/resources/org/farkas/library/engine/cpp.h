/*
 * What a C++ library needs in the search and in the meter. These definitions also replace those
 * that the standard library calls.
 */
#include <dlfcn.h>

/* Whether new objects lie in the checked heap. The file that includes this one defines it. */
static int checks_objects(void);

static void *new_block(size_t size, size_t alignment, enum allocator allocator) {
  if (!checks_objects()) return aligned_alloc(alignment, (size + alignment) & -alignment);
  byte *start = allocate(size, MAX(alignment, 16), 0);
  blocks[((int *)start)[-1]].allocator = allocator;
  return start;
}

static void delete_block(void *start, enum allocator allocator) {
  if (!checks_objects() && !in_heap(start)) free(start);
  else if (in_heap(start) || (start && (in_program(start) || (size_t)(stack_top - (byte *)start) < STACK_BYTES))) release(start, allocator);
  else free(start);
}

/* The mangled names of new and delete, with their variants for alignment, size and nothrow. */
#define NEW(name, allocator) \
  void *name(size_t size) { return new_block(size, 16, allocator); } \
  void *name##RKSt9nothrow_t(size_t size) { return new_block(size, 16, allocator); } \
  void *name##St11align_val_t(size_t size, size_t alignment) { return new_block(size, alignment, allocator); }
#define DELETE_AS(name, allocator) void name(void *start) { delete_block(start, allocator); }
#define DELETES(name, allocator) \
  DELETE_AS(name, allocator) DELETE_AS(name##m, allocator) DELETE_AS(name##RKSt9nothrow_t, allocator) \
  DELETE_AS(name##St11align_val_t, allocator) DELETE_AS(name##mSt11align_val_t, allocator)
NEW(_Znwm, BY_NEW) NEW(_Znam, BY_NEW_ARRAY) DELETES(_ZdlPv, BY_NEW) DELETES(_ZdaPv, BY_NEW_ARRAY)

/* An array of objects with destructors has their number before it. */
void __asan_poison_cxx_array_cookie(size_t *count) {}
size_t __asan_load_cxx_array_cookie(size_t *count) { return check(count, sizeof *count), *count; }

/* Frames that an exception leaves do not clear their red zones. */
int _Unwind_RaiseException(void *exception) {
  static int (*real)(void *);
  clear_stack(__builtin_frame_address(0));
  return (real = real ?: dlsym(RTLD_NEXT, "_Unwind_RaiseException"))(exception);
}

/* The thunks leave here what is no result. See thunks.cpp. */
struct {
  void (*destructor)(void *);
  int thrown, is_empty, text_size;
  const char *text;
} farkas_extra;

long farkas_lengths[32];
char farkas_log[240];

void *farkas_storage(size_t size, size_t alignment) {
  return paint(allocate(size, MAX(alignment, 16), 1), size);
}

/* The caller is at fault, so this is no finding. */
void farkas_require(const byte *start, size_t size) {
  if (!is_valid(start) || !is_valid(start + size - 1)) fail(UNDEFINED, start);
}

void farkas_keep_text(const char *text, size_t size) {
  static char kept[1 << 16];
  if (size > sizeof kept) fail(UNUSABLE, 0);
  farkas_extra.text = memcpy(kept, text, size), farkas_extra.text_size = size;
}
