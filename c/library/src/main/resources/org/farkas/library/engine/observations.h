/* What a caller sees of results and objects. Observations become the checks of a test. */
#ifndef FARKAS_OBSERVATIONS_H
#define FARKAS_OBSERVATIONS_H

#include "base.h"
#include "objects.h"

/* Each kind has its name in LibraryTest.Kind. The engine relies on their order. */
// clang-format off
#define CHECKS(X) \
  X(IS_NUMBER, "NUMBER") \
  X(IS_REAL, "REAL") \
  X(IS_NULL, "NULL") \
  X(NOT_NULL, "NOT_NULL") \
  X(IS_SAME, "SAME") \
  X(IS_ITEM, "ITEM") \
  X(IS_TEXT, "TEXT") \
  X(HAS_BYTES, "BYTES") \
  X(HAS_CHECKSUM, "CHECKSUM") \
  X(CALLS, "CALLS") \
  X(DEVICE, "DEVICE") \
  X(THROWS, "THROWS") \
  X(PRINTS, "PRINTS") \
  X(HAS_FILE, "FILE") \
  X(HAS_LONG_FILE, "LONG_FILE")
// clang-format on
#define AS_CHECK(constant, name) constant,

enum check { CHECKS(AS_CHECK) };

enum {
  MAX_TEXT = 400, /* A longer text is checked by its checksum. */
  MAX_BYTES = 48, /* The same holds for more bytes. */
  MAX_ELEMENTS = 4, /* A test checks this many elements of an array. */
  MAX_OBSERVATIONS = 400,
};

/* The field of an observation is the index of a field, or else one of these. */
enum {
  FIRST_ELEMENT = 100, /* The elements of the object start here. */
  FIRST_NUMBER = 128, /* From here, each field that points to an array has MAX_ELEMENTS numbers. */
  WHOLE = 255,
};

/* An observation that concerns no object has one of these parts. */
enum { CALLS_PART = RESULT + 1, DEVICE_PART, PRINTS_PART, FILE_PART };

/* Each variation has its own layout of memory. */
enum variation {
  QUICK, /* It observes nothing. */
  FIRST,
  SECOND,
  ZEROS, /* It has the zeroed objects of a printed test. */
  VARIATIONS,
};

struct observation {
  byte step; /* It was made after the step with this index. */
  byte id;
  byte part;
  byte field;
  byte kind;
  int size;
  long value;
  byte bytes[MAX_TEXT];
};

struct observations {
  int count;
  struct observation all[MAX_OBSERVATIONS];
};

struct observer {
  struct observations *current; /* It is NULL in a quick run. */
  struct observations by_variation[VARIATIONS];
};

extern struct observer observer;

/* Returns the length of a text, or -1 if no NUL ends it in valid memory. */
int terminated_length(const byte *start);

/* Adds an observation to the current run. */
void observe(int id, int part, int field, enum check kind, long value, const byte *bytes, int size);

/* Observes the most that a test can say about a pointer. */
void observe_pointer(int id, int part, int field, const byte *pointer, int type);

/* Observes what has changed in an object; with `quietly`, it only takes note. */
void observe_object(struct object *object, int quietly);

#endif
