// Code behind the text of a number is reached and nothing is proved of it. Counted work underrates
// the formatting of doubles: 10 s of it take many minutes.
// options: --budget 500ms
// tier: all

#include <stdio.h>
#include <string.h>
// open in report: length > 38 true
int report(char to[40], double v, int n) {
  int length = snprintf(to, 40, "%d: %.2f", n, v);
  if (v > 100.0) return 1;
  if (n == 77) return 2;
  return length > 38 ? 3 : 0;
}
// open in fixed: strcmp(b, "  2.2|1.234568e+04|0.0001  |+1E-07") != 0 true
int fixed(int n) {
  char b[40];
  sprintf(b, "%5.1f|%e|%-8g|%+G", 2.25, 12345.678, 0.0001, 1e-7);
  if (strcmp(b, "  2.2|1.234568e+04|0.0001  |+1E-07") != 0) return 9;
  return n > 3;
}
int sign(double v) {
  char b[400];
  sprintf(b, "%f", v);
  return b[0] == '-' ? 1 : 2;
}
// open in place: b[0] == '(' false
int place(const void *p, int n) {
  char b[40];
  snprintf(b, sizeof b, "%p", p);
  if (n == 9) return 1;
  return b[0] == '(' ? 2 : 3;
}
