#include "variadic.h"

#include "arguments.h"
#include "faults.h"
#include "feedback.h"
#include "heap.h"
#include "shadow.h"

/* This is va_list in the System V ABI. Offsets beyond the registers select the memory. */
struct argument_list {
  unsigned integer_offset;
  unsigned real_offset;
  word *memory;
  void *registers;
};

enum { END_OF_INTEGERS = 48, END_OF_REALS = 176, REAL_BYTES = 16, SURPLUS = 8, INT_BITS = 32 };

/* These are results of __builtin_classify_type(). */
enum { POINTER_CLASS = 5, REAL_CLASS = 8 };

static struct {
  const struct operation *operation;
  void *frame;
  word
      *words; /* These are the arguments that are no reals, once the function has asked for them. */
  int count;
  const struct parameter *parameters[MAX_PARAMETERS];
} expected_list;

void expect_argument_list(const struct step *step, void *frame) {
  expected_list.operation = operation_of(step);
  expected_list.frame = frame;
  expected_list.count = 0;
}

/* The upper half of an int varies, so no test passes one where the C library reads a long. */
static word passed_word(const struct parameter *parameter, word value) {
  if (parameter->role == NUMBER && parameter->bits <= INT_BITS) {
    value.number = (unsigned)value.number | (layout.descends ? 0x80000000ul : 1ul) << INT_BITS;
  }
  return value;
}

EXPORTED void farkas_guard_arguments(struct argument_list *list) {
  const struct operation *operation = expected_list.operation;
  void **of_function = *(void ***)__builtin_frame_address(0);
  if (!run.active || run.thread || !operation || !operation->is_variadic
      || *(void **)*of_function != expected_list.frame) {
    return;
  }
  word *all =
      (word *)allocate((operation->further_count + SURPLUS) * sizeof *all, MALLOC_ALIGNMENT, 1);
  int count = 0;
  int reals = 0;
  for (int k = operation->count - operation->further_count; k < operation->count; k++) {
    reals += operation->parameters[k].role == REAL;
  }
  *list = (struct argument_list){END_OF_INTEGERS, END_OF_REALS - REAL_BYTES * reals, all,
                                 list->registers};
  for (int k = operation->count - operation->further_count; k < operation->count; k++) {
    int is_real = operation->parameters[k].role == REAL;
    expected_list.parameters[count] = &operation->parameters[k];
    *(is_real ? (word *)(list->registers + END_OF_REALS - REAL_BYTES * reals--) : &all[count++]) =
        passed_word(&operation->parameters[k], call.values[k]);
  }
  expected_list.words = all;
  expected_list.count = count;
  /* The C library reads without checks. What it finds here varies, so no test relies on it. */
  for (int i = 0; i < SURPLUS; i++) {
    all[count + i].number = layout.descends ? -1 : layout.spacing + 1;
  }
  memset(shadow(all + count), AROUND_ARGUMENT, SURPLUS);
}

EXPORTED void farkas_check_argument(const struct argument_list *list, int class, int size) {
  unsigned long index = list->memory - expected_list.words;
  if (!run.active || index >= (unsigned long)expected_list.count
      || (class == REAL_CLASS && list->real_offset < END_OF_REALS)) {
    return;
  }
  const struct parameter *given = expected_list.parameters[index];
  if (given->role == NUMBER ? class >= POINTER_CLASS || 8 * size != given->bits
                            : class != POINTER_CLASS) {
    discard(LOST_BY_MISUSE, "");
  }
}
