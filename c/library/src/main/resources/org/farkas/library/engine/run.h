/*
 * Runs a scenario, and repairs it on the way: an argument whose object is gone gets another, a step
 * without one is removed, and lengths are set to those of their buffers.
 */

/* A quick run observes nothing. The last variation has the zeroed objects of a printed test. */
enum variation { QUICK, FIRST, SECOND, ZEROS };
static const struct layout layouts[] = {{-1, 0, 0}, {0xa5, 0, 0}, {0x5b, 1, 16}, {0, 0, 48}};
enum { STREAM_BYTES = 1024, BOUND_VOTES = 3 };

int farkas_observing;

/* What each step of the last run did. */
static struct effect {
  int allocations, callbacks, failed, frees, changes_state;
  long work;
  int has_result; /* one that is not zero, NULL or empty */
  word result;
} effects[MAX_STEPS];

/* The step that only repeats its result of the last run, and does nothing else; or -1. */
static int idle_step = -1;

/* The arguments of the current step. */
static word values[MAX_PARAMETERS];
static struct object *passed[MAX_PARAMETERS];
static long *const elements = farkas_lengths;

/* Whether the types allow an argument that is unlikely to be meant for the parameter. */
static int is_misread(const struct step *step, const struct parameter *to, const struct object *object) {
  if (step->releases || !*object->variable || object->type > VOID_TYPE) return 0;
  if (to->role == VARIABLE && object->part == RESULT) return 1;
  return to->type == TEXT_TYPE && to->partner < 0 && !(object->of_test && to->is_written) && terminated_length(*object->variable) < 0;
}

static int find_objects(struct step *step) {
  FOR_PARAMETERS(step) {
    struct argument *argument = &step->arguments[k];
    struct parameter *parameter = parameter_of(step, k);
    passed[k] = 0;
    if (argument->mode != MADE) continue;
    struct object *object = find_object(argument->from, argument->part);
    for (int i = object_count; !object || !fits(operation_of(step), parameter, object); object = &objects[--i]) {
      if (i == 0 || step->releases) return 0;
    }
    passed[k] = object, argument->from = object->id, argument->part = object->part;
    run.oddities += is_misread(step, parameter, object);
    for (int other = 0; other < k; other++) run.oddities += passed[other] == object;
  }
  return 1;
}

static byte *make_data(struct step *step, int k) {
  struct argument *argument = &step->arguments[k];
  struct parameter *parameter = parameter_of(step, k);
  struct type *type = &types[parameter->type];
  int limit = parameter->partner >= 0 && parameter_of(step, parameter->partner)->bits < 32
      ? (1 << (parameter_of(step, parameter->partner)->bits - 1)) - 1 : MAX_CAPACITY / type->size;
  if (parameter->by_value) argument->value = 0;
  if (parameter->was_cell) argument->value = MAX(argument->value, 16);
  if (parameter->elements) argument->value = limit = parameter->elements;
  argument->size = MIN(argument->size / type->size, limit) * type->size;
  argument->value = MIN(MAX(argument->value, 0), limit);
  int given = argument->size / type->size;
  if (argument->value <= given && !parameter->elements) argument->value = 0;
  elements[k] = MAX(given, argument->value);
  int size = (elements[k] + (type->is_text && argument->value == 0)) * type->size;
  /* A string literal has no alignment. */
  int skew = layout.descends && type->size == 1 && parameter->constant;
  byte *data = allocate(size + skew, 16, 1) + skew;
  memset(mempcpy(data, argument->bytes, argument->size), 0, size - argument->size);
  if (!parameter->constant) passed[k] = add_object(step, k, data, size, 1);
  return data;
}

static FILE *make_stream(struct step *step, int k) {
  struct argument *argument = &step->arguments[k];
  int writes = argument->value = argument->size == 0;
  int size = writes ? STREAM_BYTES : argument->size;
  byte *data = memcpy(memset(allocate(size, 16, 1), 0, size), argument->bytes, argument->size);
  FILE *stream = (passed[k] = add_object(step, k, data, size, 1))->stream = fmemopen(data, size, writes ? "w" : "r");
  setbuf(stream, 0);
  return stream;
}

/* The variable that holds an earlier result is one element, so it moves between red zones. */
static void **guarded_variable(struct object *object) {
  if (object->variable == &object->pointer) {
    object->variable = allocate(sizeof(void *), 16, 1);
    *object->variable = object->pointer;
  }
  return object->variable;
}

