/*
 * The marks of a build for searches (FARKAS_SEARCH). They write no trace. For each branch that the
 * search asks for they keep the smallest distance of the run: positive if it was not taken, and
 * negative, by the distance to the other outcome, if it was. While the fuzzer runs, they pass on to
 * coverage.h instead.
 */
enum { farkas_kind_enter = 4, farkas_most_marks = 20000 };
#define farkas_far 1e300

/* A mark of a condition, or, if `mark` is negative, the values `low` to `high` of switch ~mark. */
struct farkas_branch {
  int64_t mark, low, high;
};

static const struct farkas_branch *farkas_branches;
static uint64_t farkas_branch_count;
static double *farkas_distances;
static uint64_t farkas_forced; /* a bit for each branch that the run is still to be forced along */
static uint32_t farkas_marks;
static void *farkas_run_end[5];

static double farkas_pending = 1; /* how far the last comparison was from its other result */
static double farkas_bytes_apart; /* of the last strings or blocks that were compared */

#include "coverage.h"

/* The comparison that called a hook. Calls are at least 16 bytes apart. */
#define farkas_caller ((uint32_t)((uintptr_t)__builtin_return_address(0) >> 4) % farkas_site_space)

static void farkas_log_word(uint32_t kind, uint32_t payload) {
  (void)kind;
  (void)payload;
}

static __attribute__((noinline, noreturn)) void farkas_end_run(void) {
  __builtin_longjmp(farkas_run_end, 1);
}

static void farkas_keep(uint64_t branch, double distance) {
  if (distance < farkas_distances[branch]) {
    farkas_distances[branch] = distance;
  }
}

/* The order in `flags` is 0 for == and !=, 1 for a signed one, 2 for an unsigned one. */
static inline __attribute__((always_inline)) void farkas_compare(uint32_t site, uint64_t a, uint64_t b, int flags, _Bool result) {
  if (farkas_event_block != 0) {
    return;
  }
  if (farkas_fuzzing) {
    farkas_pass_integers(site, a, b, flags, result);
  }
  if (farkas_fuzzing || flags & farkas_no_branch) {
    return;
  }
  int kind = flags & farkas_order;
  int less = kind == 2 ? a < b : (int64_t)a < (int64_t)b;
  double apart = (double)(less ? b - a : a - b);
  if (kind == 0 && a != b && farkas_bytes_apart > 0) {
    apart = farkas_bytes_apart;
  }
  farkas_pending = kind == 0 && a != b ? apart : apart + 1;
  farkas_bytes_apart = 0;
}

void __farkas_compare_integers(uint64_t a, uint64_t b, int flags, _Bool result) {
  farkas_compare(farkas_caller, a, b, flags, result);
}

/* For 32-bit x86, a call with wider arguments takes several times as long to compile. */
void __farkas_compare_narrow(int32_t a, int32_t b, int flags, _Bool result) {
  uint64_t bits = (flags & farkas_order) == 2 ? 0xffffffffu : ~(uint64_t)0;
  farkas_compare(farkas_caller, (uint64_t)a & bits, (uint64_t)b & bits, flags, result);
}

void __farkas_compare_floats(double a, double b, int flags, _Bool result) {
  if (farkas_fuzzing) {
    farkas_pass_floats(farkas_caller, a, b, flags, result);
  }
  if (farkas_fuzzing || flags & farkas_no_branch) {
    return;
  }
  double apart = a < b ? b - a : a - b;
  farkas_pending = a == b ? 0x1p-60 : apart < farkas_far ? apart : farkas_far;
}

/* A longer common prefix is nearer; then the first bytes that differ count. */
void __farkas_compare_bytes(const unsigned char *a, const unsigned char *b, uint64_t size, int text) {
  uint64_t i = 0;
  while (i < size && i < 255 && a[i] == b[i] && !(text && a[i] == 0)) {
    i++;
  }
  if (farkas_fuzzing) {
    farkas_pass_strings(farkas_caller, a, b, size, text, i);
    return;
  }
  int apart = i == size ? 0 : a[i] < b[i] ? b[i] - a[i] : a[i] - b[i];
  farkas_bytes_apart = apart == 0 ? 0 : 256.0 * (double)(255 - i) + apart;
}

int __farkas_condition(int id_and_outcome) {
  int outcome = id_and_outcome & 1;
  if (farkas_fuzzing) {
    farkas_pass_condition((uint32_t)id_and_outcome);
    return outcome;
  }
  for (uint64_t i = 0; i < farkas_branch_count; i++) {
    if (farkas_branches[i].mark >> 1 == id_and_outcome >> 1) {
      farkas_keep(i, farkas_branches[i].mark == id_and_outcome ? -farkas_pending : farkas_pending);
      if (farkas_forced >> i & 1) {
        farkas_forced &= ~(UINT64_C(1) << i);
        outcome = (int)(farkas_branches[i].mark & 1);
      }
    }
  }
  farkas_pending = 1;
  if (farkas_distances != 0 && ++farkas_marks > farkas_most_marks) {
    farkas_end_run();
  }
  return outcome;
}

/* Called by the blocks of linked files, which have no marks. */
void __farkas_block(void) {
  if (farkas_fuzzing) {
    farkas_pass_edge((uint32_t)(uintptr_t)__builtin_return_address(0) >> 2);
  }
}

int __farkas_begin(int decision) {
  if (farkas_fuzzing && farkas_rows_of != 0) {
    farkas_seen->rows[decision] = 0;
  }
  return 0;
}

int __farkas_end(int id_and_outcome) {
  if (farkas_fuzzing) {
    farkas_pass_decision((uint32_t)id_and_outcome);
  }
  return id_and_outcome & 1;
}

void __farkas_switch(int id, long long value) {
  if (farkas_fuzzing) {
    farkas_pass_switch(farkas_caller, (uint32_t)id, value);
  }
  for (uint64_t i = 0; i < farkas_branch_count; i++) {
    const struct farkas_branch *label = &farkas_branches[i];
    if (label->mark == ~(int64_t)id) {
      farkas_keep(i,
          value < label->low    ? (double)((uint64_t)label->low - (uint64_t)value)
          : value > label->high ? (double)((uint64_t)value - (uint64_t)label->high)
                                : -1);
    }
  }
}
