#include "comparisons.h"

#include "feedback.h"
#include "interceptors.h"
#include "language.h"
#include "random.h"
#include "switches.h"

enum {
  MAX_SWITCH_CASES = 6,
  MAX_STATE = 8, /* A constant up to this size may be the last state of an object. */
  /* An address of the stack or a shared library has a 7 above these bits. */
  STACK_ADDRESS_BITS = 44,
};

struct trace trace;

/* A hash of its place chooses the element for a comparison. */
static struct comparison comparisons[MAX_COMPARISONS];

/* Keeps a random one of the comparisons at each place. */
static struct comparison *record(uintptr_t place) {
  struct comparison *each = &comparisons[mix(place) % COUNT(comparisons)];
  if (each->seen++ == 0) {
    trace.recorded[trace.count++] = each;
    each->near = 0;
  }
  if (!one_in(each->seen)) {
    return 0;
  }
  each->id = feedback.current_id;
  trace.latest = each;
  return each;
}

static __attribute__((noinline)) void compared_numbers(void *place, int width, int constant,
                                                       uint64_t value, uint64_t other) {
  int is_address = value >> STACK_ADDRESS_BITS == 7 || other >> STACK_ADDRESS_BITS == 7;
  struct comparison *each = (value > 1 || other > 0) && !is_address ? record((uintptr_t)place) : 0;
  if (each) {
    each->width = width;
    each->constant = constant;
    each->operands[0].number = value;
    each->operands[1].number = other;
  }
}

void compared(const void *left, size_t left_size, const void *right, size_t right_size) {
  struct comparison *each =
      trace.is_on ? record(feedback.touched[MAX(run.touched_count - 1, 0)] * 8 + below(8)) : 0;
  if (each) {
    each->width = 0;
    each->constant = 0;
    each->sizes[0] = MIN(left_size, MAX_OPERAND);
    each->sizes[1] = MIN(right_size, MAX_OPERAND);
    memcpy(each->operands[0].bytes, left, each->sizes[0]);
    memcpy(each->operands[1].bytes, right, each->sizes[1]);
  }
}

/*
 * Clang passes a constant as the left operand. It is inline so that it sees the caller of a hook.
 */
static inline __attribute__((always_inline)) void on_comparison(int width, int constant,
                                                                uint64_t left, uint64_t right) {
  if (switches.before_count) {
    note_nearness(extended(left - right, 8 * width, 1));
  }
  if (left == right && left - 2 < 1ul << 32) {
    note_detail((uintptr_t)__builtin_return_address(0));
  }
  /* No test can set a private member, so each step towards such a state is progress. */
  if (constant && left <= MAX_STATE && right > 0 && right < left && language.is_cpp) {
    note_detail((uintptr_t)__builtin_return_address(0) * MAX_STATE + right);
  }
  if (trace.is_on) {
    compared_numbers(__builtin_return_address(0), width, constant, constant ? right : left,
                     constant ? left : right);
  }
}

#define COMPARES(width, type) \
  EXPORTED void __sanitizer_cov_trace_cmp##width(type left, type right) { \
    on_comparison(width, 0, left, right); \
  } \
  EXPORTED void __sanitizer_cov_trace_const_cmp##width(type left, type right) { \
    on_comparison(width, 1, left, right); \
  }

COMPARES(1, uint8_t)
COMPARES(2, uint16_t)
COMPARES(4, uint32_t)
COMPARES(8, uint64_t)

/* The array holds the number of cases, their width in bits, and their values. */
EXPORTED void __sanitizer_cov_trace_switch(uint64_t value, uint64_t *cases) {
  for (unsigned i = 0; trace.is_on && i < MIN(cases[0], MAX_SWITCH_CASES); i++) {
    compared_numbers(__builtin_return_address(0) + i, cases[1] / 8, 1, value,
                     cases[2 + below(cases[0])]);
  }
}
