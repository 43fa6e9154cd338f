/*
 * Likewise, for a suite in a test framework. Frameworks make pipes and process groups, set timers,
 * and keep messages in temporary files: those are in memory here, since the container has no files.
 */
#define FARKAS_CONTAINER_FOR_FRAMEWORKS 1

#include "trial.c"

extern void *fdopen(int file, const char *mode);
extern int *__errno_location(void);
extern int mkostemp(char *name, int flags);
extern void *_IO_fopen(const char *name, const char *mode); /* the C library's fopen */

static char farkas_temporary_name[256];
static int farkas_temporary_file = -1;

/* In place of the C library's. */
int mkstemp(char *name) {
  const char *in_tmp = farkas_after(name, "/tmp/");
  if (in_tmp != NULL && !farkas_contains(in_tmp, "/")) {
    /* As in a delivered suite, the name becomes one in the current folder. */
    name[0] = '.';
    name[in_tmp - name - 1] = '-';
  }
  if (farkas_has_folder()) {
    return mkostemp(name, 0);
  }
  if (farkas_reports_refusals != NULL) {
    farkas_judge_path(name, 1);
  }
  int file = (int)farkas_call2(__NR_memfd_create, "farkas", 0);
  if (file < 0) {
    *__errno_location() = -file;
    return -1;
  }
  if (farkas_temporary_file >= 0) {
    farkas_call1(__NR_close, farkas_temporary_file);
  }
  farkas_temporary_file = (int)farkas_call1(__NR_dup, file);
  for (unsigned i = 0; i < sizeof farkas_temporary_name - 1; i++) {
    farkas_temporary_name[i] = name[i];
    if (name[i] == 0) {
      break;
    }
  }
  return file;
}

/* The number in a path /proc/self/fd/N; otherwise -1. */
static int farkas_descriptor_in(const char *name) {
  int number = 0;
  for (const char *start = "/proc/self/fd/"; *start != 0; start++) {
    if (*name++ != *start) {
      return -1;
    }
  }
  for (unsigned i = 0; i < 4 && name[i] >= '0' && name[i] <= '9'; i++) {
    number = 10 * number + name[i] - '0';
    if (name[i + 1] == 0) {
      return number;
    }
  }
  return -1;
}

/* A duplicate would share its position with the original. */
static int farkas_copy_of(int file) {
  char bytes[512];
  int copy = (int)farkas_call2(__NR_memfd_create, "farkas", 0);
  for (long size; (size = farkas_call3(__NR_read, file, bytes, sizeof bytes)) > 0;) {
    farkas_call3(__NR_write, copy, bytes, size);
  }
  farkas_call3(__NR_lseek, copy, 0, 0);
  return copy;
}

static void *farkas_open_other(const char *name, const char *mode) {
  long flags = mode[0] != 'r' ? farkas_open_creating : farkas_contains(mode, "+") ? 02 /* O_RDWR */ : 0;
  long file = farkas_reports_refusals != NULL ? farkas_judge_open(name, flags) : -farkas_enoent;
  if (file < 0) {
    *__errno_location() = (int)-file;
    return NULL;
  }
  return fdopen((int)file, mode);
}

/*
 * Likewise: of all files only the last temporary one can be opened by its name, and those that a
 * test has made in memory can be read. The library search judges each path itself.
 */
__attribute__((weak)) void *fopen(const char *name, const char *mode) {
  int own = farkas_watch_call == NULL ? farkas_descriptor_in(name) : -1;
  if (own > 2 && mode[0] == 'r' && farkas_call3(__NR_lseek, own, 0, 0) == 0) {
    return fdopen(farkas_copy_of(own), mode);
  }
  if (farkas_uses_gate() && (farkas_has_folder() || farkas_project == NULL)) {
    return _IO_fopen(name, mode);
  }
  unsigned i = 0;
  while (name[i] != 0 && name[i] == farkas_temporary_name[i]) {
    i++;
  }
  if (farkas_temporary_file < 0 || name[i] != farkas_temporary_name[i]) {
    return farkas_open_other(name, mode);
  }
  farkas_call3(__NR_lseek, farkas_temporary_file, 0, 0);
  return fdopen((int)farkas_call1(__NR_dup, farkas_temporary_file), mode);
}

void *fopen64(const char *name, const char *mode) __attribute__((weak, alias("fopen")));
