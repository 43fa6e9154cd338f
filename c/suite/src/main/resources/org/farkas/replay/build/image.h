/*
 * The fuzzer's input is an image: bytes that blocks copy to where the program reads them, and in
 * which fields are the numbers and sequences that mutations change. See
 * org.farkas.testcase.fuzz.ImageFormat.
 */
enum farkas_block_kind {
  farkas_memory_block,
  farkas_character_block, /* `extra` is the offset of the length */
  farkas_result_block, /* `address` is a stub, `size` that of one result, `extra` as above */
  farkas_pointer_block /* `extra` is the first of `size` addresses in the pool; ~0 writes nothing */
};

struct farkas_block {
  uint64_t kind, address, offset, size, extra;
};

enum farkas_field_kind { farkas_unsigned, farkas_signed, farkas_floating, farkas_textual };

struct farkas_field {
  uint64_t block, offset, shift, bits, stride, kind;
  uint64_t low, high; /* for floats, the bits of doubles */
  uint64_t capacity, length_offset; /* 0 for a single number */
  uint64_t length_of; /* the sequence whose length it probably is, plus 1 */
  uint64_t first_value, value_count; /* its usual values, in the pool */
};

static const struct farkas_block *farkas_blocks;
static const struct farkas_field *farkas_fields;
static const uint64_t *farkas_pool;
static uint32_t farkas_block_count, farkas_field_count, farkas_image_size;
static unsigned char *farkas_image; /* with 8 spare bytes */
static const struct farkas_block **farkas_results; /* by stub */

typedef uint64_t __attribute__((aligned(1), may_alias)) farkas_bits;
typedef uint32_t __attribute__((aligned(1), may_alias)) farkas_count;

/* Copies upwards, so `to` may overlap the end of `from` only if it is lower. */
static void farkas_move(void *to, const void *from, uint64_t size) {
  typedef unsigned char __attribute__((vector_size(16), aligned(1), may_alias)) chunk;
  unsigned char *t = to;
  const unsigned char *f = from;
  for (; size >= sizeof(chunk); size -= sizeof(chunk), t += sizeof(chunk), f += sizeof(chunk)) {
    *(chunk *)t = *(const chunk *)f;
  }
  while (size-- > 0) {
    *t++ = *f++;
  }
}

static uint64_t farkas_mask(uint64_t bits) {
  return bits >= 64 ? ~UINT64_C(0) : (UINT64_C(1) << bits) - 1;
}

static uint64_t farkas_extended(uint64_t value, uint64_t bits) {
  return (uint64_t)((int64_t)(value << (64 - bits)) >> (64 - bits));
}

union farkas_float {
  float number;
  uint32_t bits;
};

/* An element of a field in an image: an extended integer, or the bits of a double. */
static uint64_t farkas_get(const unsigned char *image, const struct farkas_field *field, uint32_t index) {
  uint64_t window = *(const farkas_bits *)(image + field->offset + index * field->stride);
  uint64_t value = window >> field->shift & farkas_mask(field->bits);
  if (field->kind == farkas_floating && field->bits == 32) {
    union farkas_float single = {.bits = (uint32_t)value};
    return (union farkas_double){single.number}.bits;
  }
  return field->kind == farkas_signed ? farkas_extended(value, field->bits) : value;
}

/* A value outside the field's range wraps around into it; a float goes to the nearest bound. */
static uint64_t farkas_within(const struct farkas_field *field, uint64_t value) {
  if (field->kind == farkas_floating) {
    union farkas_double x = {.bits = value}, low = {.bits = field->low}, high = {.bits = field->high};
    int bounded = high.number - low.number < __builtin_inf();
    x = x.number > high.number ? high : x.number < low.number || (bounded && x.number != x.number) ? low : x;
    return field->bits == 32 ? (union farkas_float){(float)x.number}.bits : x.bits;
  }
  value = field->kind == farkas_signed ? farkas_extended(value, field->bits) : value & farkas_mask(field->bits);
  uint64_t span = field->high - field->low;
  return value - field->low <= span ? value : field->low + (value - field->low) % (span + 1);
}

static void farkas_store(const struct farkas_field *field, uint32_t index, uint64_t bits) {
  farkas_bits *window = (farkas_bits *)(farkas_image + field->offset + index * field->stride);
  uint64_t mask = farkas_mask(field->bits) << field->shift;
  *window = (*window & ~mask) | (bits << field->shift & mask);
}

static void farkas_set(const struct farkas_field *field, uint32_t index, uint64_t value) {
  farkas_store(field, index, farkas_within(field, value));
}

/* Sets an element to zero, or to the lower bound. Texts have zeros after their end. */
static void farkas_clear(const struct farkas_field *field, uint32_t index) {
  int has_zero = 0 - field->low <= field->high - field->low;
  farkas_store(field, index,
      field->kind == farkas_floating ? farkas_within(field, 0)
      : has_zero || field->kind == farkas_textual ? 0 : field->low);
}

/* How many elements of a sequence are in use; the others are cleared. */
static uint32_t farkas_length(const unsigned char *image, const struct farkas_field *field) {
  uint32_t length = field->capacity == 0 ? 1 : *(const farkas_count *)(image + field->length_offset);
  return field->capacity == 0 || length < field->capacity ? length : (uint32_t)field->capacity;
}

