#include "values.h"

#include "input.h"
#include "model.h"
#include "random.h"
#include "samples.h"
#include "scenario.h"
#include "shared.h"
#include "thunks.h"

enum {
  INPUT_TRIES = 500, /* A buffer that so many calls have not written is an input. */
  MAX_DIGITS = 24,
  MANY_OCCURRENCES = 128,
};

static int is_real(const struct parameter *parameter) {
  return parameter->role == REAL
         || (parameter->role == CELL && library.types[parameter->type].is_real);
}

int is_free_number(const struct parameter *parameter) {
  return parameter->role == NUMBER
         || (parameter->role == CELL && parameter->partner < 0 && !is_real(parameter));
}

int is_input(const struct parameter *parameter) {
  return parameter->constant || (!parameter->is_written && parameter->tries[VALUE] >= INPUT_TRIES);
}

int is_allowed(const struct parameter *parameter, long value) {
  long flags = 0;
  for (int i = 0; i < parameter->choice_count; i++) {
    if (parameter->choices[i] == value) {
      return 1;
    }
    if (!(parameter->choices[i] & ~value)) {
      flags |= parameter->choices[i];
    }
  }
  return parameter->domain == OPEN || (parameter->domain == FLAGS && flags == value);
}

static double new_real(void) {
  static const double usual[] = {0,  0.5, 1,    1.5,   2,   -1,   0.25, 0.75,
                                 10, 100, -2.5, 0.001, 1e6, 1e-9, 1e20};
  return one_in(2) ? ANY_OF(usual) : (below(2000) - 500) / 4.0;
}

static double changed_real(double value) {
  double near[] = {-value, value * 2, value / 2, value + (below(17) - 8) / 4.0, 0, new_real()};
  return ANY_OF(near);
}

/* Returns a number that is mostly small, or near a power of two. */
static long new_integer(int bits) {
  int kind = below(32);
  if (kind < 14) {
    return below(4);
  }
  if (kind < 19) {
    return below(17);
  }
  if (kind < 25) {
    return 1 << below(11);
  }
  if (kind < 27) {
    return below(300);
  }
  if (kind < 28) {
    return below(5000);
  }
  if (kind < 29) {
    return -1 - below(2);
  }
  if (kind < 31) {
    return (1l << below(bits)) - below(2);
  }
  return random_bits() >> below(64);
}

long new_number(const struct parameter *parameter) {
  if (is_real(parameter)) {
    return (word){.real = new_real()}.number;
  }
  if (parameter->domain == FLAGS) {
    long flags = 0;
    for (int count = one_in(6) ? parameter->choice_count : below(4); count > 0; count--) {
      flags |= any_choice(parameter);
    }
    return flags;
  }
  if (parameter->domain == CLOSED || (parameter->choice_count && one_in(3))) {
    return any_choice(parameter);
  }
  return fitted(parameter, new_integer(parameter->bits));
}

long changed_number(const struct parameter *parameter, long value) {
  if (parameter->domain == FLAGS) {
    long other = value ^ any_choice(parameter);
    if (!one_in(4) && is_allowed(parameter, other)) {
      return other;
    }
  }
  if (is_real(parameter)) {
    return (word){.real = changed_real((word){.number = value}.real)}.number;
  }
  if (parameter->domain != OPEN || one_in(2)) {
    return one_in(4) && parameter->domain == OPEN ? fitted(parameter, 4 << below(8))
                                                  : new_number(parameter);
  }
  long near[] = {value + 1,
                 value - 1,
                 value * 2,
                 value / 2,
                 value + below(33) - 16,
                 value ^ 1l << below(MIN(parameter->bits, 20))};
  return fitted(parameter, ANY_OF(near));
}

int new_capacity(void) {
  return one_in(40)  ? (1 << (12 + below(6))) + below(2) * below(5000)
         : one_in(4) ? below(24)
         : one_in(6) ? below(3000)
                     : 16 << below(7);
}

int is_in_word(byte each) {
  return each > 127 || each == '_' || (byte)((each | 32) - 'a') < 26 || (byte)(each - '0') < 10;
}

static text slice(text whole, int most) {
  int start = below(whole.size);
  return (text){whole.bytes + start, MIN(whole.size - start, 1 + below(most))};
}

text new_sample(void) {
  static int last;
  last =
      one_in(2) ? below(seeds.sample_count) : (last + 1 + below(1 + below(3))) % seeds.sample_count;
  return seeds.samples[last];
}

