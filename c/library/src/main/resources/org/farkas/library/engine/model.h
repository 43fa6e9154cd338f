/* The interface of the library, and what the search has learnt about it. */
#ifndef FARKAS_MODEL_H
#define FARKAS_MODEL_H

#include "base.h"

enum {
  MAX_PARAMETERS = 40, /* ApiOperation.java has the same limit, and the next one. */
  MAX_LISTED = 8, /* A step lists at most so many elements or words. */
  RESULT = MAX_PARAMETERS, /* The result is stored as the parameter with this index. */
  KEPT_CALLS = 8, /* An operation remembers this many of its successful calls. */
  BOUND_VOTES = 3, /* A number counts as the length of a buffer after this many confirmations. */
};

/* The enumerations of org.farkas.library.api explain these. The engine relies on their order. */
// clang-format off
#define ROLES(X) \
  X(NOTHING) \
  X(NUMBER) \
  X(REAL) \
  X(LENGTH) \
  X(DATA) \
  X(END) \
  X(ANY) \
  X(CELL) \
  X(OBJECT) \
  X(VARIABLE) \
  X(CALLBACK) \
  X(STREAM)
// clang-format on
#define DOMAINS(X) X(OPEN) X(CLOSED) X(FLAGS)
// clang-format off
#define PURPOSES(X) \
  X(CALL) \
  X(LITERAL) \
  X(ZEROED) \
  X(ASSIGN) \
  X(ARRAY) \
  X(PROGRAM) \
  X(FIXTURE) \
  X(FREE) \
  X(FEED) \
  X(VIEW) \
  X(FAIL_ALLOCATION) \
  X(FAIL_CALLBACK)
// clang-format on

/* A mode says how an argument is given. EngineProtocol.Mode explains them. */
#define MODES(X) X(VALUE) X(NULL_VALUE) X(MADE) X(ITEM) X(IN_FILE) X(UNSET)

enum role { ROLES(AS_CONSTANT) };
enum domain { DOMAINS(AS_CONSTANT) };
enum purpose { PURPOSES(AS_CONSTANT) };
enum mode { MODES(AS_CONSTANT) };

/* Every library has these types first. */
enum { TEXT_TYPE, BYTES_TYPE, VOID_TYPE };

struct type {
  int size;
  int is_data;
  int is_text;
  int is_real;
  int is_state;
  int is_class;
  int is_shown;
  int is_polymorphic;
  int is_list; /* It is a pointer, so its objects are arrays of pointers. */
  struct operation *array; /* This makes arrays of it. It may be NULL. */
  int view;
  int base_count;
  int *bases;
  /* The search learns the rest from runs. */
  int written; /* No call has set more bytes in a new object. */
  int release_trials;
  int was_made;
};

/* A parameter that is by_value is never NULL. In C++, that includes references. */
struct parameter {
  int role;
  int type;
  int partner;
  int bits;
  int is_signed;
  int constant;
  int by_value;
  int is_reference;
  int moves;
  int is_error; /* The function sets this variable if it fails. */
  int elements;
  int domain;
  int choice_count;
  long *choices;
  int list_type; /* A variable can also take an array of this type, unless it is -1. */
  /* StructMember.java explains these. */
  int offset_bits;
  int member_bits;
  int union_number;
  int alternative;
  /* The search learns the rest from runs. */
  unsigned tries[UNSET];
  unsigned faults[UNSET];
  int initialises;
  int destroys;
  int is_written;
  int was_cell;
  int is_path; /* It is the path or the descriptor of a file. */
  int is_array; /* The library has read beyond one object. */
  int bound; /* A number must not exceed the size of the buffer with this index. */
  int bound_votes;
};

/* The indexes are 0 for the result zero, and 1 for all others. See statuses.h. */
struct statuses {
  long least_work[2];
  int fills[2];
  int counts; /* Its result is a count, and no status. */
};

struct operation {
  int purpose;
  int wanted;
  int favoured; /* Scenarios that call it get more work. */
  int sets_up;
  int is_variadic;
  int further_count; /* So many of its arguments are variable ones. */
  int count;
  int view; /* Unless it is NO_VIEW, it shows the result in place of the view of its type. */
  /* These count the examined and the printed mismatches of values and of faults. */
  unsigned comparisons[2];
  unsigned differences[2];
  struct parameter parameters[MAX_PARAMETERS + 1];
  /* These are its calls among the steps of the seeds. */
  int use_count;
  int *uses;
  /* The search learns the rest from runs. */
  unsigned builds;
  unsigned admitted;
  unsigned changes;
  unsigned writes_texts; /* The library has changed a string in such an array. */
  /* Most of its lost calls have the loss with this number. */
  int loss;
  int loss_votes;
  const struct step *successes[KEPT_CALLS];
  struct statuses statuses;
};

struct library {
  int type_count;
  int operation_count;
  int slot_count;
  int goal_count; /* The goals are the slots, then the notes, and then the details. */
  struct type *types;
  struct operation *operations;
  const byte *wanted; /* It tells for each slot whether it needs a test. */
};

/* EngineProtocol.Settings explains these. */
struct settings {
  long seed;
  long workers;
  long counted;
  long search_millis;
  long patience_millis;
  long polish_millis;
  long strengthen_millis;
  long deadline_millis;
  long millis_per_test;
  long compares;
  long least_millis;
  long rival_millis;
  long has_folder;
};

extern struct library library;
extern struct settings settings;

/* Tells whether a type is another one, or derives from it. */
static inline int is_a(int type, int base) {
  for (int i = 0; i < library.types[type].base_count; i++) {
    if (library.types[type].bases[i] == base) {
      return 1;
    }
  }
  return type == base;
}

static inline int lists_elements(const struct operation *operation) {
  return operation->purpose == ARRAY || operation->purpose == PROGRAM;
}

static inline int sets_members(const struct operation *operation) {
  return operation->purpose >= LITERAL && operation->purpose <= ASSIGN;
}

/* Tells whether the engine does what the step says, without a thunk. */
static inline int is_composite(const struct operation *operation) {
  return sets_members(operation) || operation->purpose == ARRAY;
}

/* Tells whether at most one of twenty calls has changed any memory. */
static inline int is_pure(const struct operation *operation) {
  return operation->changes * 20 <= operation->admitted;
}

/* Tells whether a scenario has released an object with this operation. */
int is_destructor(const struct operation *operation);

#endif
