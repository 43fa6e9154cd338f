#include "json.h"

enum { MAX_NESTING = 64, FIRST_CAPACITY = 1 << 16 };

static const char *const kind_names[] = {"null",     "true or false", "a number",
                                         "a string", "an array",      "an object"};
static const char hexadecimal[] = "0123456789abcdef";

/* These characters follow a backslash, and stand for those at the same index. */
static const char escapes[] = "\"\\/bfnrt";
static const char escaped[] = "\"\\/\b\f\n\r\t";

struct parser {
  const char *start;
  char *at;
};

static void *resized(void *old, size_t size) {
  void *fresh = realloc(old, size);
  if (!fresh) {
    stop(EXIT_NO_RESOURCES, "there is no memory for %zu bytes of JSON", size);
  }
  return fresh;
}

/* Makes room for more bytes. */
static char *reserve(struct json_writer *writer, size_t size) {
  if (writer->size + size > writer->capacity) {
    writer->capacity = MAX(2 * (writer->size + size), FIRST_CAPACITY);
    writer->buffer = resized(writer->buffer, writer->capacity);
  }
  return writer->buffer + writer->size;
}

/* A pipe holds this many bytes. */
enum { READ_BYTES = 1 << 16 };

char *json_read_line(int descriptor) {
  struct json_writer all = {0};
  do {
    ssize_t size = read(descriptor, reserve(&all, READ_BYTES), READ_BYTES);
    if (size <= 0) {
      free(all.buffer);
      return NULL;
    }
    all.size += size;
  } while (all.buffer[all.size - 1] != '\n');
  all.buffer[all.size] = 0;
  return all.buffer;
}

static _Noreturn void reject(const struct parser *parser, const char *expected) {
  stop(EXIT_BAD_INPUT, "expected %s at byte %td of the JSON input", expected,
       parser->at - parser->start);
}

static void skip_spaces(struct parser *parser) {
  parser->at += strspn(parser->at, " \t\r\n");
}

/* Skips a token if it comes next. */
static int take(struct parser *parser, const char *token) {
  skip_spaces(parser);
  int is_next = strncmp(parser->at, token, strlen(token)) == 0;
  parser->at += is_next ? strlen(token) : 0;
  return is_next;
}

static void expect(struct parser *parser, const char *token) {
  if (!take(parser, token)) {
    reject(parser, token);
  }
}

/* Decodes a string in its place, after its first quotation mark. The protocol needs no \u. */
static const char *parse_string(struct parser *parser) {
  char *start = parser->at;
  char *to = start;
  for (; *parser->at != '"'; parser->at++) {
    char each = *parser->at;
    if (each == 0) {
      reject(parser, "the end of a string");
    }
    if (each == '\\') {
      parser->at++;
      const char *escape = memchr(escapes, *parser->at, sizeof escapes - 1);
      if (!escape) {
        reject(parser, "an escape of one character");
      }
      each = escaped[escape - escapes];
    }
    *to++ = each;
  }
  parser->at++;
  *to = 0;
  return start;
}

static long parse_number(struct parser *parser) {
  char *end;
  errno = 0;
  long number = strtol(parser->at, &end, 10);
  if (end == parser->at || errno) {
    reject(parser, errno ? "a number of 64 bits" : "a value");
  }
  parser->at = end;
  return number;
}

static struct json *parse_value(struct parser *parser, const char *name, int depth);

static void parse_children(struct parser *parser, struct json *parent, const char *end, int depth) {
  if (depth == MAX_NESTING) {
    reject(parser, "less nesting");
  }
  if (take(parser, end)) {
    return;
  }
  struct json **last = &parent->first;
  do {
    const char *name = parent->name;
    if (parent->kind == JSON_OBJECT) {
      expect(parser, "\"");
      name = parse_string(parser);
      expect(parser, ":");
    }
    *last = parse_value(parser, name, depth + 1);
    last = &(*last)->next;
    parent->count++;
  } while (take(parser, ","));
  expect(parser, end);
}

static struct json *parse_value(struct parser *parser, const char *name, int depth) {
  struct json *value = resized(NULL, sizeof *value);
  *value = (struct json){.name = name};
  if (take(parser, "\"")) {
    value->kind = JSON_STRING;
    value->string = parse_string(parser);
    value->count = strlen(value->string);
  } else if (take(parser, "{")) {
    value->kind = JSON_OBJECT;
    parse_children(parser, value, "}", depth);
  } else if (take(parser, "[")) {
    value->kind = JSON_ARRAY;
    parse_children(parser, value, "]", depth);
  } else if (take(parser, "true")) {
    value->kind = JSON_FLAG;
    value->number = 1;
  } else if (take(parser, "false")) {
    value->kind = JSON_FLAG;
  } else if (!take(parser, "null")) {
    value->kind = JSON_NUMBER;
    value->number = parse_number(parser);
  }
  return value;
}

