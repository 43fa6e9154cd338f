/* What a row shows of its results and objects. Each observation is one piece of the row's text. */
#ifndef FARKAS_OBSERVATIONS_H
#define FARKAS_OBSERVATIONS_H

#include "base.h"
#include "objects.h"
#include "scenario.h"
#include "thunks.h"
#include "views.h"

/* Show.Kind in Java explains these. */
// clang-format off
#define SHOWS(X) \
  X(VALUE) X(CONTENTS) X(SIZED) X(PRESENCE) X(ABSENT) X(THROWS) X(CALLS) X(DEVICE) X(PRINTS) X(FILE) X(REFUSED)
// clang-format on
#define AS_SHOW(name) SHOWS_##name,

enum show { SHOWS(AS_SHOW) };

enum { MAX_OBSERVATIONS = 200, MAX_DETAIL = 64 };

/* An observation that concerns no object has one of these parts. */
enum { CALLS_PART = RESULT + 1, DEVICE_PART, PRINTS_PART, FILE_PART };

/* Each variation has its own layout of memory. */
enum variation {
  QUICK, /* It observes nothing. */
  FIRST,
  SECOND,
  ZEROS, /* It has the zeroed objects of a printed test. */
  GCC_FILL, /* These two have the real numbers with which a suite fills its variables. */
  CLANG_FILL,
  VARIATIONS,
};

struct observation {
  byte step; /* It follows the step with this index. The end of the calls has the next index. */
  byte id;
  byte part;
  byte is_data; /* Its bytes are a text or a buffer of the library. */
  int kind;
  int number; /* It is the parameter with the length of SIZED, or where PRINTS is cut. */
  struct shown shown;
  char detail[MAX_DETAIL]; /* It names a file or a stream. */
  byte bytes[MAX_TEXT];
};

struct observations {
  int count;
  struct observation all[MAX_OBSERVATIONS];
};

struct observer {
  struct observations *current; /* It is NULL in a quick run. */
  struct observations by_variation[VARIATIONS];
  const struct object *viewed; /* A view is running on this object. */
  int inspected_view; /* Unless it is NO_VIEW, it shows the watched objects. */
};

extern struct observer observer;

/* Makes the text so far an observation of the current run. Returns NULL if its part is muted. */
struct observation *observe(int id, int part, enum show kind, const char *detail);

/* Takes note of the contents of an object, so that only later changes are shown. */
void note_contents(struct object *object);

/* Adds the result of one repetition of a call to the text. */
void show_repetition(const struct step *step, word result);

/* Observes the result and the outputs of the current step. */
void observe_step(const struct step *step, word result, struct object *refused);

/* Observes the objects that the calls have changed, and the watched ones. */
void observe_end(void);

#endif
