/*
 * Functions of the C library whose arguments are checked. The linker leads the library's calls
 * here.
 */
#ifndef FARKAS_INTERCEPTORS_H
#define FARKAS_INTERCEPTORS_H

#include "base.h"

#include <stdarg.h>

/* This is the body of a variadic function that passes on the arguments after its format. */
#define WITH_ARGUMENTS(call) \
  va_list arguments; \
  va_start(arguments, format); \
  return call

/* Hears of each comparison of memory. The search and the meter each define it. */
void compared(const void *left, size_t left_size, const void *right, size_t right_size);

/* Returns the length of a text up to a limit, and checks its bytes. */
size_t text_length(const char *text, size_t limit);

size_t __wrap_strlen(const char *text);

#endif
