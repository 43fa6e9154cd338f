/* The interface of the library, scenarios, and what all workers share. EngineInput.java writes the input. */
enum { MAX_PARAMETERS = 28, RESULT = MAX_PARAMETERS, MAX_STEPS = 48, MAX_FIELDS = 16 };
enum { MAX_DATA = 1200, MAX_CAPACITY = 140000, MAX_TIMES = 300, ITEMS = 512, NOTES = 1 << 15, BUCKETS = 6 };

/* As the enumerations of org.farkas.library.api. */
enum role { NOTHING, NUMBER, REAL, LENGTH, DATA, END, ANY, CELL, OBJECT, VARIABLE, CALLBACK, STREAM };
enum domain { OPEN, CLOSED, FLAGS };
enum purpose { CALL, LITERAL, ZEROED, FIXTURE, FREE, FEED, FAIL_ALLOCATION, FAIL_CALLBACK };
enum { TEXT_TYPE, BYTES_TYPE, VOID_TYPE };

/* IN_FILE: the argument is the path of a file with its bytes. */
enum mode { VALUE, NULL_VALUE, MADE, ITEM, IN_FILE, UNSET };

/* An argument or a result of a thunk. */
typedef union { long number; double real; void *pointer; } word;

/* The generated file defines these. */
extern void (*const farkas_thunks[])(word *arguments, word *result);
extern void *const farkas_callbacks[];
extern const char *farkas_calls(void);
extern unsigned long farkas_device_checksum(void);
extern long farkas_callback_countdown;

typedef struct { const byte *bytes; int size; } text;

struct field { int role, offset, size, is_signed; };

struct type {
  int size, is_data, is_text, is_real, is_state, is_class, is_shown, is_polymorphic, field_count;
  struct field fields[MAX_FIELDS];
  int base_count, *bases;
  int written; /* learnt: the most bytes that a call has set in a new object */
  int release_trials, was_made;
};

/* A parameter that is by_value is never NULL. In C++, that includes references. */
struct parameter {
  int role, type, partner, bits, is_signed, constant, by_value, is_reference, moves, elements, domain, choice_count;
  long *choices;
  /* Learnt from runs. */
  unsigned tries[UNSET], faults[UNSET];
  int initialises, destroys, is_written, was_cell, is_path;
  int bound, bound_votes; /* the buffer whose size a number must not exceed */
};

struct argument {
  byte mode, counted; /* a counted value grows by one in each repetition */
  byte from, part;    /* the id of the step that has made the object, and its parameter or RESULT */
  int size;
  long value; /* of data: its least number of elements; of a stream: whether it is written */
  const byte *bytes;
};

struct step {
  int operation;
  unsigned short times;
  byte id, releases;
  struct argument arguments[MAX_PARAMETERS];
};

struct operation {
  int purpose, wanted, sets_up, count;
  uint64_t topics; /* a bit for each word of its name but the first */
  unsigned comparisons[2], differences[2]; /* the mismatches that were examined and printed: values, and faults */
  struct parameter parameters[MAX_PARAMETERS + 1];
  int use_count, *uses; /* among the example steps */
  /* Learnt from runs. */
  unsigned builds, hides_effect, shows_effect, has_example, admitted, changes, observations, best_observations;
  unsigned is_needed, is_drafted; /* whether a test fails without its call; whether a worker looks for one */
  unsigned sees_changes; /* whether it has shown what another call has done */
  const struct step *successes[8];
  const struct entry *callers[8];
};

struct scenario {
  int count;
  struct step steps[MAX_STEPS];
};

/* A scenario of the corpus. Its steps are packed. */
struct entry {
  int cost, count, goal_count, faults, reaches_change;
  int owned, owned_goals; /* for how many features and goals it is the cheapest */
  long spent;
  byte *steps;
  int *goals;
};

/* How near to equal the operands of the comparison after a mutant are. */
enum { REACHED, EQUAL, ONE_MORE, ONE_LESS, FAR_MORE, FAR_LESS, NEARNESS_KINDS };

static struct mutant {
  int is_killed, turns;
  int is_near;    /* whether its witness is near to its limit */
  int is_running; /* stays set if it has ended a worker */
  unsigned tries[NEARNESS_KINDS];
  struct entry *witness; /* a scenario that reaches it */
} *mutants;

enum { MAX_ENTRIES = 1 << 17, MAX_FAULTS = 64 };
#define ARENA ((byte *)0x510000000000)
#define ARENA_BYTES (768l << 20)

