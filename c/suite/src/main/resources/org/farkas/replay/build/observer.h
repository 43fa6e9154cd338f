/*
 * The run-time of observers.cpp. It logs the parts of values with their paths, in which @ stands for
 * the whole. org.farkas.emit.cpp.values.RecordedRun reads the events.
 */
typedef void (*farkas_observer)(void *);

/* Of a type; as in observers.cpp. */
enum farkas_trait {
  farkas_text_type = 1, farkas_number_type = 2, farkas_class_type = 4, farkas_polymorphic = 8,
  farkas_trivial = 16, farkas_constant = 32, farkas_virtual = 64, farkas_smart = 128
};

enum {
  farkas_most_values = 400, farkas_most_value_bytes = 400, farkas_most_argument_bytes = 1072, farkas_most_numbers = 32,
  farkas_most_depth = 5, farkas_most_roots = 512, farkas_most_owned = 32, farkas_most_stubs = 512,
  farkas_logged_calls = 8, farkas_path_bytes = 1024
};

/* It is mapped, so that the search for leaks does not find it. */
static struct farkas_observation {
  int depth, values, root_count, owned_count, settled_count, stub_count, first_block, has_ended;
  int may_own; /* whether the test may own what the current root points to */
  void (*destroy)(void *, int); /* deletes the result */
  char key[64], paths[farkas_most_depth + 1][farkas_path_bytes];
  struct farkas_owned { void *pointer; struct farkas_block *block; void (*destroy)(void *, int); } owned[farkas_most_owned];
  struct farkas_root { const char *kind; int number, traits; char *start; size_t size; farkas_observer observer; } roots[farkas_most_roots];
  struct farkas_called { const char *stub; int calls, earlier; } stubs[farkas_most_stubs];
} *farkas_seen;

/* The text of the file defines these, unless its observers do not compile. */
extern void __farkas_observe_variables(void) __attribute__((weak)), __farkas_observe_outputs(void) __attribute__((weak));
extern int __sigaction(int, const struct sigaction *, struct sigaction *); /* sigaction may be a stub */
extern void srand(unsigned seed);

static char *farkas_append(char *to, const char *text, const char *key) {
  for (; *text != 0; text++) {
    if (*text == '#' && key != 0) to = farkas_append(to, key, 0);
    else *to++ = *text;
  }
  *to = 0;
  return to;
}

static const char *farkas_path(void) { return farkas_seen->paths[farkas_seen->depth]; }

/* Goes on to a part, if that is wanted. Without an end, the key replaces a # on the left. */
int __farkas_observe_enter(const char *left, const char *right, const char *key, const char *end) {
  const char *outer = farkas_path();
  int hidden = right[0] == '.' && right[1] == '?';
  if (farkas_seen->depth >= (hidden ? 1 : farkas_most_depth) || farkas_seen->values >= farkas_most_values
      || farkas_length(outer, SIZE_MAX) + farkas_length(right, SIZE_MAX) + 2 * sizeof farkas_seen->key > farkas_path_bytes) {
    return 0;
  }
  char *to = farkas_seen->paths[++farkas_seen->depth];
  to = farkas_append(farkas_append(farkas_append(to, left, key), outer, 0), right, 0);
  if (end != 0) farkas_append(farkas_append(to, key, 0), end, 0);
  return 1;
}

void __farkas_observe_leave(void) { farkas_seen->depth--; }

const char *__farkas_observe_decimal(long long number, int is_signed) {
  char *start = farkas_seen->key + 32;
  uint64_t rest = is_signed && number < 0 ? -(uint64_t)number : number;
  farkas_append(start, is_signed ? "" : "u", 0);
  do *--start = '0' + rest % 10; while ((rest /= 10) != 0);
  if (is_signed && number < 0) *--start = '-';
  return start;
}

/* Null if the literal would be long, or would need escapes. */
const char *__farkas_observe_quoted(const char *text, size_t size) {
  char *key = farkas_seen->key;
  if (size + 4 >= sizeof farkas_seen->key) return 0;
  for (size_t i = 0; i < size; i++) {
    char each = key[i + 1] = text[i];
    if (each < ' ' || each > '~' || each == '"' || each == '\\' || each == '?') return 0;
  }
  key[0] = key[size + 1] = '"', key[size + 2] = 0;
  return key;
}

