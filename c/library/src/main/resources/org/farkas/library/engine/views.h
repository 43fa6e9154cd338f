/*
 * Runs the views that Java has defined. A suite has the same views as C or C++ functions. Here
 * their text only has to differ whenever the suite's text does, and to have about its length.
 */
#ifndef FARKAS_VIEWS_H
#define FARKAS_VIEWS_H

#include "base.h"
#include "json.h"
#include "thunks.h"

enum { NO_VIEW = -1, MAX_TEXT = 400 };

/* The enumerations of org.farkas.library.views explain these. */
// clang-format off
#define FORMS(X) \
  X(NUMBER) X(REAL) X(TEXT) X(CHARS) X(BYTES) X(RANGE) X(ITEM) X(OBJECT) X(INLINE) X(PRESENCE)
#define VIEW_PARTS(X) \
  X(MEMBER) X(ELEMENT) X(SLOT) X(GETTER) X(COUNTED) X(FIXED) X(SPARSE) X(UNTIL_NULL) X(IF) X(EQUALS)
// clang-format on
#define INPUTS(X) X(SUBJECT) X(INDEX) X(INDEXED_ITEM) X(KEY) X(CONSTANT) X(OUTPUT) X(FRESH)

#define AS_FORM(name) FORM_##name,
#define AS_PART(name) PART_##name,
#define AS_INPUT(name) INPUT_##name,

enum form_kind { FORMS(AS_FORM) };
enum part_kind { VIEW_PARTS(AS_PART) };
enum input_kind { INPUTS(AS_INPUT) };

/* A form says how a value is shown. */
struct form {
  int kind;
  int size;
  int is_signed;
  int view;
  int by_value;
  int release; /* This operation frees the value, unless it is -1. */
  /* This member of the same structure holds the length or the end of the data. */
  int other_offset;
  int other_size;
};

/* This is the text of the value that is being shown. Only its start is kept. */
struct shown {
  int size;
  int values; /* It counts the values that are not zero, NULL or empty. */
  uint64_t sum;
};

struct showing {
  struct shown shown;
  byte bytes[MAX_TEXT];
  int revisits; /* A view has met one object twice. */
};

extern struct showing showing;

/* Replaces all views, and tells the types and the operations theirs. */
void read_views(const struct json *request);

/* Tells whether a view would show more than that its object exists. */
int shows_contents(int view);

void start_showing(void);

void show_bytes(const void *bytes, long size);

/* Shows the value at an address. A number of a result has the size of a word. */
void show_value(const struct form *form, const void *at);

/* Shows an object. Of one that the test owns, members that still have their paint count as zero. */
void show_object(int view, void *object, int of_test);

/* Returns the length of a text, or -1 if no NUL ends it in valid memory. */
int terminated_length(const byte *start);

#endif
