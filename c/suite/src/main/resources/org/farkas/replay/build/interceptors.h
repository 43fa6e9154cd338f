/*
 * Library functions of a sanitized build. The shared libraries call them too. They are weak, so a
 * definition in the unit comes first.
 */
#define FARKAS_INTERCEPT __attribute__((weak))

FARKAS_INTERCEPT void *malloc(size_t size) { return farkas_heap_malloc(size); }
FARKAS_INTERCEPT void *calloc(size_t count, size_t size) { return farkas_heap_calloc(count, size); }
FARKAS_INTERCEPT void *realloc(void *block, size_t size) { return farkas_heap_realloc(block, size); }
FARKAS_INTERCEPT void *aligned_alloc(size_t to, size_t size) { return farkas_heap_aligned_alloc(to, size); }
FARKAS_INTERCEPT void *memalign(size_t to, size_t size) { return farkas_heap_aligned_alloc(to, size); }
FARKAS_INTERCEPT int posix_memalign(void **block, size_t to, size_t size) { return farkas_heap_posix_memalign(block, to, size); }
FARKAS_INTERCEPT void free(void *block) { farkas_heap_free(block); }

void *__asan_memmove(void *to, const void *from, size_t size) {
  farkas_check(from, size);
  farkas_check(to, size);
  if ((uintptr_t)to - (uintptr_t)from >= size) {
    farkas_copy(to, from, size);
  } else {
    while (size-- > 0) {
      ((char *)to)[size] = ((const char *)from)[size];
    }
  }
  return to;
}

void *__asan_memcpy(void *to, const void *from, size_t size) {
  if (to != from && ((uintptr_t)to - (uintptr_t)from < size || (uintptr_t)from - (uintptr_t)to < size)) {
    farkas_check(from, size);
    farkas_fail(farkas_invalid_argument, 0);
  }
  return __asan_memmove(to, from, size);
}

void *__asan_memset(void *to, int value, size_t size) {
  farkas_check(to, size);
  farkas_fill(to, (unsigned char)value, size);
  return to;
}

FARKAS_INTERCEPT void *memcpy(void *to, const void *from, size_t size) { return __asan_memcpy(to, from, size); }
FARKAS_INTERCEPT void *memmove(void *to, const void *from, size_t size) { return __asan_memmove(to, from, size); }
FARKAS_INTERCEPT void *memset(void *to, int value, size_t size) { return __asan_memset(to, value, size); }

static unsigned char farkas_byte_at(const void *bytes, size_t index) {
  farkas_check((const char *)bytes + index, 1);
  return ((const unsigned char *)bytes)[index];
}

static int farkas_compare(const void *left, const void *right, size_t limit, int text) {
  for (size_t i = 0; i < limit; i++) {
    unsigned char a = farkas_byte_at(left, i), b = farkas_byte_at(right, i);
    if (a != b || (text && a == 0)) {
      return a - b;
    }
  }
  return 0;
}

static size_t farkas_text_length(const char *text, size_t limit) {
  size_t length = 0;
  while (length < limit && farkas_byte_at(text, length) != 0) {
    length++;
  }
  return length;
}

FARKAS_INTERCEPT int memcmp(const void *left, const void *right, size_t size) {
  farkas_check(left, size);
  farkas_check(right, size);
  return farkas_compare(left, right, size, 0);
}

FARKAS_INTERCEPT int strcmp(const char *left, const char *right) { return farkas_compare(left, right, SIZE_MAX, 1); }
FARKAS_INTERCEPT int strncmp(const char *left, const char *right, size_t limit) { return farkas_compare(left, right, limit, 1); }
FARKAS_INTERCEPT size_t strlen(const char *text) { return farkas_text_length(text, SIZE_MAX); }
FARKAS_INTERCEPT size_t strnlen(const char *text, size_t limit) { return farkas_text_length(text, limit); }

FARKAS_INTERCEPT void *memchr(const void *bytes, int value, size_t size) {
  for (size_t i = 0; i < size; i++) {
    if (farkas_byte_at(bytes, i) == (unsigned char)value) {
      return (char *)bytes + i;
    }
  }
  return 0;
}

FARKAS_INTERCEPT char *strchr(const char *text, int value) { return memchr(text, value, strlen(text) + 1); }
FARKAS_INTERCEPT char *strcpy(char *to, const char *from) { return __asan_memcpy(to, from, strlen(from) + 1); }
FARKAS_INTERCEPT char *strcat(char *to, const char *from) { return strcpy(to + strlen(to), from), to; }

FARKAS_INTERCEPT char *strncpy(char *to, const char *from, size_t size) {
  size_t length = farkas_text_length(from, size);
  __asan_memset(to + length, 0, size - length);
  return __asan_memcpy(to, from, length);
}

static int farkas_format(char *to, size_t size, const char *format, va_list arguments) {
  va_list copy;
  va_copy(copy, arguments);
  size_t needed = (size_t)__real_vsnprintf(0, 0, format, copy) + 1;
  va_end(copy);
  size = needed < size ? needed : size;
  farkas_check(to, size);
  return __real_vsnprintf(to, size, format, arguments);
}

