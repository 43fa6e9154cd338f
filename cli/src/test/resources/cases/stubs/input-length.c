// No proof rests on how much input there is nor on what the system may do.
// options: --budget 10s
// tier: all

#include <stdio.h>
#include <unistd.h>
int far(void) {
  for (int i = 0; i < 20; i++) if (getchar() == EOF) return -1;
  return 1;
}
// open in farther: i < 700 false
int farther(void) {
  for (int i = 0; i < 700; i++) if (getchar() == EOF) return -1;
  return 1;
}
// open in failing: c == EOF true
// open in failing: ferror(stdin) true
// open in failing: c == EOF true
// open in failing: feof(stdin) false
int failing(void) {
  int c = getchar();
  if (c == EOF && ferror(stdin)) return 1;
  if (c == EOF && !feof(stdin)) return 2;
  return 0;
}
// open in ended: feof(stdin) true
int ended(void) { return feof(stdin) ? 1 : 0; }
// open in part: read(0, a, 4) < 0 true
int part(void) {
  char a[4];
  if (read(0, a, 4) < 0) return -1;
  return 0;
}
// infeasible in dead: c < -1 true
// infeasible in dead: c > 255 true
// infeasible in dead: c != EOF true
// infeasible in dead: feof(stdin) true
// infeasible in dead: c != EOF true
// infeasible in dead: ungetc(c, stdin) != c true
// infeasible in dead: getchar() != c true
int dead(void) {
  int c = getchar();
  if (c < -1) return 1;
  if (c > 255) return 2;
  if (c != EOF && feof(stdin)) return 3;
  if (c != EOF && (ungetc(c, stdin) != c || getchar() != c)) return 4;
  return 0;
}