void __farkas_observe_value(const char *kind, const void *bytes, size_t size) {
  if (size <= farkas_most_value_bytes && farkas_seen->values++ < farkas_most_values) farkas_event(kind, 0, farkas_path(), bytes, size);
}

int __farkas_observe_text(const void *start, size_t size) {
  size_t length = farkas_length(start, size);
  if (length < size) __farkas_observe_value("text", start, length);
  return length < size;
}

static __attribute__((noinline)) void farkas_guarded(farkas_observer observer, void *value) {
  void *point[5], **volatile outer = farkas_guard;
  volatile int depth = farkas_seen->depth;
  farkas_guard = point;
  if (!__builtin_setjmp(point)) {
    farkas_paint_stack(2048);
    observer(value);
  }
  farkas_guard = outer;
  farkas_seen->depth = depth;
}

struct farkas_members { void *object; int (*member)(void *, int); int index, more; };

static void farkas_see_member(void *members) {
  struct farkas_members *each = members;
  each->more = each->member(each->object, each->index);
}

void __farkas_observe_class(void *object, int (*member)(void *, int)) {
  struct farkas_members each = {object, member, 0, farkas_seen->depth < farkas_most_depth};
  for (; each.more && farkas_seen->values < farkas_most_values; each.index++) farkas_guarded(farkas_see_member, &each);
}

/* The variable of the test in which an address lies; its kind is null if there is none. */
static struct farkas_root farkas_variable_at(const char *address) {
  for (int i = farkas_seen->root_count - 1; i >= 0; i--) {
    if ((uintptr_t)address - (uintptr_t)farkas_seen->roots[i].start < farkas_seen->roots[i].size) return farkas_seen->roots[i];
  }
  for (uint64_t i = 0; i < farkas_read_count; i++) {
    struct farkas_root input = {"input", i, farkas_class_type, (char *)farkas_place(farkas_reads[2 * i]), farkas_reads[2 * i + 1], 0};
    if ((uintptr_t)address - (uintptr_t)input.start < input.size) return input;
  }
  return (struct farkas_root){0};
}

/* Logs how the test could free a block, if it can. */
static void farkas_offer(void *pointer, struct farkas_block *block, size_t size, int traits) {
  void (*destroy)(void *, int) = farkas_seen->depth == 0 && block->origin != farkas_of_malloc ? farkas_seen->destroy : 0;
  int deletes = destroy != 0 || (traits & farkas_trivial), whole = pointer == block->start;
  const char *statement =
      block->origin == farkas_of_malloc && whole ? (traits & farkas_constant ? "std::free((void *)@);" : "std::free(@);")
      : block->origin == farkas_of_new && deletes && ((traits & farkas_virtual) || size == block->size) ? "delete @;"
      : block->origin == farkas_of_new_array && deletes && whole ? "delete[] @;" : 0;
  if (statement != 0 && farkas_seen->owned_count < farkas_most_owned) {
    farkas_event("owned", farkas_seen->owned_count, farkas_path(), statement, farkas_length(statement, SIZE_MAX));
    farkas_seen->owned[farkas_seen->owned_count++] = (struct farkas_owned){pointer, block, destroy};
  }
}

/* Frees what the request asks for. */
static void farkas_settle(void) {
  for (int i = farkas_seen->settled_count; i < farkas_seen->owned_count; i++) {
    struct farkas_owned *each = &farkas_seen->owned[i];
    if ((farkas_recording->released >> i & 1) && each->block->origin != farkas_dead) {
      if (each->destroy != 0) each->destroy(each->pointer, each->block->origin == farkas_of_new_array);
      else farkas_quarantines(each->pointer);
      farkas_event("released", i, "", 0, 0);
    }
  }
  farkas_seen->settled_count = farkas_seen->owned_count;
}

static void farkas_see_part(const char *left, const char *right, const char *key, const char *end, farkas_observer observer, void *value) {
  if (__farkas_observe_enter(left, right, key, end)) {
    observer(value);
    __farkas_observe_leave();
  }
}

static void farkas_see_presence(void *pointer) { __farkas_observe_value("bool", &(char){pointer != 0}, 1); }