text new_text(void) {
  static const char *const plain[] = {
      "a", "b", "abc", "key",          "a/b",
      ".", "*", "42",  "hello, world", "The quick brown fox jumps over the lazy dog"};
  const text *output = shared->outputs[below(MIN(shared->output_count, COUNT(shared->outputs)))];
  if (output && one_in(6)) {
    return *output;
  }
  if (seeds.sample_count && one_in(2)) {
    return new_sample();
  }
  if (seeds.word_count && one_in(3)) {
    return seeds.words[below(seeds.word_count)];
  }
  const char *chosen = ANY_OF(plain);
  return (text){(byte *)chosen, strlen(chosen)};
}

void splice(struct argument *argument, int at, int removed, const void *added, int size) {
  byte all[MAX_DATA];
  removed = MIN(removed, argument->size - at);
  size = MIN(size, MAX_DATA - argument->size + removed);
  memcpy(mempcpy(mempcpy(all, argument->bytes, at), added, size), argument->bytes + at + removed,
         argument->size - at - removed);
  argument->size += size - removed;
  argument->bytes = temporary(all, argument->size);
}

void splice_text(struct argument *argument, const struct type *type, int at, int removed,
                 text added) {
  byte wide[MAX_DATA];
  int width = type->size;
  int count = MIN(added.size, MAX_DATA / width);
  for (int i = 0; i < count && width > 1; i++) {
    word value = {added.bytes[i]};
    float narrow = new_real();
    if (type->is_real) {
      value.real = narrow;
    } else if (!type->is_text) {
      value.number = new_number(&(struct parameter){.bits = 8 * width});
    }
    memcpy(wide + i * width, type->is_real && width == 4 ? (void *)&narrow : &value, width);
  }
  splice(argument, at * width, removed * width, width > 1 ? wide : added.bytes, count * width);
}

static text new_character(byte *room) {
  static const char *const special[] = {
      "\n", "\n", " ", "\t", "\r\n", "\n\n", "    ", "\xc3\xa9", "\xe2\x82\xac", "\xf0\x9f\x98\x80",
      "0",  "a"};
  const char *chosen = ANY_OF(special);
  *room = one_in(4) ? below(256) : one_in(8) ? below(3) - 1 : 32 + below(95);
  return one_in(4) ? (text){(byte *)chosen, strlen(chosen)} : (text){room, 1};
}

/* Binary formats hold sizes and counts, and only small ones are usable. */
static void put_small_number(struct argument *argument, int at) {
  int size = MIN(2 << below(2), argument->size - at);
  byte number[4] = {0};
  number[one_in(2) ? 0 : size - 1] = new_integer(8);
  splice(argument, at, size, number, size);
}

static void change_real_element(struct argument *argument, int width, int at) {
  float narrow;
  double wide;
  void *element = width == sizeof narrow ? (void *)&narrow : &wide;
  memcpy(element, argument->bytes + at * width, width);
  wide = changed_real(width == sizeof narrow ? narrow : wide);
  narrow = wide;
  splice(argument, at * width, width, element, width);
}

void change_data(struct argument *argument, const struct parameter *parameter, text other) {
  const struct type *type = &library.types[parameter->type];
  int width = type->size;
  int count = argument->size / width;
  int at = below(count + 1);
  int few = 1 + below(1 + below(12));
  byte character;
  if (type->is_real && argument->mode != IN_FILE && count && width <= (int)sizeof(double)
      && one_in(2)) {
    change_real_element(argument, width, below(count));
    return;
  }
  if (argument->mode != IN_FILE && one_in(parameter->constant ? 30 : count ? 6 : 1) && !one_in(8)) {
    argument->value = one_in(3) ? argument->value + below(9) - 4 : one_in(6) ? 0 : new_capacity();
    return;
  }
  switch (below(16)) {
    case 0:
      splice_text(argument, type, 0, count, new_text());
      break;
    case 1:
    case 2:
      splice(argument, at * width, few * width, 0, 0);
      break;
    case 3:
      argument->size = at * width;
      break;
    case 4:
    case 5:
      splice_text(argument, type, at, below(2) * few,
                  seeds.word_count ? seeds.words[below(seeds.word_count)] : new_text());
      break;
    case 6:
      splice_text(argument, type, one_in(2) ? count : at, 0,
                  one_in(2) ? new_text() : slice(new_text(), 40));
      break;
    case 7:
      other = (text){argument->bytes, argument->size};
      __attribute__((fallthrough));
    case 8:
    case 9: {
      int all = other.size / width;
      int start = one_in(3) ? 0 : below(all);
      int size = one_in(2) ? all - start : MIN(few, all - start);
      splice(argument, at * width, one_in(3) ? MAX_DATA : 0, other.bytes + start * width,
             size * width);
      break;
    }
    case 10:
      for (int i = one_in(6) ? below(70) : below(8), size = MIN(few, count - at) * width; i >= 0;
           i--) {
        splice(argument, at * width, 0, argument->bytes + at * width, size);
      }
      break;
    case 12:
      if (at < count && width == 1 && (!type->is_text || argument->mode == IN_FILE) && one_in(2)) {
        put_small_number(argument, at);
      } else {
        splice_text(argument, type, at, below(2), new_character(&character));
      }
      break;
    case 11:
      if (at < count && !type->is_real) {
        character = one_in(2) ? argument->bytes[at * width] ^ 1 << below(8)
                              : argument->bytes[at * width] + below(5) - 2;
        splice(argument, at * width, 1, &character, 1);
        break;
      }
      __attribute__((fallthrough));
    default:
      splice_text(argument, type, at, below(2), new_character(&character));
  }
}

