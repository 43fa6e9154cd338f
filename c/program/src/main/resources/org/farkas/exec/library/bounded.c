/* POSIX 2024: copies of strings that glibc has since 2.38. */
#include "library.h"

size_t strlcpy(char *restrict to, const char *restrict from, size_t size) {
  __farkas_not_null(to);
  __farkas_not_null(from);
  size_t i = 0;
  for (; i + 1 < size && from[i] != '\0'; i++) {
    to[i] = from[i];
    UNDEFINED_IF_OVERLAP(to, from, i, "copying a string");
  }
  size_t length = i + strlen(from + i);
  if (size != 0) {
    to[i] = '\0';
  }
  return length;
}

size_t strlcat(char *restrict to, const char *restrict from, size_t size) {
  __farkas_not_null(to);
  __farkas_not_null(from);
  size_t length = strnlen(to, size);
  return length + strlcpy(to + length, from, size - length);
}
