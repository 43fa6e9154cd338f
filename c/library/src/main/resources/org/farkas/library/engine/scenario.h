/* A scenario is a sequence of calls with their arguments. */
#ifndef FARKAS_SCENARIO_H
#define FARKAS_SCENARIO_H

#include "base.h"
#include "model.h"

enum {
  MAX_STEPS = 48,
  MAX_IDS = 64, /* The ids of the steps are bits of one word. */
  MAX_DATA = 1200, /* An argument has at most this many given bytes. */
  MAX_CAPACITY = 140000, /* Zeros may fill a buffer up to this size, which exceeds 2^17. */
  MAX_TIMES = 300, /* This many repetitions of a call overflow a counter of one byte. */
};

struct argument {
  byte mode;
  byte counted; /* The value grows by one in each repetition. */
  /* The step with this id has made the object, as this parameter or RESULT. */
  byte from;
  byte part;
  unsigned short size;
  short sample; /* If this is not 0, the bytes are edits of the file with this number. */
  long value; /* For data, it is the least number of elements. For a stream, it means writing. */
  const byte *bytes;
};

struct step {
  int operation;
  unsigned short times;
  byte id; /* It stays the same when the step moves. */
  byte releases; /* If the step releases an object, this is 1 + the index of that parameter. */
  byte quiet; /* It belongs to a fixture, whose results a row does not show. */
  /* Each of its parts has a bit here. A muted one is never shown, and a watched one at the end. */
  uint64_t muted;
  uint64_t watched;
  struct argument arguments[MAX_PARAMETERS];
};

struct scenario {
  int count;
  struct step steps[MAX_STEPS];
};

/* An entry is a scenario of the corpus. Its steps are packed. */
struct entry {
  int cost;
  int count;
  int goal_count;
  int faults;
  int is_favoured; /* It reaches changed code, or calls a favoured operation. */
  int is_printed;
  /* It is the cheapest for this many features and goals. */
  int owned;
  int owned_goals;
  long spent;
  byte *steps;
  int *goals;
};

/* Loops over the parameters of a step, with the index k. */
#define FOR_PARAMETERS(step) for (int k = 0; k < operation_of(step)->count; k++)

void remove_step(struct scenario *scenario, int at);

/* Gives the step an id of its own. Returns 0 if the scenario is full. */
struct step *insert_step(struct scenario *scenario, int at, const struct step *step);

/*
 * Copies bytes for an argument, whose bytes never change. They last until keep_bytes() moves them,
 * or the ring is reused.
 */
const byte *temporary(const void *bytes, int size);

/* Moves the temporary bytes of a scenario into shared memory. */
void keep_bytes(struct scenario *scenario);

/* Stores a scenario in shared memory. */
struct entry *pack(struct scenario *scenario);

void unpack(struct scenario *scenario, const struct entry *entry);

static inline struct operation *operation_of(const struct step *step) {
  return &library.operations[step->operation];
}

static inline struct parameter *parameter_of(const struct step *step, int k) {
  return &operation_of(step)->parameters[k];
}

static inline int injects_failure(const struct step *step) {
  return operation_of(step)->purpose >= FAIL_ALLOCATION;
}

/* Returns the size of a step without the arguments that its operation lacks. */
static inline size_t packed_size(const struct step *step) {
  return (byte *)&step->arguments[operation_of(step)->count] - (byte *)step;
}

static inline void copy_step(struct step *to, const struct step *from) {
  memmove(to, from, packed_size(from));
}

/* Returns the step that follows another in an entry. */
static inline const struct step *next_packed(const struct step *step) {
  return (const void *)step + packed_size(step);
}

/* Returns the number of steps before those that release objects. */
static inline int body_size(const struct scenario *scenario) {
  int count = scenario->count;
  while (count > 0 && scenario->steps[count - 1].releases) {
    count--;
  }
  return count;
}

/* Tells whether an argument has data of its own. */
static inline int has_bytes(const struct step *step, int k) {
  int role = parameter_of(step, k)->role;
  return step->arguments[k].mode == IN_FILE
         || (step->arguments[k].mode == VALUE && (role == DATA || role == ANY || role == STREAM));
}

/* Tells whether a call gets NULL for its object. */
static inline int lacks_object(const struct step *step) {
  return operation_of(step)->count > 0 && parameter_of(step, 0)->role == OBJECT
         && step->arguments[0].mode == NULL_VALUE;
}

/* Returns an argument that takes the object which a step has made. */
static inline struct argument made_by(int id, int part) {
  return (struct argument){.mode = MADE, .from = id, .part = part};
}

static inline void copy(struct scenario *to, const struct scenario *from) {
  to->count = from->count;
  for (int i = 0; i < from->count; i++) {
    copy_step(&to->steps[i], &from->steps[i]);
  }
}

#endif
