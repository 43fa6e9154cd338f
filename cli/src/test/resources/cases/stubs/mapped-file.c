// A write to a file changes the memory that maps it.
// options: --budget 1s

#include <stdio.h>
#include <unistd.h>

// open in written: view[0] != was true
int written(const char *view, int fd) {
  char was = view[0];
  write(fd, "z", 1);
  return view[0] != was ? 1 : 0;
}

// open in flushed: view[0] != was true
int flushed(const char *view, FILE *file) {
  char was = view[0];
  fputc('z', file);
  fflush(file);
  return view[0] != was ? 1 : 0;
}

// open in unbuffered: view[0] != was true
int unbuffered(const char *view, FILE *file) {
  char was = view[0];
  fputs("z", file);
  return view[0] != was ? 1 : 0;
}

// infeasible in logged: view[0] != was true
int logged(const char *view) {
  char was = view[0];
  fprintf(stderr, "z");
  return view[0] != was ? 1 : 0;
}
