/* Random numbers, by SplitMix64. */
#ifndef FARKAS_RANDOM_H
#define FARKAS_RANDOM_H

#include "base.h"

/* This is 2^64 divided by the golden ratio. Its multiples spread evenly. */
#define GOLDEN_RATIO 0x9e3779b97f4a7c15

#define ANY_OF(array) (array)[below(COUNT(array))]

extern uint64_t random_state;

/* Scrambles the bits of a number. */
static inline uint64_t mix(uint64_t z) {
  z = (z ^ z >> 30) * 0xbf58476d1ce4e5b9;
  z = (z ^ z >> 27) * 0x94d049bb133111eb;
  return z ^ z >> 31;
}

static inline uint64_t random_bits(void) {
  random_state += GOLDEN_RATIO;
  return mix(random_state);
}

/* Returns a number from 0 up to the limit, which is excluded. Returns 0 if the limit is 0. */
static inline int below(unsigned limit) {
  return (random_bits() >> 32) * limit >> 32;
}

static inline int one_in(unsigned count) {
  return below(count) == 0;
}

/* Draws one of several candidates by their weights. The last one for which this holds is chosen. */
static inline int is_drawn(int *total, int weight) {
  *total += weight;
  return below(*total) < weight;
}

#endif
