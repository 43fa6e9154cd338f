/*
 * Mutations of an image. Besides the random changes of AFL, they put the operand that a comparison
 * wants in the place of the one that it got (C. Aschermann et al., "REDQUEEN: Fuzzing with
 * Input-to-State Correspondence", NDSS 2019).
 */
static const struct farkas_word {
  uint64_t size;
  unsigned char text[farkas_word_bytes];
} *farkas_words;
static uint32_t farkas_word_count;

/* Of the parent: the fields that its run reads, the sequences among them, and the places in the log
   of comparisons that lack a result. */
static uint32_t *farkas_live, *farkas_live_sequences, *farkas_open_operands;
static uint32_t farkas_live_count, farkas_live_sequence_count, farkas_open_count;
static int32_t farkas_aim; /* the site for which the parent was chosen, or -1 */

static const struct farkas_field *farkas_any_field(void) {
  return farkas_live_sequence_count > 0 && farkas_one_in(2)
      ? &farkas_fields[farkas_live_sequences[farkas_below(farkas_live_sequence_count)]]
      : farkas_live_count > 0 && !farkas_one_in(16) ? &farkas_fields[farkas_live[farkas_below(farkas_live_count)]]
                                                    : &farkas_fields[farkas_below(farkas_field_count)];
}

/* Needs a log that is not empty. */
static const struct farkas_operands *farkas_any_operands(void) {
  uint32_t place = farkas_aim >= 0 && farkas_seen->logged[farkas_aim] && farkas_one_in(4)
      ? farkas_seen->last_logged[farkas_aim]
      : farkas_open_count > 0 && farkas_one_in(2) ? farkas_open_operands[farkas_below(farkas_open_count)]
                                                  : farkas_below(farkas_log_count);
  return &farkas_seen->log[place];
}

static uint64_t farkas_off_by_one(void) {
  return farkas_one_in(2) ? 0 : farkas_one_in(2) ? 1 : ~UINT64_C(0);
}

static uint64_t farkas_other_float(uint64_t bits) {
  static const double special[] = {0, 1, -1, 0.5, 1e-9, 1e9, -1e9, 1e30, __builtin_inf(), __builtin_nan("")};
  union farkas_double x = {.bits = bits};
  const struct farkas_operands *operands = farkas_log_count > 0 ? farkas_any_operands() : 0;
  double step = ((double)farkas_below(2001) - 1000) / (1 << farkas_below(16));
  switch (farkas_below(8)) {
    case 0: x.number = special[farkas_below(sizeof special / sizeof *special)]; break;
    case 1: x.number = (double)farkas_below(33) - 16; break;
    case 2: x.number = -x.number; break;
    case 3: x.number *= farkas_one_in(2) ? 0.5 : 2; break;
    case 4: x.number = step; break;
    case 5: x.bits = operands != 0 && operands->kind == farkas_floats ? operands->b : bits; break;
    default: x.number += step;
  }
  return x.bits;
}

static uint64_t farkas_other_value(const struct farkas_field *field, uint64_t value) {
  if (field->kind == farkas_floating) {
    return farkas_other_float(value);
  }
  if (field->value_count > 0 && !farkas_one_in(8)) {
    return farkas_pool[field->first_value + farkas_below((uint32_t)field->value_count)];
  }
  if (field->kind == farkas_textual && farkas_one_in(2)) {
    return farkas_one_in(3) ? '0' + farkas_below(10) : ' ' + farkas_below(95);
  }
  uint32_t bit = farkas_below((uint32_t)field->bits);
  const struct farkas_field *other = field->capacity > 0 ? field : farkas_any_field();
  uint32_t length = farkas_length(farkas_image, other);
  const struct farkas_operands *operands = farkas_log_count > 0 ? farkas_any_operands() : 0;
  switch (farkas_below(10)) {
    case 0: return farkas_below(9);
    case 1: return value + farkas_below(33) - 16;
    case 2: return value + (farkas_one_in(2) ? 1 : -1);
    case 3: return value ^ UINT64_C(1) << bit;
    case 4: return farkas_one_in(2) ? (UINT64_C(1) << bit) - farkas_below(2) : field->high + farkas_below(2);
    case 5: return farkas_one_in(4) ? -(farkas_random() & farkas_mask(bit)) : farkas_random() & farkas_mask(bit + 1);
    case 6: return length > 0 ? farkas_get(farkas_image, other, farkas_below(length)) : 0;
    case 7: return farkas_random();
    default:
      return operands == 0 || operands->kind != farkas_integers ? 0
          : (operands->constant || farkas_one_in(2) ? operands->b : operands->a) + farkas_off_by_one();
  }
}

