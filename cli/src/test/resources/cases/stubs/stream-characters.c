// A character of any stream is one or eof.
// options: --budget 10s

#include <stdio.h>
// infeasible in next: c > 255 true
// infeasible in next: c < EOF true
int next(FILE *f) {
  int c = fgetc(f);
  if (c > 255) return 1;
  if (c < EOF) return 2;
  if (c == EOF) return 3;
  return c == 255 ? 4 : 5;
}
