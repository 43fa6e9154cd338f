/* Functions of the C library whose arguments are checked. The linker leads the library's calls here. */
#include <strings.h>
#include <wchar.h>

/* Told of each comparison of memory. The file that includes this one defines it. */
static void compared(const void *left, size_t left_size, const void *right, size_t right_size);

static size_t text_length(const char *text, size_t limit) {
  size_t length = strnlen(text, limit);
  check(text, MIN(length + 1, limit));
  return length;
}

void *__asan_memmove(void *to, const void *from, size_t size) {
  check(from, size), check(to, size);
  return memmove(to, from, size);
}

void *__asan_memcpy(void *to, const void *from, size_t size) {
  check(from, size), check(to, size);
  if (to != from && ((size_t)(to - from) < size || (size_t)(from - to) < size)) fail(UNDEFINED, to);
  return memmove(to, from, size);
}

void *__asan_memset(void *to, int value, size_t size) { return check(to, size), memset(to, value, size); }
void *__wrap_memcpy(void *to, const void *from, size_t size) { return __asan_memcpy(to, from, size); }
void *__wrap_memmove(void *to, const void *from, size_t size) { return __asan_memmove(to, from, size); }
void *__wrap_memset(void *to, int value, size_t size) { return __asan_memset(to, value, size); }

/* C defines only the sign, so the size varies with the layout. */
static int order(int difference) { return ((difference > 0) - (difference < 0)) * (1 + layout.descends); }

int __wrap_memcmp(const void *left, const void *right, size_t size) {
  check(left, size), check(right, size);
  compared(left, size, right, size);
  return order(memcmp(left, right, size));
}

static int compare_texts(const char *left, const char *right, size_t limit, int (*compare)(const char *, const char *, size_t)) {
  compared(left, text_length(left, limit), right, text_length(right, limit));
  return order(compare(left, right, limit));
}

int __wrap_strcmp(const char *left, const char *right) { return compare_texts(left, right, HEAP_BYTES, strncmp); }
int __wrap_strncmp(const char *left, const char *right, size_t limit) { return compare_texts(left, right, limit, strncmp); }
int __wrap_strcasecmp(const char *left, const char *right) { return compare_texts(left, right, HEAP_BYTES, strncasecmp); }
int __wrap_strncasecmp(const char *left, const char *right, size_t limit) { return compare_texts(left, right, limit, strncasecmp); }
size_t __wrap_strlen(const char *text) { return text_length(text, HEAP_BYTES); }
size_t __wrap_strnlen(const char *text, size_t limit) { return text_length(text, limit); }
size_t __wrap_wcslen(const wchar_t *text) { return check(text, (wcslen(text) + 1) * sizeof *text), wcslen(text); }

void *__wrap_memchr(const void *bytes, int value, size_t size) {
  void *found = memchr(bytes, value, size);
  check(bytes, found ? found - bytes + 1 : size);
  compared(bytes, 0, &value, 1);
  return found;
}

char *__wrap_strchr(const char *text, int value) { return __wrap_memchr(text, value, strlen(text) + 1); }
char *__wrap_strrchr(const char *text, int value) { return __wrap_strlen(text), __wrap_strchr(text, value), strrchr(text, value); }
char *__wrap_strstr(const char *text, const char *part) { return __wrap_strcmp(text, part), strstr(text, part); }
char *__wrap_strpbrk(const char *text, const char *set) { return __wrap_strcmp(text, set), strpbrk(text, set); }
size_t __wrap_strspn(const char *text, const char *set) { return __wrap_strcmp(text, set), strspn(text, set); }
size_t __wrap_strcspn(const char *text, const char *set) { return __wrap_strcmp(text, set), strcspn(text, set); }
char *__wrap_strcpy(char *to, const char *from) { return __asan_memcpy(to, from, strlen(from) + 1); }
char *__wrap_stpcpy(char *to, const char *from) { return __wrap_strcpy(to, from) + strlen(from); }
char *__wrap_strcat(char *to, const char *from) { return __wrap_strcpy(to + __wrap_strlen(to), from), to; }

char *__wrap_strncpy(char *to, const char *from, size_t size) {
  size_t length = text_length(from, size);
  __asan_memset(to + length, 0, size - length);
  return __asan_memcpy(to, from, length);
}

char *__wrap_strncat(char *to, const char *from, size_t limit) {
  check(to, strlen(to) + text_length(from, limit) + 1);
  return strncat(to, from, limit);
}

int __wrap_vsnprintf(char *to, size_t size, const char *format, va_list arguments) {
  va_list copy;
  va_copy(copy, arguments);
  size = MIN(size, vsnprintf(0, 0, format, copy) + 1ul);
  check(to, size);
  return vsnprintf(to, size, format, arguments);
}

int __wrap_vsprintf(char *to, const char *format, va_list arguments) { return __wrap_vsnprintf(to, HEAP_BYTES, format, arguments); }

int __wrap_vasprintf(char **to, const char *format, va_list arguments) {
  va_list copy;
  va_copy(copy, arguments);
  return vsprintf(*to = farkas_heap_malloc(vsnprintf(0, 0, format, copy) + 1), format, arguments);
}

#define WITH_ARGUMENTS(call) va_list arguments; va_start(arguments, format); return call
int __wrap_snprintf(char *to, size_t size, const char *format, ...) { WITH_ARGUMENTS(__wrap_vsnprintf(to, size, format, arguments)); }
int __wrap_sprintf(char *to, const char *format, ...) { WITH_ARGUMENTS(__wrap_vsprintf(to, format, arguments)); }
int __wrap_asprintf(char **to, const char *format, ...) { WITH_ARGUMENTS(__wrap_vasprintf(to, format, arguments)); }

void __wrap_qsort(void *all, size_t count, size_t size, int (*compare)(const void *, const void *)) {
  check(all, count * size);
  qsort(all, count, size, compare);
}

void __wrap___assert_fail(void) { fail(ASSERTION, 0); }
void __wrap_abort(void) { fail(ASSERTION, 0); }
void __wrap_exit(int status) { fail(UNUSABLE, 0); }
