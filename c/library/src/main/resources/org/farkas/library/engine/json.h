/*
 * Reads and writes the JSON of the protocol. Its numbers are integers, and its bytes are
 * hexadecimal strings. A reader stops the process with a message if the text is not what it
 * expects.
 */
#ifndef FARKAS_JSON_H
#define FARKAS_JSON_H

#include "base.h"

enum json_kind { JSON_NULL, JSON_FLAG, JSON_NUMBER, JSON_STRING, JSON_ARRAY, JSON_OBJECT };

struct json {
  enum json_kind kind;
  int count; /* It counts the children, or the characters of a string. */
  const char *name; /* An element of an array has the name of the array. */
  const char *string;
  long number;
  /* These are its first child, and the next child of its parent. */
  struct json *first;
  struct json *next;
};

/* The buffer grows as needed. A writer starts as zeros. */
struct json_writer {
  char *buffer;
  size_t size;
  size_t capacity;
};

#define JSON_EACH(each, array) \
  for (const struct json *each = (array)->first; each; each = each->next)

/*
 * Reads a line, after which the writer must wait for an answer. Returns NULL at the end of the
 * input. The caller frees the text.
 */
char *json_read_line(int descriptor);

/* Parses a text in linear time. It changes the text, and the result points into it. */
struct json *json_parse(char *source);

void json_free(struct json *value);

/* Returns a field of an object. The next three functions also check its kind. */
const struct json *json_member(const struct json *object, const char *name);

const struct json *json_array(const struct json *object, const char *name);

long json_number(const struct json *object, const char *name);

int json_flag(const struct json *object, const char *name);

long json_as_number(const struct json *value);

/* Returns the index of the name that a field holds. */
int json_choice(const struct json *object, const char *name, const char *const *names, int count);

/* Stores one byte for each two characters of a string. Returns the number of bytes. */
int json_decode_bytes(const struct json *value, byte *to);

/* Starts an object. Here and below, the name is NULL for a value that is no field. */
void json_begin_object(struct json_writer *writer, const char *name);

void json_end_object(struct json_writer *writer);

void json_begin_array(struct json_writer *writer, const char *name);

void json_end_array(struct json_writer *writer);

void json_put_number(struct json_writer *writer, const char *name, long number);

void json_put_flag(struct json_writer *writer, const char *name, int flag);

void json_put_string(struct json_writer *writer, const char *name, const char *string);

void json_put_bytes(struct json_writer *writer, const char *name, const byte *bytes, int size);

/* Prints the text as a line, and empties the writer. One write keeps the lines of workers apart. */
void json_print_line(struct json_writer *writer, int descriptor);

#endif