static void farkas_put_bytes(
    const struct farkas_field *field, uint32_t at, uint32_t removed, const unsigned char *bytes, uint32_t size) {
  size = farkas_splice(field, at, removed, size);
  for (uint32_t i = 0; i < size; i++) {
    farkas_set(field, at + i, bytes[i]);
  }
}

/* Replaces one occurrence of a pattern in a sequence of bytes; whether there is one. */
static int farkas_replace(const struct farkas_field *field, const unsigned char *pattern, uint32_t size,
    const unsigned char *bytes, uint32_t new_size) {
  uint32_t length = farkas_length(farkas_image, field);
  if (size > length) {
    return 0;
  }
  const unsigned char *text = farkas_image + field->offset;
  uint32_t places = length - size + 1;
  uint32_t at = farkas_one_in(3) ? 0 : farkas_below(places);
  farkas_work += places / 2;
  for (uint32_t tried = 0; tried < places; tried++) {
    at = (at == 0 ? places : at) - 1;
    if (size == 0 || (text[at] == pattern[0] && farkas_same(text + at, pattern, size))) {
      farkas_put_bytes(field, at, size, bytes, new_size);
      return 1;
    }
  }
  return 0;
}

/* How a number may stand in an input. */
enum {
  farkas_as_element,
  farkas_as_little_endian,
  farkas_as_big_endian,
  farkas_as_decimal,
  farkas_as_upper_hex,
  farkas_as_lower_hex,
  farkas_encodings
};

static uint32_t farkas_bytes_of(uint64_t number) {
  return number >> 16 == 0 ? (number >> 8 == 0 ? 1 : 2) : number >> 32 == 0 || ~number >> 31 == 0 ? 4 : 8;
}

static uint32_t farkas_encode(uint64_t number, uint32_t bytes, uint32_t encoding, unsigned char *to) {
  uint32_t size = encoding >= farkas_as_upper_hex ? 2 * bytes : bytes;
  if (encoding == farkas_as_decimal) {
    uint32_t sign = (int64_t)number < 0;
    number = sign ? -number : number;
    to[0] = '-';
    size = sign + 1;
    for (uint64_t rest = number; rest > 9; rest /= 10) {
      size++;
    }
    for (uint32_t i = size; i-- > sign; number /= 10) {
      to[i] = '0' + number % 10;
    }
    return size;
  }
  const char *digits = encoding == farkas_as_upper_hex ? "0123456789ABCDEF" : "0123456789abcdef";
  for (uint32_t i = 0; i < size; i++) {
    to[encoding == farkas_as_little_endian ? i : size - 1 - i] =
        encoding >= farkas_as_upper_hex ? digits[number >> 4 * i & 15] : (unsigned char)(number >> 8 * i);
  }
  return size;
}

static int farkas_holds_bytes(const struct farkas_field *field) {
  return field->capacity > 0 && field->stride == 1;
}

/* Also the element after the last, since a program that reads it wants a longer sequence. */
static int farkas_replace_element(const struct farkas_field *field, uint64_t from, uint64_t to) {
  uint32_t length = farkas_length(farkas_image, field);
  uint32_t places = length + (length < field->capacity);
  uint64_t mask = field->kind == farkas_floating ? ~UINT64_C(0) : farkas_mask(field->bits);
  if ((from & ~mask) != 0 && (from | mask) != ~UINT64_C(0)) {
    return 0;
  }
  uint32_t at = farkas_one_in(3) ? 0 : farkas_below(places);
  for (uint32_t tried = 0; tried < places; tried++, farkas_work += 2) {
    at = (at == 0 ? places : at) - 1;
    if (((farkas_get(farkas_image, field, at) ^ from) & mask) == 0) {
      if (at == length) {
        farkas_splice(field, at, 0, 1);
      }
      farkas_set(field, at, to);
      return 1;
    }
  }
  return 0;
}

