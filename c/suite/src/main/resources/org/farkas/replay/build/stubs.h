/* What a stub does: what the request plans for its call, else its action, else nothing. */

enum farkas_output_kind {
  farkas_output_bytes,
  farkas_output_errno,
  farkas_result_pointer, /* `from` is the parameter that points to the buffer */
  farkas_output_pointer, /* the same; a cursor if it equals `parameter` */
  farkas_member_pointer, /* `from` and `member` are offsets in the structure */
  farkas_effect_set,     /* `from` is the address that it writes to */
  farkas_effect_fill,    /* `member` is the offset of the pointer to the buffer; `from` is Effect.via() + 1 */
  farkas_effect_callback /* `from` has a byte for each argument: the forwarded parameter plus one */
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

static void farkas_play_effect(const struct farkas_output *effect, void **arguments) {
  void **values = (void **)effect->address;
  if (effect->kind == farkas_effect_callback) {
    void *a[6];
    for (int i = 0; i < 6; i++) {
      int forwarded = effect->from >> 8 * i & 0xff;
      a[i] = forwarded ? arguments[forwarded - 1] : values[i];
    }
    ((void (*)(void *, void *, void *, void *, void *, void *))arguments[effect->parameter])(
        a[0], a[1], a[2], a[3], a[4], a[5]);
  } else if (effect->kind == farkas_effect_fill) {
    char *holder = arguments[effect->parameter];
    if (effect->from != 0) {
      holder = *(char **)(holder + effect->from - 1);
    }
    farkas_copy(*(void **)(holder + effect->member), values, effect->size);
  } else {
    farkas_copy((void *)effect->from, values, effect->size);
  }
}

static void farkas_write_output(const struct farkas_output *output, void *result, void **arguments) {
  if (output->kind >= farkas_effect_set) {
    farkas_play_effect(output, arguments);
    return;
  }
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

/* Returns whether the call is planned. */
static int farkas_follow_plan(uint64_t key, uint64_t call, void *result, unsigned long size, void **arguments) {
  for (uint64_t i = 0; i < farkas_stub_call_count; i++) {
    uint64_t index = (farkas_stub_cursor + i) % farkas_stub_call_count;
    const uint64_t *entry = farkas_stub_calls + 6 * index;
    if (entry[0] != key || entry[1] != call) {
      continue;
    }
    farkas_stub_cursor = index + 1;
    farkas_read_input((void *)entry[2], entry[3]);
    farkas_copy(result, (void *)entry[2], entry[3] < size ? entry[3] : size);
    for (uint64_t k = 0; k < entry[5]; k++) {
      farkas_write_output((const struct farkas_output *)farkas_outputs + entry[4] + k, result, arguments);
    }
    return 1;
  }
  return 0;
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
  int planned = farkas_follow_plan((uint64_t)stub, call, result, size, arguments);
  for (uint64_t i = 0; !planned && i < farkas_action_count; i++) {
    const struct farkas_action *action = (const struct farkas_action *)farkas_actions + i;
    if (action->stub == (uint64_t)stub) {
      farkas_act(action, result, arguments);
    }
  }
  /* The effects of calls come last in the plan, under the complements of their stubs. */
  if (farkas_stub_call_count > 0 && (int64_t)farkas_stub_calls[6 * (farkas_stub_call_count - 1)] < 0) {
    farkas_follow_plan(~(uint64_t)stub, call, 0, 0, arguments);
  }
}

/* Volatile objects and weak functions are planned under their addresses. This counts a use of
   one, and gives its number, or -1 after the last planned one. */
static int64_t farkas_next_use(const void *address) {
  static unsigned char used[1024];
  for (uint64_t i = 0; i < farkas_stub_call_count && i < sizeof used; i++) {
    if (farkas_stub_calls[6 * i] == (uintptr_t)address && (uintptr_t)address > 0xffff && !used[i]) {
      used[i] = 1;
      return (int64_t)farkas_stub_calls[6 * i + 1];
    }
  }
  return -1;
}

void __farkas_read(void *object) {
  int64_t use = farkas_next_use(object);
  if (use >= 0) {
    farkas_follow_plan((uintptr_t)object, (uint64_t)use, object, sizeof(uint64_t), 0);
  }
}

static void *farkas_overridden;
static int64_t farkas_overridden_use;

static void *farkas_override(void *a, void *b, void *c, void *d, void *e, void *f) {
  void *arguments[] = {a, b, c, d, e, f};
  void *result = 0;
  farkas_follow_plan((uintptr_t)farkas_overridden, (uint64_t)farkas_overridden_use, &result, sizeof result, arguments);
  return result;
}

/* What a call of a weak function runs. */
void *__farkas_weak(void *function) {
  farkas_overridden = function;
  farkas_overridden_use = farkas_next_use(function);
  return farkas_overridden_use < 0 ? function : (void *)farkas_override;
}
