/* A string literal and its size. */
#define BYTES(literal) literal, sizeof literal - 1