static void *make_pointer(struct step *step, int k) {
  struct argument *argument = &step->arguments[k];
  struct parameter *parameter = parameter_of(step, k);
  struct object *object = passed[k];
  int size = types[parameter->type].size;
  elements[k] = argument->mode != NULL_VALUE;
  if (argument->mode == NULL_VALUE || argument->mode == ITEM) return 0;
  if (argument->mode == IN_FILE) return make_file(step, k);
  if (object && parameter->role == VARIABLE) return guarded_variable(object);
  if (object && parameter->role == DATA) {
    elements[k] = object->of_test ? (parameter->constant ? object->used : object->size) / size : object->used > 1 ? object->used : MAX(terminated_length(*object->variable), 0);
  }
  if (object) return object->type == parameter->type || !types[object->type].is_class ? *object->variable : farkas_upcast(object->type, parameter->type, *object->variable);
  switch (parameter->role) {
    case DATA: case ANY: return make_data(step, k);
    case STREAM: return make_stream(step, k);
    case CALLBACK: return farkas_callbacks[argument->value];
    case VARIABLE:
      object = passed[k] = add_object(step, k, 0, 0, 0);
      return object->variable = memset(allocate(8, 16, 1), 0, 8);
    default:
      object = passed[k] = add_object(step, k, allocate(size, 64, 1), size, 1);
      object->state = EMPTY;
      return memset(object->pointer, layout.paint < 0 ? 0xa5 : layout.paint, size);
  }
}

static void make_arguments(struct step *step) {
  FOR_PARAMETERS(step) {
    struct parameter *parameter = parameter_of(step, k);
    values[k].pointer = parameter->role >= DATA && parameter->role != END ? make_pointer(step, k) : 0;
  }
  FOR_PARAMETERS(step) {
    struct argument *argument = &step->arguments[k];
    struct parameter *parameter = parameter_of(step, k);
    int partner = parameter->partner;
    if (step->times == 1 || parameter->domain != OPEN) argument->counted = 0;
#ifdef FARKAS_CPP
    /* A library may take an item for its handle, and call a method at that number. Only a misaligned one is a fault. */
    if (argument->mode == ITEM && argument->value % 4 == 0) argument->value++;
#endif
    if (partner >= 0 && (parameter->role == LENGTH || parameter->role == END || parameter->role == CELL)) {
      argument->value = elements[partner];
    }
    if (parameter->bound_votes >= BOUND_VOTES) argument->value = MIN(MAX(argument->value, 0), elements[parameter->bound]), argument->counted = 0;
    if (parameter->role == END) {
      values[k].pointer = values[partner].pointer + argument->value * types[parameter->type].size;
    } else if (parameter->role == CELL && passed[k]) {
      word initial = {argument->value};
      float narrow = initial.real;
      memcpy(values[k].pointer, types[parameter->type].is_real && passed[k]->size == 4 ? (void *)&narrow : &initial, passed[k]->size);
    } else if (parameter->role != NOTHING && parameter->role <= LENGTH) {
      values[k].number = argument->value;
    }
    if (observing && passed[k] && argument->mode == VALUE) observe_object(passed[k], 1);
  }
}

/* Each step has its own paint, or what two calls leave uninitialised would always compare as equal. */
static __attribute__((noinline)) void paint_stack(void) {
  byte area[24 << 10];
  memset(area, layout.paint ? layout.paint + (layout.descends ? -run.step : run.step) : 0, sizeof area);
  __asm__ volatile("" : : "r"(area) : "memory");
}

/* Returns whether all repetitions have the same result. */
static int call(struct step *step, word *result) {
  int same = 1;
  if (run.step == idle_step) return *result = effects[run.step].result, farkas_extra.thrown = 0, 1;
  for (int i = 0; i < step->times; i++) {
    word before = *result;
    FOR_PARAMETERS(step) {
      struct argument *argument = &step->arguments[k];
      if (argument->mode == ITEM) values[k].pointer = farkas_item(argument->value + i * argument->counted);
      else if (argument->counted && parameter_of(step, k)->role == NUMBER) values[k].number = argument->value + i;
    }
    if (observing && i == 0) paint_stack();
    started_calls++;
    farkas_extra.thrown = farkas_extra.is_empty = 0;
    THUNKS[step->operation](values, result);
    if (farkas_extra.thrown && step->times > 1) fail(UNUSABLE, 0);
    same &= i == 0 || before.number == result->number;
    run.work += 10;
  }
  return same;
}