/* Pointers are followed to strings, members also to numbers on the heap, and variables to anything. */
void __farkas_observe_pointer(char *pointer, size_t size, int traits, farkas_observer target) {
  struct farkas_root variable = farkas_variable_at(pointer);
  struct farkas_block *block = variable.kind != 0 ? 0 : farkas_block_of(pointer);
  size_t readable = variable.kind != 0 ? variable.start + variable.size - pointer
      : block != 0 ? block->start + block->size - pointer : pointer >= __executable_start && pointer < _end ? _end - pointer : 0;
  if (!(traits & farkas_smart)) {
    if ((block != 0 && block->origin == farkas_of_observer) || (uintptr_t)pointer == UINTPTR_MAX / 255 * farkas_local_pattern) return;
    if (block != 0 && farkas_seen->may_own) farkas_offer(pointer, block, size, traits);
    if ((traits & farkas_text_type) && __farkas_observe_text(pointer, readable)) return;
    /* The start of a variable may also be that of its first member. */
    if (pointer == variable.start && (traits & variable.traits & farkas_class_type) && (size == variable.size || (traits & farkas_polymorphic))) {
      farkas_event("address", variable.number, farkas_path(), variable.kind, farkas_length(variable.kind, SIZE_MAX));
    }
  }
  farkas_see_part("(", " != nullptr)", "", "", farkas_see_presence, pointer);
  int numbers = block != 0 && block->origin >= farkas_of_malloc && (traits & farkas_number_type);
  size_t count = size != 0 && farkas_seen->depth <= (numbers || (traits & farkas_smart)) ? readable / size : 0;
  if (count > 1 && numbers && block->origin != farkas_of_new) {
    for (size_t i = 0; i < count && i < farkas_most_numbers; i++) farkas_see_part("", "[", __farkas_observe_decimal(i, 1), "]", target, pointer + i * size);
  } else if (count > 0) {
    farkas_see_part("(*", ")", "", "", target, pointer);
  }
}

static void farkas_see(const char *kind, int number, farkas_observer observer, void *value, int may_own) {
  farkas_event("root", number, kind, 0, 0);
  farkas_seen->may_own = may_own;
  farkas_guarded(observer, value);
}

/* The objects of the test come before the variables of the file. */
static void farkas_see_roots(void) {
  for (int objects = 1; objects >= 0; objects--) {
    for (struct farkas_root *each = farkas_seen->roots; each < farkas_seen->roots + farkas_seen->root_count; each++) {
      if (farkas_same(each->kind, "object", sizeof "object") == objects) farkas_see(each->kind, each->number, each->observer, each->start, 0);
    }
  }
}

static void farkas_log_calls(const char *when) {
  for (int i = 0; i < farkas_seen->stub_count; i++) farkas_event(when, farkas_seen->stubs[i].calls, farkas_seen->stubs[i].stub, 0, 0);
}

/* Entries and stubs call the following functions in every run. */
void __farkas_observe_root(const char *kind, int number, void *value, size_t size, int traits, farkas_observer observer) {
  if (farkas_test_runs && farkas_seen->root_count < farkas_most_roots) {
    farkas_seen->roots[farkas_seen->root_count++] = (struct farkas_root){kind, number, traits, value, size, observer};
  }
}

/* Precedes each call of a test. */
static void farkas_observe_step(int step) {
  if ((uint64_t)step == farkas_recording->last_step) {
    if (farkas_recording->pass == farkas_pass_before) {
      farkas_see_roots();
      farkas_exit(0);
    }
    for (int i = 0; i < farkas_seen->stub_count; i++) farkas_seen->stubs[i].earlier = farkas_seen->stubs[i].calls;
    farkas_log_calls("calls before");
  }
}

/* Follows the test's last call, while its objects exist. */
void __farkas_observe_after(void) {
  if (farkas_test_runs && !farkas_seen->has_ended) {
    farkas_seen->has_ended = 1;
    farkas_log_calls("calls after");
    farkas_see_roots();
    farkas_settle();
  }
}

void __farkas_observe_returned(void *value, int like_receiver, farkas_observer observer, void (*destroy)(void *, int)) {
  if (farkas_test_runs) {
    struct farkas_root variable = farkas_variable_at(value);
    if (like_receiver && variable.start == value) farkas_event("same", variable.number, variable.kind, 0, 0);
    farkas_seen->destroy = destroy;
    farkas_see("result", 0, observer, value, 1);
    farkas_seen->destroy = 0;
    __farkas_observe_after();
  }
}

