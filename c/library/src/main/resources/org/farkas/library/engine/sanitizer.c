#include "sanitizer.h"

#include "shadow.h"

enum { ALLOCA_RED_ZONE = 32 };

struct variables variables;

#define REPORTS(size) \
  EXPORTED void __asan_report_load##size(byte *address) { \
    report(address, size); \
  } \
  EXPORTED void __asan_report_store##size(byte *address) { \
    report(address, size); \
  } \
  EXPORTED void __asan_load##size(byte *address) { \
    check(address, size); \
  } \
  EXPORTED void __asan_store##size(byte *address) { \
    check(address, size); \
  }

REPORTS(1)
REPORTS(2)
REPORTS(4)
REPORTS(8)
REPORTS(16)

EXPORTED void __asan_report_load_n(byte *address, size_t size) {
  report(address, size);
}

EXPORTED void __asan_report_store_n(byte *address, size_t size) {
  report(address, size);
}

EXPORTED void __asan_loadN(byte *address, size_t size) {
  check(address, size);
}

EXPORTED void __asan_storeN(byte *address, size_t size) {
  check(address, size);
}

#define SETS_SHADOW(value) \
  EXPORTED void __asan_set_shadow_##value(void *at, size_t size) { \
    memset(at, 0x##value, size); \
  }

SETS_SHADOW(00)
SETS_SHADOW(f1)
SETS_SHADOW(f2)
SETS_SHADOW(f3)
SETS_SHADOW(f5)
SETS_SHADOW(f8)

EXPORTED void __asan_alloca_poison(byte *start, size_t size) {
  memset(shadow(start - ALLOCA_RED_ZONE), RED_ZONE,
         ((size + ALLOCA_RED_ZONE - 1) / ALLOCA_RED_ZONE + 2) * ALLOCA_RED_ZONE / 8);
  make_valid(start, size);
}

EXPORTED void __asan_allocas_unpoison(byte *top, byte *bottom) {
  if (top && top < bottom) {
    memset(shadow(top), 0, (bottom - top) / 8);
  }
}

EXPORTED void __asan_handle_no_return(void) {
  clear_stack(__builtin_frame_address(0));
}

/* Clang describes each variable in this form. */
struct global {
  byte *start;
  size_t size;
  size_t size_with_red_zone;
  const char *name;
  const char *file;
  size_t unused[3];
};

EXPORTED void __asan_register_globals(const struct global *all, size_t count) {
  for (const struct global *each = all; each < all + count; each++) {
    memset(shadow(each->start), RED_ZONE, each->size_with_red_zone / 8);
    make_valid(each->start, each->size);
    if (each->start >= __data_start && variables.count < COUNT(variables.all)) {
      variables.all[variables.count++] = (struct variable){
          .start = each->start,
          .size = each->size,
          .of_test = !strncmp(each->name, "farkas_", strlen("farkas_")),
          .of_mutants = strstr(each->file, "/farkas_mutated.") != 0,
      };
    }
  }
}

EXPORTED void __asan_unregister_globals(void) {}

EXPORTED void __asan_init(void) {}

EXPORTED void __asan_version_mismatch_check_v8(void) {}

EXPORTED void __asan_poison_stack_memory(void) {}

EXPORTED void __asan_unpoison_stack_memory(void) {}

EXPORTED void __sanitizer_cov_bool_flag_init(void) {}

EXPORTED void __asan_before_dynamic_init(void) {}

EXPORTED void __asan_after_dynamic_init(void) {}