/* A constructor is a call that succeeds, and sets much of a new object. */
static void judge_new_object(struct object *object, struct parameter *parameter, int failed) {
  struct type *type = &types[object->type];
  int written = 0;
  for (int i = 0; i < MIN(object->size, 512); i++) written += ((byte *)object->pointer)[i] != (layout.paint < 0 ? 0xa5 : layout.paint);
  object->used = written;
  if (!failed && (layout.paint == 0 || (written > 0 && written * 3 >= type->written))) object->state = LIVE;
  else run.oddities += type->is_state && !parameter->initialises;
}

static void update_objects(struct step *step, word result, int failed, int freed) {
  struct parameter *returned = parameter_of(step, RESULT);
  FOR_PARAMETERS(step) {
    struct object *object = passed[k];
    struct parameter *parameter = parameter_of(step, k);
    int is_new = step->arguments[k].mode == VALUE, shows = 0;
    if (object && parameter->moves) object->state = CONSUMED;
    if (!object || parameter->by_value || types[object->type].is_class || (parameter->constant && parameter->role != VARIABLE)) continue;
    if (parameter->role == OBJECT && object->of_test) {
      if (is_new) judge_new_object(object, parameter, failed);
      else if (parameter->initialises) object->state = failed ? EMPTY : LIVE;
      if (parameter->destroys || (freed && points_to_freed(object))) object->state = CONSUMED;
    } else if (parameter->role == DATA && object->of_test && object->size > 0) {
      struct object *cell = parameter->partner < 0 ? 0 : passed[parameter->partner];
      long count = cell ? extended(*(long *)cell->pointer, 8 * cell->size, 0) : returned->role == NUMBER && returned->domain == OPEN ? result.number : 0;
      object->used = count > 1 && count < elements[k] ? count * types[parameter->type].size : object->size;
      shows = is_new && step->arguments[k].size == 0 && *(byte *)object->pointer;
      if (!farkas_mutating && (shows || !types[parameter->type].is_text && parameter->partner < 0)) parameter->is_written = 1;
    } else if (parameter->role == CELL) {
      shows = step->arguments[k].value == 0 && *(byte *)object->pointer;
    } else if (parameter->role == VARIABLE) {
      shows = *object->variable != 0;
    }
    if (shows && !failed) farkas_note(step->operation << 8 | k);
  }
}

static void take_result(struct step *step, word result, int same) {
  struct parameter *returned = parameter_of(step, RESULT);
  if (farkas_extra.thrown) {
    /* A message with a path depends on the build. */
    int size = farkas_extra.text_size > MAX_TEXT / 2 || memchr(farkas_extra.text, '/', farkas_extra.text_size) ? 0 : farkas_extra.text_size;
    if (observing) observe(step->id, RESULT, WHOLE, THROWS, farkas_extra.thrown, (byte *)farkas_extra.text, size);
  } else if (returned->role == OBJECT && step->times == 1) {
    int is_known = !returned->by_value && (!result.pointer || farkas_item_number(result.pointer) >= 0 || object_at(result.pointer, returned->type));
    if (!is_known) {
      struct object *made = add_object(step, RESULT, result.pointer, types[returned->type].size, returned->by_value);
      if (returned->by_value && types[made->type].is_class) made->destructor = farkas_extra.destructor;
      if (observing && operation_of(step)->purpose != CALL) observe_object(made, 1);
    } else if (observing && !returned->is_reference) {
      observe_pointer(step->id, RESULT, WHOLE, result.pointer, returned->type);
      /* C does not say whether a check reads a variable before the call that sets it. */
      FOR_PARAMETERS(step) {
        struct observation *last = &observing->all[MAX(observing->count - 1, 0)];
        if (parameter_of(step, k)->role == VARIABLE && last->kind == IS_SAME) last->kind = NOT_NULL;
      }
    }
  } else if (observing && same && (returned->role == NUMBER || returned->role == REAL)) {
    observe(step->id, RESULT, WHOLE, returned->role == REAL ? IS_REAL : IS_NUMBER, result.number, 0, 0);
  }
}