void __farkas_observe_message(farkas_observer observer) {
  if (farkas_test_runs) farkas_see("message", 0, observer, 0, 0);
}

/* Counts the call of a stub, and returns whether its arguments are wanted. */
int __farkas_observe_call(const char *stub) {
  if (!farkas_test_runs) return 0;
  farkas_abandon_observer();
  int i = 0;
  while (i < farkas_seen->stub_count && farkas_seen->stubs[i].stub != stub) i++;
  if (i == farkas_most_stubs) farkas_exit(0);
  struct farkas_called *own = &farkas_seen->stubs[i];
  farkas_seen->stub_count += own->stub == 0;
  own->stub = stub;
  if (own->calls++ - own->earlier >= farkas_logged_calls) return 0;
  farkas_event("call", own->calls - 1, stub, 0, 0);
  return 1;
}

void __farkas_observe_argument(const char *kind, const void *bytes, size_t size) {
  farkas_event("argument", 0, kind, bytes, size < farkas_most_argument_bytes ? size : farkas_most_argument_bytes);
}

struct farkas_buffer { const volatile char *start; volatile size_t size; };

static void farkas_measure(void *buffer) {
  for (struct farkas_buffer *each = buffer; each->size < farkas_most_value_bytes; each->size++) (void)each->start[each->size];
}

/* Logs all that can be read; the machine knows how much of it belongs to the buffer. */
void __farkas_observe_buffer(const void *start) {
  struct farkas_buffer buffer = {start, 0};
  if (start != 0) farkas_guarded(farkas_measure, &buffer);
  __farkas_observe_argument(start != 0 ? "buffer" : "null", start, buffer.size);
}

/* Observes the request's pointers of one type. */
void __farkas_observe_output(const char *type, farkas_observer observer) {
  const uint64_t *each = farkas_recording->outputs;
  for (uint64_t i = 0; i < farkas_recording->output_count; i++, each += 2 + farkas_padded(each[1]) / 8) {
    if (farkas_length(type, SIZE_MAX) + 1 == each[1] && farkas_same(type, each + 2, each[1])) farkas_see("output", i, observer, farkas_place(each[0]), 1);
  }
}

static void farkas_on_fault(int signal) {
  farkas_abandon_observer();
  farkas_exit(0);
}

static __attribute__((noreturn)) void farkas_record(void) {
  static const int faults[] = {SIGSEGV, SIGBUS, SIGILL, SIGFPE, SIGTRAP, SIGABRT};
  static const struct sigaction action = {.sa_handler = farkas_on_fault, .sa_flags = SA_NODEFER};
  farkas_recorder.shared->word_count = 0;
  farkas_recorder.shared->truncated = 1; /* so the marks log nothing */
  farkas_seen = farkas_map(0, sizeof *farkas_seen, farkas_map_private);
  if (farkas_seen == 0 || __farkas_observe_variables == 0) farkas_exit(0);
  for (unsigned i = 0; i < sizeof faults / sizeof *faults; i++) __sigaction(faults[i], &action, 0);
  if (farkas_is_second()) {
    srand(2);
    __real_malloc(4144); /* moves the later blocks */
    *(volatile char *)__builtin_alloca(4144 * farkas_recording->pass) = 0; /* and the test's objects */
  }
  farkas_seen->paths[0][0] = '@';
  farkas_seen->first_block = farkas_block_count;
  farkas_test_runs = 1;
  __farkas_observe_variables();
  char *gap = __builtin_alloca(farkas_is_second() ? 4144 : 16); /* moves the objects of the test */
  __asm__ volatile("" : : "r"(gap) : "memory");
  farkas_paint_stack(farkas_most_painted);
  farkas_wrapper(farkas_arguments);
  farkas_log_calls("calls at end");
  __farkas_observe_outputs();
  farkas_settle();
  if (farkas_count_leaks(farkas_seen->first_block) > 0) farkas_reach(__data_start, _end - __data_start);
  for (int i = 0; i < farkas_seen->owned_count; i++) {
    if (farkas_has_leaked(farkas_seen->owned[i].block)) farkas_event("leaked", i, "", 0, 0);
  }
  farkas_event("end", farkas_count_leaks(farkas_seen->first_block), "", 0, 0);
  farkas_exit(0);
}
