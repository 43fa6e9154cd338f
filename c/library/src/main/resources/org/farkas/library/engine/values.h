/* New and changed numbers and data. */
#ifndef FARKAS_VALUES_H
#define FARKAS_VALUES_H

#include "base.h"
#include "comparisons.h"
#include "random.h"
#include "scenario.h"

/* Tells whether the search chooses the value of an integer. */
int is_free_number(const struct parameter *parameter);

/* Many functions take their input without const. */
int is_input(const struct parameter *parameter);

/* Tells whether a value lies in the domain of a parameter. */
int is_allowed(const struct parameter *parameter, long value);

/* Returns a value for a parameter. For a real number, these are the bits of a double. */
long new_number(const struct parameter *parameter);

/* Returns a value for a parameter that is often near to its old one. */
long changed_number(const struct parameter *parameter, long value);

/* Returns the number of elements for a buffer. */
int new_capacity(void);

int is_in_word(byte each);

/* The samples are in the order of their paths, so neighbours often belong together. */
text new_sample(void);

/* Returns an output of the library, a sample, a word of the seeds or a plain text. */
text new_text(void);

/* Replaces some bytes of an argument. */
void splice(struct argument *argument, int at, int removed, const void *added, int size);

/* Replaces some elements of an argument, each of which gets one byte of a text. */
void splice_text(struct argument *argument, const struct type *type, int at, int removed,
                 text added);

/*
 * Changes the data or the capacity of an argument. `other` is data of the same type from the
 * corpus, and may be empty.
 */
void change_data(struct argument *argument, const struct parameter *parameter, text other);

/* Gives an argument the other operand of a comparison, if it has the one. */
int apply_comparison(struct step *step, int k, const struct comparison *comparison);

/* Cuts a number to the type of a parameter. */
static inline long fitted(const struct parameter *parameter, long value) {
  return extended(value, parameter->bits, parameter->is_signed);
}

static inline long any_choice(const struct parameter *parameter) {
  return parameter->choices[below(parameter->choice_count)];
}

#endif