/* Workers take no locks, because one may die at any time. A lost update costs only a little work. */
static struct shared {
  long used, runs, failed_runs, work, last_gain, reached, reached_at_gain, leaking, unstable, comparisons, end;
  int entry_count, next_seed, next_test, next_example, next_noted, next_effect, next_challenger, killer_count, output_count, unpolished;
  struct entry *entries[MAX_ENTRIES];
  const text *outputs[256];
  struct { void *place; int cost; struct entry *entry; } faults[MAX_FAULTS];
} *const shared = (void *)ARENA;

static struct {
  long seed, workers, counted, search_millis, patience_millis, polish_millis, strengthen_millis, deadline_millis, millis_per_test, compares;
} settings;
static int slot_count, goal_count, type_count, operation_count, word_count, sample_count, example_count, seed_count, mutant_count;
static struct type *types;
static struct operation *operations;
static text *words, *samples;
static const byte *wanted;
static struct step *examples; /* the calls of all seeds, in order */
static int *seed_starts;

#define NEXT(counter) __sync_fetch_and_add(&(counter), 1)
#define FOR_PARAMETERS(step) \
  for (int k = 0; k < operations[(step)->operation].count; k++)

static struct operation *operation_of(const struct step *step) { return &operations[step->operation]; }
static struct parameter *parameter_of(const struct step *step, int k) { return &operation_of(step)->parameters[k]; }
static int is_a(int type, int base) {
  for (int i = 0; i < types[type].base_count; i++) {
    if (types[type].bases[i] == base) return 1;
  }
  return type == base;
}

static int is_pure(const struct operation *operation) { return operation->changes * 20 <= operation->admitted; }

static int is_destructor(const struct operation *operation) {
  int destroys = 0;
  for (int k = 0; k < operation->count; k++) destroys |= operation->parameters[k].destroys;
  return destroys;
}

static int injects_failure(const struct step *step) { return operation_of(step)->purpose >= FAIL_ALLOCATION; }
static size_t packed_size(const struct step *step) { return (byte *)&step->arguments[operation_of(step)->count] - (byte *)step; }
static void copy_step(struct step *to, const struct step *from) { memmove(to, from, packed_size(from)); }

static void *share(size_t size) {
  long start = __sync_fetch_and_add(&shared->used, (size + 15) & -16);
  if (start + size > ARENA_BYTES) _exit(0);
  return ARENA + start;
}

static void copy(struct scenario *to, const struct scenario *from) {
  to->count = from->count;
  for (int i = 0; i < from->count; i++) copy_step(&to->steps[i], &from->steps[i]);
}

static void remove_step(struct scenario *scenario, int at) {
  for (scenario->count--; at < scenario->count; at++) copy_step(&scenario->steps[at], &scenario->steps[at + 1]);
}

/* Gives the step an id of its own. Returns 0 if the scenario is full. */
static struct step *insert_step(struct scenario *scenario, int at, const struct step *step) {
  if (scenario->count == MAX_STEPS) return 0;
  uint64_t taken = 0;
  for (int i = 0; i < scenario->count; i++) taken |= 1ul << scenario->steps[i].id;
  for (int i = scenario->count++; i > at; i--) copy_step(&scenario->steps[i], &scenario->steps[i - 1]);
  copy_step(&scenario->steps[at], step);
  scenario->steps[at].id = __builtin_ctzl(~taken);
  return &scenario->steps[at];
}

/* The number of steps before those that release objects. */
static int body_size(const struct scenario *scenario) {
  int count = scenario->count;
  while (count > 0 && scenario->steps[count - 1].releases) count--;
  return count;
}

/* The bytes of arguments never change. New ones come from a ring, until keep_bytes() moves them. */
static byte ring[8 << 20];

static const byte *temporary(const void *bytes, int size) {
  static int used;
  if (used + size > sizeof ring) used = 0;
  used += size;
  return memmove(ring + used - size, bytes, size);
}

static void keep_bytes(struct scenario *scenario) {
  for (struct step *step = scenario->steps; step < scenario->steps + scenario->count; step++) {
    FOR_PARAMETERS(step) {
      struct argument *each = &step->arguments[k];
      if ((size_t)(each->bytes - ring) < sizeof ring) each->bytes = memcpy(share(each->size), each->bytes, each->size);
    }
  }
}

