/* What a stub does: what the request plans for its call, else its action, else nothing. */

enum farkas_output_kind {
  farkas_output_bytes,
  farkas_output_errno,
  farkas_result_pointer, /* `from` is the parameter that points to the buffer */
  farkas_output_pointer, /* the same; a cursor if it equals `parameter` */
  farkas_member_pointer  /* `from` and `member` are offsets in the structure */
};

/* A negative parameter is the result. */
struct farkas_output {
  uint64_t kind, address, size;
  int64_t parameter, from, member;
};

enum farkas_action_kind {
  farkas_action_allocate,
  farkas_action_allocate_zeros,
  farkas_action_release,
  farkas_action_abort
};

/* The last three are parameters; negative if there is none. */
struct farkas_action {
  uint64_t stub, kind;
  int64_t size, count, block;
};

static void farkas_write_output(const struct farkas_output *output, void *result, void **arguments) {
  char *place = output->parameter < 0 ? result : arguments[output->parameter];
  if (place == 0 && output->kind != farkas_output_errno) {
    return;
  }
  farkas_read_input((void *)output->address, output->size);
  if (output->kind == farkas_output_bytes) {
    farkas_check_stub_output(place, output->size);
    farkas_copy(place, (void *)output->address, output->size);
    return;
  }
  int32_t number = *(const int32_t *)output->address;
  char *pointer = 0;
  if (output->kind == farkas_output_errno) {
    if (number != 0) {
      *__real___errno_location() = number;
    }
    return;
  }
  if (number < 0) {
    return; /* a result is NULL already */
  }
  if (output->kind == farkas_member_pointer) {
    char *structure = output->parameter < 0 ? *(char **)result : place;
    if (structure == 0) {
      return;
    }
    pointer = structure + output->from;
    place = structure + output->member;
  } else {
    pointer = output->from == output->parameter ? *(char **)place : arguments[output->from];
  }
  pointer = pointer == 0 ? 0 : pointer + number;
  farkas_copy(place, &pointer, sizeof pointer);
}

static void farkas_act(const struct farkas_action *action, void *result, void **arguments) {
  if (action->kind == farkas_action_abort) {
    __wrap_abort();
  } else if (action->kind == farkas_action_release) {
    __wrap_free(arguments[action->block]);
  } else if (result != 0) {
    size_t count = action->count < 0 ? 1 : (size_t)arguments[action->count];
    size_t size;
    if (__builtin_mul_overflow(count, (size_t)arguments[action->size], &size)) {
      size = SIZE_MAX; /* fails, and counts as an allocation */
    }
    void *block = action->block >= 0 ? __wrap_realloc(arguments[action->block], size)
        : action->kind == farkas_action_allocate_zeros ? __wrap_calloc(1, size)
        : __wrap_malloc(size);
    farkas_copy(result, &block, sizeof block);
  }
}

/* Called by the harness's stubs: fills the result and writes through the arguments. */
void __farkas_stub(int stub, void *result, unsigned long size, void **arguments) {
  if (!farkas_recorder.stub_counts) { /* the constructor of a global object calls it */
    farkas_fill(result, 0, size);
    return;
  }
  uint64_t call = farkas_recorder.stub_counts[stub]++;
  if (farkas_calls_left > 0 && --farkas_calls_left == 0) {
    farkas_stop(0);
  }
  farkas_fill(result, 0, size);
#ifdef FARKAS_SEARCH
  if (farkas_give_result(stub, call, result, size)) {
    return;
  }
  farkas_work += farkas_stub_call_count + farkas_action_count;
#endif
  for (uint64_t i = 0; i < farkas_stub_call_count; i++) {
    uint64_t index = (farkas_stub_cursor + i) % farkas_stub_call_count;
    const uint64_t *entry = farkas_stub_calls + 6 * index;
    if (entry[0] != (uint64_t)stub || entry[1] != call) {
      continue;
    }
    farkas_stub_cursor = index + 1;
    farkas_read_input((void *)entry[2], entry[3]);
    farkas_copy(result, (void *)entry[2], entry[3] < size ? entry[3] : size);
    for (uint64_t k = 0; k < entry[5]; k++) {
      farkas_write_output((const struct farkas_output *)farkas_outputs + entry[4] + k, result, arguments);
    }
    return;
  }
  for (uint64_t i = 0; i < farkas_action_count; i++) {
    const struct farkas_action *action = (const struct farkas_action *)farkas_actions + i;
    if (action->stub == (uint64_t)stub) {
      farkas_act(action, result, arguments);
    }
  }
}
