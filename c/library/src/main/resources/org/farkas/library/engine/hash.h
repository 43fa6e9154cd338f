/* Hashes of bytes. */
#ifndef FARKAS_HASH_H
#define FARKAS_HASH_H

#include "base.h"
#include "random.h"

#define FNV_OFFSET 2166136261u
#define FNV_PRIME 16777619u

static inline uint32_t continued_checksum(uint32_t sum, const byte *bytes, size_t size) {
  while (size--) {
    sum = (sum ^ *bytes++) * FNV_PRIME;
  }
  return sum;
}

/* Computes FNV-1a, as a suite does. */
static inline uint32_t checksum(const byte *bytes, size_t size) {
  return continued_checksum(FNV_OFFSET, bytes, size);
}

/* Computes a quicker hash, which only the search sees. */
static inline uint64_t hash(const byte *bytes, size_t size) {
  uint64_t sum = size;
  for (; size >= 8; size -= 8, bytes += 8) {
    sum = (sum ^ *(uint64_t *)bytes ^ sum >> 29) * GOLDEN_RATIO;
  }
  return sum + checksum(bytes, size);
}

#endif
