#include "passing.h"

#include "faults.h"

struct null_argument_check {
  struct location where;
  struct location attribute;
  int argument;
};

struct passed passed;
const char *const passable_names[PASSABLE_KINDS] = {PASSABLE_FAULTS(AS_NAME)};

static int is_known(const struct location *where, enum passable kind, int count) {
  for (int i = 0; i < count; i++) {
    if (passed.all[i].where == where && passed.all[i].kind == kind) {
      return 1;
    }
  }
  return 0;
}

static void pass(enum passable kind, const struct location *where, void *after, int argument) {
  if (is_known(where, kind, passed.count)) {
    return;
  }
  if (passed.count == MAX_PASSED) {
    fail(UNDEFINED, 0);
  }
  struct passed_fault *fault = &passed.all[passed.count++];
  *fault = (struct passed_fault){
      .kind = kind, .where = where, .code = after - 1, .function = "", .argument = argument};
  on_passed(fault);
}

void excuse_null(const char *function, int count) {
  for (int i = passed.count - 1; i >= 0 && count > 0; i--, count--) {
    struct passed_fault *fault = &passed.all[i];
    if (fault->kind != PASSED_NULL_ARGUMENT) {
      return;
    }
    fault->kind = PASSED_NULL_FOR_NO_BYTES;
    fault->function = function;
    if (is_known(fault->where, fault->kind, i)) {
      *fault = passed.all[--passed.count];
    }
  }
}

#define HANDLER(name, kind) \
  EXPORTED void __ubsan_handle_##name(const struct location *where) { \
    pass(kind, where, __builtin_return_address(0), 0); \
  }

HANDLER(add_overflow, PASSED_SIGNED_OVERFLOW)
HANDLER(sub_overflow, PASSED_SIGNED_OVERFLOW)
HANDLER(mul_overflow, PASSED_SIGNED_OVERFLOW)
HANDLER(negate_overflow, PASSED_SIGNED_OVERFLOW)
HANDLER(shift_out_of_bounds, PASSED_SHIFT)
HANDLER(float_cast_overflow, PASSED_FLOAT_CONVERSION)
HANDLER(function_type_mismatch, PASSED_FUNCTION_TYPE)
HANDLER(load_invalid_value, PASSED_INVALID_BOOL)
HANDLER(constant_null, PASSED_OFFSET_OF_NULL) /* LibraryObject.java adds the calls of this one. */

EXPORTED void __ubsan_handle_type_mismatch_v1(const struct location *where, const void *pointer) {
  if (!pointer) {
    fail(NULL_POINTER, 0);
  }
  pass(PASSED_MISALIGNED, where, __builtin_return_address(0), 0);
}

/* The processor cannot go on after such a division. */
EXPORTED void __ubsan_handle_divrem_overflow(void) {
  fail(DIVISION, 0);
}

EXPORTED void __ubsan_handle_nonnull_arg(const struct null_argument_check *check) {
  pass(PASSED_NULL_ARGUMENT, &check->where, __builtin_return_address(0), check->argument);
}

EXPORTED void __ubsan_handle_pointer_overflow(const struct location *where, void *base, void *sum) {
  pass(!base && !sum ? PASSED_NULL_PLUS_ZERO : PASSED_POINTER_OVERFLOW, where,
       __builtin_return_address(0), 0);
}