#define FARKAS_FORMAT(name, size, ...) \
  FARKAS_INTERCEPT int name(__VA_ARGS__, const char *format, ...) { \
    va_list arguments; \
    va_start(arguments, format); \
    int length = farkas_format(to, size, format, arguments); \
    va_end(arguments); \
    return length; \
  }
FARKAS_FORMAT(sprintf, SIZE_MAX, char *to)
FARKAS_FORMAT(snprintf, size, char *to, size_t size)

/* std::__glibcxx_assert_fail */
FARKAS_INTERCEPT void _ZSt21__glibcxx_assert_failPKciS0_S0_(const char *file, int line, const char *function, const char *text) {
  farkas_fail_assertion(text);
  farkas_finish(farkas_end_aborted, farkas_sigabrt);
}

extern void *dlsym(void *library, const char *name);
#define farkas_next_definition(name) dlsym((void *)-1 /* RTLD_NEXT */, name)

/* The compiled library throws from functions that may also return. */
FARKAS_INTERCEPT _Unwind_Reason_Code _Unwind_RaiseException(struct _Unwind_Exception *exception) {
  static _Unwind_Reason_Code (*real)(struct _Unwind_Exception *);
  real = real != 0 ? real : farkas_next_definition("_Unwind_RaiseException");
  __asan_handle_no_return();
  return real(exception);
}

/* The environment differs between variations, and each read of it is counted. */
static uint64_t farkas_noise(void) {
  uint64_t z = (++farkas_report->environment_reads + (farkas_variation << 32)) * UINT64_C(0x9e3779b97f4a7c15);
  z = (z ^ z >> 30) * UINT64_C(0xbf58476d1ce4e5b9);
  return z ^ z >> 31;
}

/* Starts within 17 years before 2037, and advances by up to 1 us or 20 ms with each read. */
static uint64_t farkas_clock_nanos(void) {
  static uint64_t now;
  now = now != 0 ? now : UINT64_C(1580000000000000000) + (farkas_noise() >> 5);
  return now += 1 + (uint32_t)farkas_noise() % (farkas_variation % 2 ? 20000000 : 1000);
}

FARKAS_INTERCEPT int clock_gettime(int clock, long *time) {
  uint64_t now = farkas_clock_nanos();
  time[0] = (long)(now / 1000000000), time[1] = (long)(now % 1000000000);
  return 0;
}

FARKAS_INTERCEPT int gettimeofday(long *time, void *zone) {
  uint64_t now = farkas_clock_nanos();
  time[0] = (long)(now / 1000000000), time[1] = (long)(now % 1000000000 / 1000);
  return 0;
}

FARKAS_INTERCEPT long time(long *to) {
  long now = (long)(farkas_clock_nanos() / 1000000000);
  return to != 0 ? *to = now : now;
}

FARKAS_INTERCEPT long clock(void) { return (long)(farkas_clock_nanos() / 1000 & 0xfffffff); }
FARKAS_INTERCEPT int getpid(void) { static int id; return id = id != 0 ? id : 2 + (int)(farkas_noise() >> 44); }

/* std::random_device::_M_getval */
FARKAS_INTERCEPT unsigned _ZNSt13random_device9_M_getvalEv(void *device) { return (unsigned)farkas_noise(); }

/* Without a seed, the numbers depend on the tests that a suite has run before. */
static int farkas_seeded;

FARKAS_INTERCEPT void srandom(unsigned seed) {
  farkas_seeded = 1;
  ((void (*)(unsigned))farkas_next_definition("srandom"))(seed);
}

FARKAS_INTERCEPT long random(void) {
  static long (*real)(void);
  real = real != 0 ? real : farkas_next_definition("random");
  return farkas_seeded ? real() : (long)(farkas_noise() >> 33);
}

FARKAS_INTERCEPT void srand(unsigned seed) { srandom(seed); }
FARKAS_INTERCEPT int rand(void) { return (int)random(); }
FARKAS_INTERCEPT long lrand48(void) { return (long)(farkas_noise() >> 33); }
FARKAS_INTERCEPT double drand48(void) { return (double)(farkas_noise() >> 11) * 0x1p-53; }

/* The variables that shells and CI systems usually set may be present or not. */
FARKAS_INTERCEPT char *getenv(const char *name) {
  static const char *const usual[] = {"CI", "COLORTERM", "DISPLAY", "HOME", "HOSTNAME", "LANG",
      "LD_LIBRARY_PATH", "LOGNAME", "PATH", "PWD", "SHELL", "TERM", "TMPDIR", "USER"};
  for (unsigned i = 0; i < sizeof usual / sizeof *usual; i++) {
    if (farkas_compare(name, usual[i], SIZE_MAX, 1) == 0) {
      return farkas_noise() % 2 ? "1" : 0;
    }
  }
  return 0;
}
