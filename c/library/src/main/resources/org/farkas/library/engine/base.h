/* Types, macros and exit codes that all files use. */
#ifndef FARKAS_BASE_H
#define FARKAS_BASE_H

#include <errno.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

/* The library, the thunks or the C library can see such a symbol. All others become local. */
#define EXPORTED __attribute__((visibility("default")))
#define UNUSED __attribute__((unused))

/* These compare in the type that the sum of their operands would have. */
#define MIN(a, b) \
  ({ \
    __typeof__((a) + (b)) x_ = (a); \
    __typeof__(x_) y_ = (b); \
    x_ < y_ ? x_ : y_; \
  })
#define MAX(a, b) \
  ({ \
    __typeof__((a) + (b)) v_ = (a); \
    __typeof__(v_) w_ = (b); \
    v_ > w_ ? v_ : w_; \
  })
#define COUNT(array) (int)(sizeof(array) / sizeof *(array))

/* These turn the table of an enumeration into its constants, and into their names for Java. */
#define AS_CONSTANT(name) name,
#define AS_NAME(name) #name,

typedef unsigned char byte;

typedef struct {
  const byte *bytes;
  int size;
} text;

/* A library has at most so many slots. */
enum { MAX_SLOTS = 1 << 22 };

enum exit_code { EXIT_NO_RESOURCES = 3, EXIT_BAD_INPUT = 4, EXIT_FAULT_OUTSIDE_RUN = 5 };

/* The descriptor for the messages that Java reads. */
extern int output_descriptor;

/* Prints an error and ends the process. */
_Noreturn void stop(enum exit_code code, const char *format, ...)
    __attribute__((format(printf, 2, 3)));

/* Extends the low bits of a number to 64 bits. */
static inline long extended(long value, int bits, int is_signed) {
  return is_signed ? value << (64 - bits) >> (64 - bits)
                   : (long)((uint64_t)value << (64 - bits) >> (64 - bits));
}

#endif