/* Writes `to` where a live field has `from` in an encoding; whether one has. */
static int farkas_substitute(uint64_t from, uint64_t to, uint32_t encoding, int floating) {
  unsigned char pattern[24], bytes[24];
  uint32_t width = farkas_bytes_of(from) > farkas_bytes_of(to) ? farkas_bytes_of(from) : farkas_bytes_of(to);
  uint32_t size = encoding == farkas_as_element ? 0 : farkas_encode(from, width, encoding, pattern);
  uint32_t new_size = encoding == farkas_as_element ? 0 : farkas_encode(to, width, encoding, bytes);
  const uint32_t *fields = encoding == farkas_as_element ? farkas_live : farkas_live_sequences;
  uint32_t count = encoding == farkas_as_element ? farkas_live_count : farkas_live_sequence_count;
  for (uint32_t tried = 0, i = farkas_below(count); tried < count; tried++, i = i + 1 < count ? i + 1 : 0) {
    const struct farkas_field *field = &farkas_fields[fields[i]];
    if (encoding == farkas_as_element
            ? floating == (field->kind == farkas_floating) && farkas_replace_element(field, from, to)
            : farkas_holds_bytes(field) && farkas_replace(field, pattern, size, bytes, new_size)) {
      return 1;
    }
  }
  return 0;
}

/* `how` is twice an encoding, plus 1 if the second operand is the one in the input. */
static int farkas_fix_mismatch(uint32_t how) {
  uint64_t a = farkas_mismatch.a, b = farkas_mismatch.b;
  return farkas_substitute(how & 1 ? b : a, how & 1 ? a : b, how / 2, 0);
}

/* For an operand that no field holds: perhaps it is a sum, or an exclusive or, of this element. */
static void farkas_shift_element(uint64_t from, uint64_t to) {
  const struct farkas_field *field = farkas_any_field();
  uint32_t length = farkas_length(farkas_image, field);
  if (length > 0 && field->kind != farkas_floating) {
    uint32_t at = farkas_one_in(4) ? length - 1 : farkas_below(length);
    uint64_t value = farkas_get(farkas_image, field, at);
    uint32_t how = farkas_below(4);
    farkas_set(field, at, how == 0 ? value ^ from ^ to : how == 1 ? value + from - to : value + to - from);
  }
}

static void farkas_satisfy_comparison(void) {
  const struct farkas_operands *operands = farkas_any_operands();
  int swap = !operands->constant && farkas_one_in(2);
  uint64_t from = swap ? operands->b : operands->a, to = swap ? operands->a : operands->b;
  if (operands->kind == farkas_floats) {
    farkas_substitute(from, farkas_one_in(2) ? to : farkas_other_float(to), farkas_as_element, 1);
  } else if (operands->kind == farkas_strings) {
    const struct farkas_field *field = farkas_any_field();
    for (int side = 0; side < 2 && farkas_holds_bytes(field); side++, swap = !swap) {
      uint32_t size = operands->size[swap];
      size = farkas_one_in(4) ? farkas_below(size + 1) : size; /* the word may end earlier */
      if (farkas_replace(field, operands->text[swap], size, operands->text[!swap], operands->size[!swap])) {
        break;
      }
    }
  } else {
    to += from == to ? (farkas_one_in(2) ? 1 : -1) : farkas_one_in(2) ? 0 : farkas_off_by_one();
    uint32_t first = farkas_one_in(2) ? farkas_as_element : farkas_below(farkas_encodings);
    for (uint32_t i = 0; i < farkas_encodings; i++) {
      if (farkas_substitute(from, to, (first + i) % farkas_encodings, 0)) {
        return;
      }
    }
    farkas_shift_element(from, to);
  }
}

/* Mostly a few. */
static uint32_t farkas_some(void) {
  return 1 + farkas_below(2u << farkas_below(farkas_one_in(8) ? 7 : 3));
}