/* Bytes that the library hands out mostly come with their number. */
static void measure_outputs(const struct step *step, struct object *first) {
  FOR_PARAMETERS(step) {
    long size = passed[k] && passed[k]->role == CELL && passed[k]->size >= 4 ? *(int *)passed[k]->pointer : 0;
    for (struct object *each = first; size > 1 && size != step->arguments[k].value && each < objects + object_count; each++) {
      byte *start = *each->variable;
      int valid = 0;
      if (each->of_test || each->type > VOID_TYPE || each->type == TEXT_TYPE || each->used > 1 || !in_heap(start)) continue;
      while (valid < size && is_readable(start + valid)) valid += MAX(MIN(size - 1 - valid, GAP), 1);
      if (valid >= size) each->used = size;
    }
  }
}

/* Whether a result is zero, NULL or empty, or a structure whose public numbers are all zero. */
static int is_default(const struct parameter *returned, word result) {
  const struct type *type = &types[returned->type];
  if (result.number == 0 || farkas_extra.is_empty || (returned->role == REAL && result.real == 0)) return 1;
  int zeros = 0;
  for (const struct field *each = type->fields; returned->by_value && each < type->fields + type->field_count; each++) {
    word value = {0};
    memcpy(&value, result.pointer + each->offset, MIN(each->size, 8));
    zeros += each->role == REAL ? value.number << (65 - 8 * MIN(each->size, 8)) == 0 : value.number == 0;
  }
  return zeros > 0 && zeros == type->field_count;
}

static void run_step(struct step *step) {
  struct operation *operation = operation_of(step);
  struct parameter *returned = &operation->parameters[RESULT];
  int old_blocks = block_count, old_objects = object_count, freed = freed_blocks;
  long work = run.work, allocated = allocations, callbacks = farkas_callback_countdown;
  uint64_t state = learns_purity ? state_hash(old_blocks) : 0;
  word result = {0};
  if (operation->purpose != CALL || returned->by_value) step->times = 1;
  FOR_PARAMETERS(step) step->times = operation->parameters[k].moves ? 1 : step->times;
  current_id = step->id, current_operation = step->operation, notes_wanted = operation->wanted;
  make_arguments(step);
  if (returned->by_value && !types[returned->type].is_class) result.pointer = allocate(types[returned->type].size, 64, 1);
  int prints = observing && only_prints(step);
  if (prints) forget_printed();
  int same = call(step, &result);
  if (prints && !farkas_extra.thrown) observe_printed(step);
  int failed = farkas_extra.thrown || (returned->role == NUMBER ? returned->is_signed && result.number < 0 : returned->role == OBJECT && !result.pointer);
  if (layout.descends) run_threads();
  int injected = failing_allocation > allocated && failing_allocation <= allocations;
  effects[run.step] = (struct effect){allocations - allocated, callbacks - farkas_callback_countdown, failed, freed_blocks > freed,
      learns_purity && state != state_hash(old_blocks), run.work - work, same && !is_default(returned, result), result};
  run.failures += failed;
  update_objects(step, result, failed || injected, freed_blocks > freed);
  take_result(step, result, same);
  if (!failed) measure_outputs(step, objects + old_objects);
  if (!failed) farkas_note(step->operation << 8 | (RESULT + effects[run.step].has_result));
  if (observing) {
    for (int i = 0; i < object_count; i++) observe_object(&objects[i], step->releases || operation->sets_up);
    const char *calls = farkas_calls();
    if (*calls) observe(step->id, RESULT + 1, WHOLE, CALLS, 0, (byte *)calls, strlen(calls));
  }
}

/* C++ destroys the variables of a test in reverse order. */
static void end_scope(void) {
  for (struct object *each = objects; each < objects + object_count; each++) each->was_usable = each->state == LIVE && is_alive(each);
#ifdef FARKAS_CPP
  for (struct object *each = objects + object_count; each-- > objects;) {
    if (each->destructor) each->destructor(each->pointer);
    if (each->of_test && !each->stream) memset(shadow(each->pointer), FREED, (blocks[((int *)each->pointer)[-1]].size + 7) / 8);
  }
  if (run_threads()) fail(UNUSABLE, 0);
#endif
}

static long unshared_work;

