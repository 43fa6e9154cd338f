// Strings switches and crashing candidates have distances.
// options: --strategy evolve --not-null s --budget 5s
// tier: all

#include <string.h>
int f(const char *s, int n, int d) {
  if (n < 0) return -1;
  switch (n / d) { case 70001: if (strcmp(s, "open") == 0) return 1; break; default: break; }
  return 0;
}