/* Inserts a part of the same sequence in this image or another entry, or writes it over a part. */
static void farkas_copy_part(const struct farkas_field *field, uint32_t at) {
  static unsigned char part[256];
  const struct farkas_entry *entry = &farkas_campaign->entries[farkas_below(farkas_campaign->entry_count)];
  int foreign = field->length_offset < entry->size && field->offset < entry->size && farkas_one_in(2);
  const unsigned char *image = foreign ? farkas_campaign->bytes + entry->start : farkas_image;
  uint32_t length = farkas_length(image, field), stride = (uint32_t)field->stride;
  uint32_t from = farkas_below(length);
  int tail = foreign && farkas_one_in(3);
  uint32_t count = tail ? length : farkas_some();
  count = count < length - from ? count : length - from;
  count = count < sizeof part / stride ? count : sizeof part / stride;
  farkas_move(part, image + field->offset + from * stride, count * stride);
  count = farkas_splice(field, at, tail ? UINT32_MAX : farkas_one_in(3) ? count : 0, count);
  farkas_move(farkas_image + field->offset + at * stride, part, count * stride);
}

static void farkas_insert_word(const struct farkas_field *field, uint32_t at) {
  unsigned char bytes[24];
  const struct farkas_operands *operands = farkas_log_count > 0 ? farkas_any_operands() : 0;
  const unsigned char *text = bytes;
  uint32_t size;
  if (farkas_word_count > 0 && farkas_one_in(2)) {
    const struct farkas_word *word = &farkas_words[farkas_below(farkas_word_count)];
    text = word->text;
    size = (uint32_t)word->size;
  } else if (operands != 0 && operands->kind == farkas_strings) {
    int side = !farkas_one_in(4);
    text = operands->text[side];
    size = operands->size[side];
  } else {
    uint64_t number = operands != 0 && operands->kind == farkas_integers && !farkas_one_in(4)
        ? operands->b + farkas_off_by_one()
        : farkas_random() >> farkas_below(64);
    size = farkas_encode(number, farkas_bytes_of(number), 1 + farkas_below(farkas_as_decimal), bytes);
  }
  farkas_put_bytes(field, at, farkas_one_in(3) ? size : 0, text, size);
}

/* Inserts one value several times, values of the sequence, or new ones. */
static void farkas_insert_elements(const struct farkas_field *field, uint32_t at) {
  uint32_t before = farkas_length(farkas_image, field), how = farkas_below(3);
  uint64_t value = before > 0 ? farkas_get(farkas_image, field, farkas_below(before)) : 0;
  value = before > 0 && farkas_one_in(2) ? value : farkas_other_value(field, value);
  uint32_t count = farkas_splice(field, at, 0, farkas_one_in(2) ? 1 : farkas_some());
  for (uint32_t i = 0; i < count; i++) {
    farkas_set(field, at + i, value);
    value = how == 0 ? value
        : how == 1   ? farkas_get(farkas_image, field, farkas_below(at + i + 1))
                     : farkas_other_value(field, value);
  }
}

static void farkas_mutate_once(void) {
  if (farkas_log_count > 0 && farkas_one_in(3)) {
    farkas_satisfy_comparison();
    return;
  }
  const struct farkas_field *field = farkas_any_field();
  uint32_t length = farkas_length(farkas_image, field);
  uint32_t at = farkas_one_in(4) ? length : farkas_below(length + 1);
  uint32_t how = field->capacity == 0 ? 0 : length == 0 ? 3 + farkas_below(5) : farkas_below(10);
  if (how < 3) {
    at = farkas_below(length);
    uint64_t value = farkas_other_value(field, farkas_get(farkas_image, field, at));
    const struct farkas_field *sequence = field->length_of > 0 && field->capacity == 0 ? &farkas_fields[field->length_of - 1] : 0;
    uint32_t before = sequence != 0 ? farkas_length(farkas_image, sequence) : 0;
    while (sequence != 0 && value > before && value <= sequence->capacity && farkas_splice(sequence, before, 0, 1)) {
      farkas_set(sequence, before++, sequence->kind == farkas_textual ? 'a' : 0);
    }
    farkas_set(field, at, value);
  } else if (how < 6 || (how == 6 && !farkas_holds_bytes(field))) {
    farkas_insert_elements(field, at);
  } else if (how == 6) {
    farkas_insert_word(field, at);
  } else if (how < 9) {
    farkas_copy_part(field, at);
  } else {
    farkas_splice(field, farkas_below(length), farkas_one_in(8) ? length : farkas_some(), 0);
  }
}

static void farkas_mutate(void) {
  for (uint32_t count = farkas_one_in(2) ? 1 : 2 + farkas_below(farkas_one_in(4) ? 8 : 2); count > 0; count--) {
    farkas_mutate_once();
    farkas_work += 60;
  }
}