static void reset(enum variation variation) {
  static int was_mutating;
  for (int i = 0; i < run.touched_count; i++) counts[touched[i]] = 0;
  for (int i = 0; i < object_count; i++) {
    if (objects[i].stream) fclose(objects[i].stream);
  }
  reset_files();
  memset(&run, 0, sizeof run);
  for (struct variable *each = variables; each < variables + variable_count; each++) {
    if (each->of_mutants && !was_mutating) continue;
    memcpy(each->start, each->initial, each->size);
    run.work += each->size / 512;
  }
  was_mutating = farkas_mutating, mutant_step = MAX_STEPS, before_count = 0;
  reset_heap(), reset_language();
  has_changed_before = static_depth = 0, known_variables = initial_variables;
  layout = layouts[variation];
  heap_used = 16 * address_shift;
  observing = variation == QUICK ? 0 : &observed[variation];
  farkas_observing = variation != QUICK;
  observed[variation].count = object_count = allocations = failing_allocation = errno = 0;
  latest = 0;
  started_runs++;
}

/* Returns whether it has ended without a fault. */
static int execute(struct scenario *scenario, enum variation variation) {
  reset(variation);
  running = scenario;
  if (_setjmp(run_start) == 0) {
    run.active = 1;
    while (run.step < scenario->count) {
      struct step *step = &scenario->steps[run.step];
      if (find_objects(step)) run_step(step), run.step++;
      else remove_step(scenario, run.step);
    }
    end_scope();
    long device = observing ? farkas_device_checksum() : 0;
    if (device) run.step--, observe(0, RESULT + 2, WHOLE, DEVICE, device, 0, 0);
  }
  run.active = 0;
  run.work += 100 + heap_used / (observing ? 128 : 512) + 20 * (block_count - first_block) + (run.fault ? 300 : 0);
  unshared_work += run.work + (observing ? 200 * run.step : 0) * farkas_mutating;
  return !run.fault;
}

static uint64_t coverage_hash(void) {
  uint64_t sum = 0;
  for (int i = 0; i < run.touched_count; i++) sum += touched[i] < slot_count ? mix(touched[i] + 1) : 0;
  return sum;
}

static int is_repeated(const struct observation *one, const struct observations *others) {
  for (const struct observation *each = others->all; each < others->all + others->count; each++) {
    if (!memcmp(each, one, 5)) return each->value == one->value && each->size == one->size && !memcmp(each->bytes, one->bytes, MIN(one->size, MAX_TEXT));
  }
  return 0;
}

/* Whether a pointer is valid in another run too. */
static int is_seen(const struct observation *one, const struct observations *others) {
  for (int i = 0; i < others->count; i++) {
    if (!memcmp(&others->all[i], one, 4) && others->all[i].kind != IS_NULL) return 1;
  }
  return 0;
}

/*
 * Whether coverage and results depend neither on addresses nor on uninitialised memory. Afterwards,
 * the last run is the FIRST variation, and has only the observations that all of them share.
 */
static int is_stable(struct scenario *scenario) {
  uint64_t coverage = 0;
  int count = scenario->count, kept = 0;
  for (int variation = ZEROS; variation >= FIRST; variation--) {
    learns_purity = variation == FIRST;
    int passes = execute(scenario, variation) && scenario->count == count && leaked_blocks() == 0;
    learns_purity = 0;
    if (!passes || (variation != ZEROS && coverage != coverage_hash())) return 0;
    coverage = coverage_hash();
  }
  for (struct observation *each = observing->all; each < observing->all + observing->count; each++) {
    int is_result = each->part == RESULT && each->field == WHOLE;
    int is_zero = each->field != WHOLE && each->value == 0 && each->size == 0;
    if (!is_repeated(each, &observed[SECOND]) || !(is_zero || is_repeated(each, &observed[ZEROS]))) {
      if (each->kind == CALLS || each->kind == THROWS || (is_result && each->kind < IS_TEXT)) return 0;
      struct object *object = find_object(each->id, RESULT);
      int type = object ? object->type : parameter_of(&scenario->steps[each->step], RESULT)->type;
      if (!is_result || types[type].is_shown || !is_seen(each, &observed[SECOND]) || !is_seen(each, &observed[ZEROS])) continue;
      each->kind = NOT_NULL, each->size = 0;
    }
    observing->all[kept++] = *each;
  }
  observing->count = kept;
  return 1;
}
