#include "lists.h"

#include <string.h>

#include "calls.h"
#include "input.h"
#include "random.h"
#include "samples.h"
#include "values.h"

enum { WORD_TRIES = 8, USUAL_ROOM = 16 };

static void append(struct argument *argument, text more) {
  splice(argument, argument->size, 0, more.bytes, more.size);
}

static void append_string(struct argument *argument, const char *string) {
  append(argument, (text){(const byte *)string, strlen(string)});
}

/* Returns a word of the project that could be the name of an option. */
static text new_name(void) {
  text name = new_text();
  for (int tries = 0; tries < WORD_TRIES && seeds.word_count; tries++) {
    name = seeds.words[below(seeds.word_count)];
    if (!memchr(name.bytes, ' ', name.size) && !memchr(name.bytes, '\n', name.size)) {
      break;
    }
  }
  return name;
}

static void append_value(struct argument *argument) {
  static const char *const values[] = {"0", "1", "3", "10", "-1", "0.5", "-", ".", "a", "a,b"};
  if (one_in(3)) {
    append(argument, new_name());
  } else {
    append_string(argument, ANY_OF(values));
  }
}

static void new_word(struct argument *argument) {
  switch (below(8)) {
    case 0:
    case 1:
      append_string(argument, "-");
      do {
        append(argument, (text){&(byte){(one_in(4) ? 'A' : 'a') + below(26)}, 1});
      } while (one_in(8));
      if (one_in(8)) {
        append_value(argument);
      }
      break;
    case 2:
    case 3:
      append(argument, new_name());
      if (argument->size > 0 && argument->bytes[0] != '-') {
        splice(argument, 0, 0, "--", 2);
      }
      if (one_in(3)) {
        append_string(argument, "=");
        append_value(argument);
      }
      break;
    case 4:
      append(argument, new_name());
      break;
    case 5:
      append(argument, new_text());
      break;
    default:
      append_value(argument);
  }
}

static int fill_element(struct scenario *scenario, int at, struct step *step, int k, int depth) {
  struct parameter *parameter = parameter_of(step, k);
  struct argument *argument = &step->arguments[k];
  int is_program = operation_of(step)->purpose == PROGRAM;
  *argument = (struct argument){.mode = VALUE};
  if (parameter->role == OBJECT || (parameter->role == ANY && !one_in(4))) {
    at = add_producer(scenario, at, step, k, depth);
    if (argument->mode != MADE && !choose_object(scenario, at, step, k)) {
      argument->mode = NULL_VALUE;
    }
  } else if (parameter->type != TEXT_TYPE) {
    at = new_value(scenario, at, step, k, depth);
  } else if (k == MAX_LISTED || one_in(parameter->is_path ? 3 : is_program ? 8 : 1000)) {
    new_file(step, k);
  } else {
    new_word(argument);
  }
  return at;
}

int new_element(struct scenario *scenario, int at, struct step *step, int k, int depth) {
  int is_program = operation_of(step)->purpose == PROGRAM;
  if (k == MAX_LISTED && !is_program) {
    step->arguments[k] = (struct argument){.value = one_in(4) ? USUAL_ROOM : !one_in(3)};
    return at;
  }
  int is_listed = k == MAX_LISTED ? one_in(2)
                  : k < 2         ? !one_in(4)
                  : k == 2        ? one_in(2)
                                  : one_in(10);
  if (!is_listed) {
    step->arguments[k] = (struct argument){.mode = NULL_VALUE};
    return at;
  }
  return fill_element(scenario, at, step, k, depth);
}

int add_array(struct scenario *scenario, int at, struct step *user, int k, int depth) {
  const struct parameter *needed = parameter_of(user, k);
  int type = needed->role == VARIABLE ? needed->list_type : needed->type;
  if (type < 0 || !library.types[type].array || needed->by_value || depth >= MAX_DEPTH) {
    return at;
  }
  int is_likely = needed->partner >= 0 || needed->is_array;
  if (is_likely ? one_in(6) : !one_in(needed->role == VARIABLE ? 4 : 16)) {
    return at;
  }
  int next = add_call(scenario, at, library.types[type].array - library.operations, 0, depth + 1);
  if (next > at && operation_of(&scenario->steps[next - 1]) == library.types[type].array) {
    user->arguments[k] = made_by(scenario->steps[next - 1].id, RESULT);
  }
  return next;
}

/* Moves the elements from a position on by one. The first free place after it is used up. */
static void make_room(struct step *step, int k) {
  int free = k;
  while (free < MAX_LISTED - 1 && step->arguments[free].mode != NULL_VALUE) {
    free++;
  }
  memmove(&step->arguments[k + 1], &step->arguments[k], (free - k) * sizeof *step->arguments);
}

void change_list(struct scenario *scenario, int at) {
  struct step step;
  copy_step(&step, &scenario->steps[at]);
  const struct step *known = ANY_OF(operation_of(&step)->successes);
  int k = MIN(below(MAX_LISTED), below(MAX_LISTED));
  int other = below(MAX_LISTED);
  struct argument old = step.arguments[k];
  switch (below(6)) {
    case 0:
      step.arguments[k] = (struct argument){.mode = NULL_VALUE};
      break;
    case 1:
      step.arguments[k] = step.arguments[other];
      step.arguments[other] = old;
      break;
    case 2:
    case 3:
      /* An option often needs the word after it. */
      for (int n = MAX_LISTED - 1; known && n >= 0; n--) {
        if (has_bytes(known, n) && !one_in(4)) {
          make_room(&step, k);
          step.arguments[k] = known->arguments[n];
        }
      }
      if (known && operation_of(&step)->purpose == PROGRAM && one_in(4)) {
        step.arguments[MAX_LISTED] = known->arguments[MAX_LISTED];
      }
      break;
    default:
      make_room(&step, k);
      at = fill_element(scenario, at, &step, k, 0);
  }
  copy_step(&scenario->steps[at], &step);
}
