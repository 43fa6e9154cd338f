// What the environment may do after the program touched it is never ruled out.
// options: --budget 10s --criterion branch
// tier: all

#include <stdio.h>
#include <stdlib.h>
// open in again: getchar() != EOF true
int again(void) {
  if (getchar() != EOF) return 0;
  clearerr(stdin);
  if (getchar() != EOF) return 1;
  return 2;
}
// open in half: !fgets(line, sizeof line, stdin) && line[0] == 'x' true
int half(void) {
  char line[6] = "";
  if (!fgets(line, sizeof line, stdin) && line[0] == 'x') return 1;
  return 0;
}
// open in rewound: getchar() != c true
int rewound(void) {
  int c = getchar();
  if (c == EOF) return 0;
  ungetc(c, stdin);
  rewind(stdin);
  if (getchar() != c) return 1;
  return 2;
}
// open in set: getenv("LEVEL") true
int set(void) {
  if (getenv("LEVEL")) return 0;
  setenv("LEVEL", "1", 1);
  if (getenv("LEVEL")) return 1;
  return 2;
}