struct json *json_parse(char *source) {
  struct parser parser = {source, source};
  struct json *root = parse_value(&parser, "input", 0);
  skip_spaces(&parser);
  if (*parser.at) {
    reject(&parser, "the end");
  }
  return root;
}

void json_free(struct json *value) {
  while (value) {
    struct json *next = value->next;
    json_free(value->first);
    free(value);
    value = next;
  }
}

static const struct json *of_kind(const struct json *value, enum json_kind kind) {
  if (value->kind != kind) {
    stop(EXIT_BAD_INPUT, "the field '%s' must be %s", value->name, kind_names[kind]);
  }
  return value;
}

const struct json *json_member(const struct json *object, const char *name) {
  JSON_EACH(each, of_kind(object, JSON_OBJECT)) {
    if (strcmp(each->name, name) == 0) {
      return each;
    }
  }
  stop(EXIT_BAD_INPUT, "the field '%s' is missing in '%s'", name, object->name);
}

const struct json *json_array(const struct json *object, const char *name) {
  return of_kind(json_member(object, name), JSON_ARRAY);
}

long json_number(const struct json *object, const char *name) {
  return of_kind(json_member(object, name), JSON_NUMBER)->number;
}

int json_flag(const struct json *object, const char *name) {
  return of_kind(json_member(object, name), JSON_FLAG)->number;
}

long json_as_number(const struct json *value) {
  return of_kind(value, JSON_NUMBER)->number;
}

int json_choice(const struct json *object, const char *name, const char *const *names, int count) {
  const char *chosen = of_kind(json_member(object, name), JSON_STRING)->string;
  for (int i = 0; i < count; i++) {
    if (strcmp(names[i], chosen) == 0) {
      return i;
    }
  }
  stop(EXIT_BAD_INPUT, "the field '%s' has the unknown value '%s'", name, chosen);
}

static int digit_at(const struct json *value, int index) {
  const char *digit = memchr(hexadecimal, value->string[index], sizeof hexadecimal - 1);
  if (!digit) {
    stop(EXIT_BAD_INPUT, "the field '%s' must have pairs of hexadecimal digits", value->name);
  }
  return digit - hexadecimal;
}

int json_decode_bytes(const struct json *value, byte *to) {
  for (int i = 0; i < of_kind(value, JSON_STRING)->count; i += 2) {
    to[i / 2] = digit_at(value, i) << 4 | digit_at(value, i + 1);
  }
  return value->count / 2;
}

static void append(struct json_writer *writer, const char *part) {
  size_t size = strlen(part);
  memcpy(reserve(writer, size + 1), part, size + 1);
  writer->size += size;
}

static void start_value(struct json_writer *writer, const char *name) {
  if (writer->size > 0 && !strchr("{[", writer->buffer[writer->size - 1])) {
    append(writer, ",");
  }
  if (name) {
    append(writer, "\"");
    append(writer, name);
    append(writer, "\":");
  }
}

void json_begin_object(struct json_writer *writer, const char *name) {
  start_value(writer, name);
  append(writer, "{");
}

void json_end_object(struct json_writer *writer) {
  append(writer, "}");
}

void json_begin_array(struct json_writer *writer, const char *name) {
  start_value(writer, name);
  append(writer, "[");
}

void json_end_array(struct json_writer *writer) {
  append(writer, "]");
}

void json_put_number(struct json_writer *writer, const char *name, long number) {
  char digits[sizeof "-9223372036854775808"];
  snprintf(digits, sizeof digits, "%ld", number);
  start_value(writer, name);
  append(writer, digits);
}

void json_put_flag(struct json_writer *writer, const char *name, int flag) {
  start_value(writer, name);
  append(writer, flag ? "true" : "false");
}

void json_put_string(struct json_writer *writer, const char *name, const char *string) {
  start_value(writer, name);
  append(writer, "\"");
  for (const byte *each = (const byte *)string; *each; each++) {
    char part[sizeof "\\u0000"] = {*each};
    if (*each == '"' || *each == '\\') {
      snprintf(part, sizeof part, "\\%c", *each);
    } else if (*each < ' ') {
      snprintf(part, sizeof part, "\\u%04x", *each);
    }
    append(writer, part);
  }
  append(writer, "\"");
}

void json_put_bytes(struct json_writer *writer, const char *name, const byte *bytes, int size) {
  start_value(writer, name);
  append(writer, "\"");
  for (int i = 0; i < size; i++) {
    char pair[] = {hexadecimal[bytes[i] >> 4], hexadecimal[bytes[i] & 15], 0};
    append(writer, pair);
  }
  append(writer, "\"");
}

void json_print_line(struct json_writer *writer, int descriptor) {
  append(writer, "\n");
  if (write(descriptor, writer->buffer, writer->size) != (ssize_t)writer->size) {
    stop(EXIT_NO_RESOURCES, "a line of %zu bytes cannot be written", writer->size);
  }
  writer->size = 0;
}