/* Replaces a random occurrence. Returns whether there is one. */
static int replace_bytes(struct argument *argument, int width, const void *old, int size,
                         const void *fresh, int fresh_size) {
  text all = contents_of(argument);
  int found = 0;
  int chosen = 0;
  for (int at = 0; at + size <= all.size; at += width) {
    const byte *next = size ? memchr(all.bytes + at, *(byte *)old, all.size - size + 1 - at) : 0;
    if (size && !next) {
      break;
    }
    at = size ? (next - all.bytes + width - 1) / width * width : at;
    if (at + size <= all.size && !memcmp(all.bytes + at, old, size) && one_in(++found)) {
      chosen = at;
    }
    /* Most of a long sample is data that the library does not compare. */
    if (found > MANY_OCCURRENCES && one_in(MANY_OCCURRENCES)) {
      break;
    }
  }
  if (found && argument->sample) {
    add_edit(argument, chosen, size, fresh, fresh_size);
  } else if (found) {
    splice(argument, chosen, one_in(4) ? 0 : size, fresh, fresh_size);
  }
  return found;
}

static int replace_number_in_data(struct argument *argument, const struct type *type, int width,
                                  long old, long fresh) {
  long spread = (old < 0 ? ~old : old) | (fresh < 0 ? ~fresh : fresh);
  int size = type->size > 1 ? type->size : spread < 256 ? 1 : spread < 65536 ? 2 : width;
  long swapped[] = {__builtin_bswap64(old) >> (64 - 8 * size),
                    __builtin_bswap64(fresh) >> (64 - 8 * size)};
  char digits[2][MAX_DIGITS];
  if (type->is_real) {
    return 0;
  }
  if (!argument->sample && old == MAX(argument->size / type->size, argument->value) && fresh > 0
      && fresh < MAX_CAPACITY && one_in(2)) {
    argument->value = fresh;
    argument->size = MIN(argument->size, fresh * type->size);
    return 1;
  }
  if (replace_bytes(argument, type->size, &old, size, &fresh, size)) {
    return 1;
  }
  if (size > 1 && replace_bytes(argument, type->size, swapped, size, swapped + 1, size)) {
    return 1;
  }
  if (old <= 0 && size == type->size && !argument->sample) {
    splice(argument, argument->size, 0, &fresh, size);
    return 1;
  }
  const char *format = one_in(3) ? "%lx" : "%ld";
  return type->size == 1
         && replace_bytes(argument, 1, digits[0], sprintf(digits[0], format, old), digits[1],
                          sprintf(digits[1], format, fresh));
}

int apply_comparison(struct step *step, int k, const struct comparison *comparison) {
  struct argument *argument = &step->arguments[k];
  const struct parameter *parameter = parameter_of(step, k);
  int side = !comparison->constant && one_in(2);
  int bits = 8 * comparison->width;
  if (bits == 0) {
    return has_bytes(step, k) && !library.types[parameter->type].is_real
           && replace_bytes(argument, library.types[parameter->type].size,
                            comparison->operands[side].bytes, comparison->sizes[side],
                            comparison->operands[!side].bytes, comparison->sizes[!side]);
  }
  long old = extended(comparison->operands[side].number, bits, 1);
  long fresh =
      extended(comparison->operands[!side].number, bits, 1) + (one_in(3) ? 2 * below(2) - 1 : 0);
  if (has_bytes(step, k)) {
    return replace_number_in_data(argument, &library.types[parameter->type], comparison->width, old,
                                  fresh);
  }
  if (!is_free_number(parameter) || (extended(argument->value, bits, 1) != old && !one_in(12))) {
    return 0;
  }
  fresh = fitted(parameter, argument->value + fresh - old);
  if (!is_allowed(parameter, fresh)) {
    return 0;
  }
  argument->value = fresh;
  return 1;
}
