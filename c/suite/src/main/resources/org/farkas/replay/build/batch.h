/*
 * Runs many candidates in one child of a build for searches. After the request of an ordinary run
 * come: 0 (1 is for fuzzer.h), the wrapper of the precondition or 0, whether to force runs, the branches (count, then three
 * numbers each), the cells (count, then address and size), the address of standard input's object
 * or 0, the candidates (count, then a number for each cell). The trace holds the number of marks
 * that were passed, then a double for each candidate and branch. If the child dies, the trace ends
 * with the candidate that killed it.
 */
static uint64_t *farkas_cells;
static uint64_t farkas_cell_count;

static const uint16_t *farkas_text;
static void farkas_rewind_input(void);

static void farkas_restore(const uint64_t *candidate) {
  farkas_restore_objects();
  const unsigned char *pristine = farkas_pristine;
  for (uint64_t i = 0; i < farkas_variable_count; i++) {
    farkas_copy(farkas_variables[i].address, pristine, farkas_variables[i].size);
    pristine += farkas_padded(farkas_variables[i].size);
  }
  const uint64_t *write = farkas_writes;
  for (uint64_t count = *write++; count > 0; count--) {
    farkas_copy((void *)write[0], write + 2, write[1]);
    write += 2 + farkas_padded(write[1]) / 8;
  }
  for (uint64_t i = 0; i < farkas_cell_count; i++) {
    farkas_copy(farkas_place(farkas_cells[2 * i]), candidate + i, farkas_cells[2 * i + 1]);
  }
  farkas_rewind_input();
  farkas_forget_calls();
  farkas_result_used = 0;
}

static __attribute__((noinline)) void farkas_run_once(
    void (*wrapper)(void **), const uint64_t *candidate, double *distances, uint64_t forced) {
  farkas_restore(candidate);
  for (uint64_t i = 0; i < farkas_branch_count; i++) {
    distances[i] = __builtin_inf();
  }
  farkas_distances = distances;
  farkas_forced = forced;
  farkas_marks = 0;
  if (__builtin_setjmp(farkas_run_end) == 0) {
    wrapper(farkas_arguments);
  }
  farkas_recorder.words[0] += farkas_marks;
}

/* Whether the last call returned something other than zero. */
static int farkas_returned_true(void) {
  const uint64_t *result = (const uint64_t *)(void *)farkas_recorder.results;
  for (uint64_t i = 0; farkas_result_used > 0 && i < result[0]; i++) {
    if (((const unsigned char *)(result + 1))[i] != 0) {
      return 1;
    }
  }
  return 0;
}

/* A second run, forced along the branches, gives the distances that the first did not reach. */
static void farkas_complete(const uint64_t *candidate, double *distances) {
  static double forced[64];
  int missing = 0;
  for (uint64_t i = 0; i < farkas_branch_count; i++) {
    missing |= distances[i] > farkas_far;
  }
  if (missing) {
    farkas_run_once(farkas_wrapper, candidate, forced, ~UINT64_C(0));
    for (uint64_t i = 0; i < farkas_branch_count; i++) {
      distances[i] = distances[i] > farkas_far ? forced[i] : distances[i];
    }
  }
}

static __attribute__((noreturn)) void farkas_run_batch(void) {
  void (*precondition)(void **) = (void (*)(void **))farkas_next();
  uint64_t force = farkas_next();
  farkas_branch_count = farkas_next();
  farkas_branches = (const struct farkas_branch *)(void *)farkas_cursor;
  farkas_cursor += 3 * farkas_branch_count;
  farkas_cell_count = farkas_next();
  farkas_cells = farkas_cursor;
  farkas_cursor += 2 * farkas_cell_count;
  farkas_text = (const uint16_t *)farkas_next();
  farkas_recorder.words[0] = 0;
  farkas_recorder.shared->word_count = 2;
  for (uint64_t left = farkas_next(); left > 0; left--, farkas_cursor += farkas_cell_count) {
    double *distances = (double *)(void *)(farkas_recorder.words + farkas_recorder.shared->word_count);
    farkas_recorder.shared->word_count += 2 * farkas_branch_count;
    if (precondition != 0) {
      farkas_run_once(precondition, farkas_cursor, distances, 0);
      if (!farkas_returned_true()) {
        for (uint64_t i = 0; i < farkas_branch_count; i++) {
          distances[i] = __builtin_inf();
        }
        continue;
      }
    }
    farkas_run_once(farkas_wrapper, farkas_cursor, distances, 0);
    if (force) {
      farkas_complete(farkas_cursor, distances);
    }
  }
  farkas_exit(0);
}
