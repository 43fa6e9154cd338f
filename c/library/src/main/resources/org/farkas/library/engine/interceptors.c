#include "interceptors.h"

#include "faults.h"
#include "heap.h"
#include "passing.h"
#include "shadow.h"

#include <strings.h>
#include <wchar.h>

size_t text_length(const char *text, size_t limit) {
  size_t length = strnlen(text, limit);
  check(text, MIN(length + 1, limit));
  return length;
}

/* C2y lets a call that touches no bytes have null pointers. */
static void allow_nulls(const char *function, size_t size, const void *one, const void *other) {
  if (size == 0) {
    excuse_null(function, !one + !other);
  }
}

EXPORTED void *__asan_memmove(void *to, const void *from, size_t size) {
  allow_nulls("memmove", size, to, from);
  check(from, size);
  check(to, size);
  return memmove(to, from, size);
}

EXPORTED void *__asan_memcpy(void *to, const void *from, size_t size) {
  allow_nulls("memcpy", size, to, from);
  check(from, size);
  check(to, size);
  if (to != from && ((size_t)(to - from) < size || (size_t)(from - to) < size)) {
    fail(UNDEFINED, to);
  }
  return memmove(to, from, size);
}

EXPORTED void *__asan_memset(void *to, int value, size_t size) {
  allow_nulls("memset", size, to, "");
  check(to, size);
  return memset(to, value, size);
}

EXPORTED void *__wrap_memcpy(void *to, const void *from, size_t size) {
  return __asan_memcpy(to, from, size);
}

EXPORTED void *__wrap_memmove(void *to, const void *from, size_t size) {
  return __asan_memmove(to, from, size);
}

EXPORTED void *__wrap_memset(void *to, int value, size_t size) {
  return __asan_memset(to, value, size);
}

/* C defines only the sign, so the size varies with the layout. */
static int order(int difference) {
  return ((difference > 0) - (difference < 0)) * (1 + layout.descends);
}

EXPORTED int __wrap_memcmp(const void *left, const void *right, size_t size) {
  allow_nulls("memcmp", size, left, right);
  check(left, size);
  check(right, size);
  compared(left, size, right, size);
  return order(memcmp(left, right, size));
}

static int compare_texts(const char *left, const char *right, size_t limit,
                         int (*compare)(const char *, const char *, size_t)) {
  compared(left, text_length(left, limit), right, text_length(right, limit));
  return order(compare(left, right, limit));
}

EXPORTED int __wrap_strcmp(const char *left, const char *right) {
  return compare_texts(left, right, HEAP_BYTES, strncmp);
}

EXPORTED int __wrap_strncmp(const char *left, const char *right, size_t limit) {
  allow_nulls("strncmp", limit, left, right);
  return compare_texts(left, right, limit, strncmp);
}

EXPORTED int __wrap_strcasecmp(const char *left, const char *right) {
  return compare_texts(left, right, HEAP_BYTES, strncasecmp);
}

EXPORTED int __wrap_strncasecmp(const char *left, const char *right, size_t limit) {
  return compare_texts(left, right, limit, strncasecmp);
}

EXPORTED size_t __wrap_strlen(const char *text) {
  return text_length(text, HEAP_BYTES);
}

EXPORTED size_t __wrap_strnlen(const char *text, size_t limit) {
  return text_length(text, limit);
}

EXPORTED size_t __wrap_wcslen(const wchar_t *text) {
  check(text, (wcslen(text) + 1) * sizeof *text);
  return wcslen(text);
}

EXPORTED void *__wrap_memchr(const void *bytes, int value, size_t size) {
  allow_nulls("memchr", size, bytes, "");
  void *found = memchr(bytes, value, size);
  check(bytes, found ? (size_t)(found - bytes) + 1 : size);
  compared(bytes, 0, &value, 1);
  return found;
}

EXPORTED char *__wrap_strchr(const char *text, int value) {
  return __wrap_memchr(text, value, strlen(text) + 1);
}

EXPORTED char *__wrap_strrchr(const char *text, int value) {
  __wrap_strlen(text);
  __wrap_strchr(text, value);
  return strrchr(text, value);
}

EXPORTED char *__wrap_strstr(const char *text, const char *part) {
  __wrap_strcmp(text, part);
  return strstr(text, part);
}

EXPORTED char *__wrap_strpbrk(const char *text, const char *set) {
  __wrap_strcmp(text, set);
  return strpbrk(text, set);
}

EXPORTED size_t __wrap_strspn(const char *text, const char *set) {
  __wrap_strcmp(text, set);
  return strspn(text, set);
}

EXPORTED size_t __wrap_strcspn(const char *text, const char *set) {
  __wrap_strcmp(text, set);
  return strcspn(text, set);
}

EXPORTED char *__wrap_strcpy(char *to, const char *from) {
  return __asan_memcpy(to, from, strlen(from) + 1);
}

EXPORTED char *__wrap_stpcpy(char *to, const char *from) {
  return __wrap_strcpy(to, from) + strlen(from);
}

EXPORTED char *__wrap_strcat(char *to, const char *from) {
  __wrap_strcpy(to + __wrap_strlen(to), from);
  return to;
}

EXPORTED char *__wrap_strncpy(char *to, const char *from, size_t size) {
  allow_nulls("strncpy", size, to, from);
  size_t length = text_length(from, size);
  __asan_memset(to + length, 0, size - length);
  return __asan_memcpy(to, from, length);
}

EXPORTED char *__wrap_strncat(char *to, const char *from, size_t limit) {
  allow_nulls("strncat", limit, from, "");
  check(to, strlen(to) + text_length(from, limit) + 1);
  return strncat(to, from, limit);
}

EXPORTED int __wrap_vsnprintf(char *to, size_t size, const char *format, va_list arguments) {
  va_list copy;
  va_copy(copy, arguments);
  size = MIN(size, vsnprintf(0, 0, format, copy) + 1ul);
  check(to, size);
  return vsnprintf(to, size, format, arguments);
}

EXPORTED int __wrap_vsprintf(char *to, const char *format, va_list arguments) {
  return __wrap_vsnprintf(to, HEAP_BYTES, format, arguments);
}

EXPORTED int __wrap_vasprintf(char **to, const char *format, va_list arguments) {
  va_list copy;
  va_copy(copy, arguments);
  return vsprintf(*to = farkas_heap_malloc(vsnprintf(0, 0, format, copy) + 1), format, arguments);
}

EXPORTED int __wrap_snprintf(char *to, size_t size, const char *format, ...) {
  WITH_ARGUMENTS(__wrap_vsnprintf(to, size, format, arguments));
}

EXPORTED int __wrap_sprintf(char *to, const char *format, ...) {
  WITH_ARGUMENTS(__wrap_vsprintf(to, format, arguments));
}

EXPORTED int __wrap_asprintf(char **to, const char *format, ...) {
  WITH_ARGUMENTS(__wrap_vasprintf(to, format, arguments));
}

EXPORTED void __wrap_qsort(void *all, size_t count, size_t size,
                           int (*compare)(const void *, const void *)) {
  allow_nulls("qsort", count, all, "");
  check(all, count * size);
  qsort(all, count, size, compare);
}

EXPORTED void __wrap___assert_fail(void) {
  fail(ASSERTION, 0);
}

EXPORTED void __wrap_abort(void) {
  fail(ASSERTION, 0);
}
