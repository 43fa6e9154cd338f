/* The files of a C++ library, whose streams need descriptors. */
#include "files.h"

#include "faults.h"
#include "feedback.h"

#include <sys/mman.h>

enum { WORK_PER_FILE = 1500 };

const char path_format[] = "/proc/self/fd/%d";

FILE *open_contents(text contents) {
  int file = memfd_create("farkas", 0);
  if (file < 0 || write(file, contents.bytes, contents.size) != contents.size) {
    _exit(EXIT_NO_RESOURCES);
  }
  lseek(file, 0, SEEK_SET);
  run.work += WORK_PER_FILE;
  return fdopen(file, "r");
}

EXPORTED FILE *fopen(const char *path, const char *mode) {
  return farkas_system_open(path, mode);
}

EXPORTED FILE *fopen64(const char *path, const char *mode) {
  return farkas_system_open(path, mode);
}

EXPORTED int fclose(FILE *stream) {
  return farkas_system_close(stream);
}

/*
 * A file stream asks this for the bytes that are left. The sandbox would refuse, but a real run
 * does not.
 */
EXPORTED int ioctl(UNUSED int file, UNUSED unsigned long request, ...) {
  if (run.active) {
    fail(UNUSABLE, 0);
  }
  errno = EPERM;
  return -1;
}
