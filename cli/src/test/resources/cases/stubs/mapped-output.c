// options: --budget 1s
#include <stdio.h>
#include <unistd.h>

// open in redirected: view[0] != was true
int redirected(const char *view, int file) {
  dup2(file, 2);
  char was = view[0];
  fprintf(stderr, "z");
  return view[0] != was ? 1 : 0;
}