static uint32_t *farkas_lengths, farkas_length_count; /* the fields with `length_of` */

/* Replaces `removed` elements at `at` with `added` ones, which the caller sets; returns how many fit. */
static uint32_t farkas_splice(const struct farkas_field *field, uint32_t at, uint32_t removed, uint32_t added) {
  uint32_t length = farkas_length(farkas_image, field), capacity = (uint32_t)field->capacity;
  uint32_t stride = (uint32_t)field->stride;
  removed = removed < length - at ? removed : length - at;
  added = added < capacity - at ? added : capacity - at;
  uint32_t rest = length - at - removed;
  rest = rest < capacity - at - added ? rest : capacity - at - added;
  unsigned char *start = farkas_image + field->offset + at * stride;
  if (added < removed) {
    farkas_move(start + added * stride, start + removed * stride, rest * stride);
  }
  for (uint32_t i = rest * stride; added > removed && i-- > 0;) {
    start[added * stride + i] = start[removed * stride + i];
  }
  uint32_t now = at + added + rest;
  for (uint32_t i = now; i < length; i++) {
    farkas_clear(field, i);
  }
  *(farkas_count *)(farkas_image + field->length_offset) = now;
  for (uint32_t i = 0; now != length && i < farkas_length_count; i++) {
    const struct farkas_field *number = &farkas_fields[farkas_lengths[i]];
    if (&farkas_fields[number->length_of - 1] == field) {
      farkas_set(number, 0, now);
    }
  }
  return added;
}

/* A byte for each byte of the arena. */
enum { farkas_outside, farkas_inside, farkas_accessed };
static unsigned char *farkas_shadow;
static uint64_t farkas_shadow_size;

/* Called before each load and store that may be one of an input. */
void __farkas_access(const void *address) {
  farkas_check_heap(address);
  uint64_t at = (uintptr_t)address - farkas_arena_base;
  if (at < farkas_shadow_size && farkas_shadow[at] != farkas_accessed) {
    if (farkas_shadow[at] == farkas_outside) {
      farkas_end_as(farkas_faulty);
    }
    farkas_shadow[at] = farkas_accessed;
  }
}

/* Called after pointer arithmetic, which must not leave an input by more than its end. */
void __farkas_offset(const void *base, const void *result) {
  uint64_t at = (uintptr_t)result - farkas_arena_base;
  if ((uintptr_t)base - farkas_arena_base < farkas_shadow_size
      && (at - 1 >= farkas_shadow_size - 1 || (farkas_shadow[at] | farkas_shadow[at - 1]) == farkas_outside)) {
    farkas_end_as(farkas_faulty);
  }
}

/* Called before memcpy, memmove and memset. */
void __farkas_access_bytes(const unsigned char *address, uint64_t size) {
  farkas_handle_bytes(size);
  for (uint64_t i = 0; farkas_in_arena(address) && i < size; i += farkas_logging || size - i <= 32 ? 1 : 32) {
    __farkas_access(address + i);
  }
}

static const void *farkas_next_event(uint64_t call);

/* Whether the image holds a stub's results; then it gives that of one call. */
static int farkas_give_result(int stub, uint64_t call, void *result, uint64_t size) {
  const struct farkas_block *block = farkas_fuzzing ? farkas_results[stub] : 0;
  if (block != 0 && block == farkas_event_block) {
    farkas_move(result, farkas_next_event(call), size < block->size ? size : block->size);
  } else if (block != 0 && call < *(const farkas_count *)(farkas_image + block->extra)) {
    farkas_move(result, farkas_image + block->offset + call * block->size, size < block->size ? size : block->size);
  }
  return block != 0;
}

static void farkas_rewind_input(void);
static void farkas_close_streams(void);

/* Gives the variables their values after the constructors, and the inputs those of the image. */
static void farkas_load_image(void) {
  farkas_restore_objects();
  const unsigned char *pristine = farkas_pristine;
  for (uint64_t i = 0; i < farkas_variable_count; i++) {
    farkas_move(farkas_variables[i].address, pristine, farkas_variables[i].size);
    pristine += farkas_padded(farkas_variables[i].size);
  }
  for (const struct farkas_block *block = farkas_blocks; block < farkas_blocks + farkas_block_count; block++) {
    const unsigned char *from = farkas_image + block->offset;
    unsigned char *to = farkas_place(block->address);
    if (block->kind == farkas_memory_block) {
      farkas_move(to, from, block->size);
    } else if (block->kind == farkas_character_block) {
      uint32_t length = *(const farkas_count *)(farkas_image + block->extra);
      for (uint32_t i = 0; i <= length && i <= block->size; i++) {
        ((uint16_t *)(void *)to)[i] = i < length && i < block->size ? 0x100 | from[i] : 0;
      }
    } else if (block->kind == farkas_pointer_block) {
      uint32_t choice = *(const farkas_count *)from;
      if (choice < block->size && ~farkas_pool[block->extra + choice] != 0) {
        farkas_move(to, &farkas_pool[block->extra + choice], sizeof(void *));
      }
    }
  }
  farkas_work += (uint64_t)(pristine - farkas_pristine + farkas_image_size) / 8
      + 4 * (farkas_variable_count + farkas_block_count) + farkas_stub_count;
  farkas_close_streams();
  farkas_rewind_input();
  farkas_forget_calls();
  farkas_result_used = 0;
}