static struct entry *pack(struct scenario *scenario) {
  struct entry *entry = share(sizeof *entry);
  size_t size = 0;
  keep_bytes(scenario);
  for (int i = 0; i < scenario->count; i++) size += packed_size(&scenario->steps[i]);
  byte *at = entry->steps = share(size);
  for (; entry->count < scenario->count; at += packed_size((void *)at)) copy_step((void *)at, &scenario->steps[entry->count++]);
  return entry;
}

static void unpack(struct scenario *scenario, const struct entry *entry) {
  byte *at = entry->steps;
  for (scenario->count = 0; scenario->count < entry->count; at += packed_size((void *)at)) {
    copy_step(&scenario->steps[scenario->count++], (void *)at);
  }
}

static long extended(long value, int bits, int is_signed) {
  return is_signed ? value << (64 - bits) >> (64 - bits) : (long)((uint64_t)value << (64 - bits) >> (64 - bits));
}

static uint64_t random_state;

static uint64_t mix(uint64_t z) {
  z = (z ^ z >> 30) * 0xbf58476d1ce4e5b9;
  z = (z ^ z >> 27) * 0x94d049bb133111eb;
  return z ^ z >> 31;
}

static uint64_t random_bits(void) { return mix(random_state += 0x9e3779b97f4a7c15); }
static int below(unsigned limit) { return (random_bits() >> 32) * limit >> 32; }
static int one_in(unsigned count) { return below(count) == 0; }
#define ANY_OF(array) (array)[below(COUNT(array))]

static long read_number(void) {
  long number;
  if (fread(&number, sizeof number, 1, stdin) != 1) _exit(4);
  return __builtin_bswap64(number);
}

static void read_numbers(int *first, int *last) {
  for (; first <= last; first++) *first = read_number();
}

static text read_text(void) {
  int size = read_number();
  byte *bytes = share(size);
  return (text){bytes, fread(bytes, 1, size, stdin)};
}

#define READ_ARRAY(array, count) \
  count = read_number(), array = share((count + 1) * sizeof *array); \
  for (__typeof__(array) each = array; each < array + count; each++)

static void read_parameter(struct parameter *parameter) {
  read_numbers(&parameter->role, &parameter->domain);
  READ_ARRAY(parameter->choices, parameter->choice_count) *each = read_number();
}

static void read_step(struct step *step) {
  step->operation = read_number(), step->times = read_number();
  FOR_PARAMETERS(step) {
    struct argument *each = &step->arguments[k];
    each->mode = read_number(), each->counted = read_number();
    each->from = read_number(), each->part = read_number(), each->value = read_number();
    text contents = read_text();
    each->bytes = contents.bytes, each->size = MIN(contents.size, MAX_DATA);
    parameter_of(step, k)->is_path |= each->mode == IN_FILE;
  }
}

static void read_input(void) {
  map(ARENA, ARENA_BYTES, MAP_SHARED);
  share(sizeof *shared);
  for (int i = 0; i < sizeof settings / sizeof(long); i++) ((long *)&settings)[i] = read_number();
  text slots = read_text();
  wanted = slots.bytes, slot_count = slots.size, goal_count = slot_count + 2 * NOTES;
  text alive = read_text();
  mutant_count = alive.size, mutants = share(mutant_count * sizeof *mutants);
  for (int i = 0; i < mutant_count; i++) mutants[i].is_killed = !alive.bytes[i];
  READ_ARRAY(types, type_count) {
    read_numbers(&each->size, &each->field_count);
    for (int i = 0; i < each->field_count; i++) read_numbers(&each->fields[i].role, &each->fields[i].is_signed);
    struct type *type = each;
    READ_ARRAY(type->bases, type->base_count) *each = read_number();
  }
  READ_ARRAY(operations, operation_count) {
    read_numbers(&each->purpose, &each->count);
    each->topics = read_number();
    for (int k = 0; k < each->count; k++) read_parameter(&each->parameters[k]);
    read_parameter(&each->parameters[RESULT]);
  }
  READ_ARRAY(words, word_count) *each = read_text();
  READ_ARRAY(samples, sample_count) *each = read_text();
  READ_ARRAY(examples, example_count) read_step(each);
  READ_ARRAY(seed_starts, seed_count) *each = read_number();
  seed_starts[seed_count] = example_count;
  for (int i = 0; i < example_count; i++) {
    struct operation *used = operation_of(&examples[i]);
    if (!used->uses) used->uses = share(example_count * sizeof(int));
    used->uses[used->use_count++] = i;
  }
}
