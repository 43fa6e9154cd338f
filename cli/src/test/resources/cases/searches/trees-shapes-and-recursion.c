// Shapes grow and stubs recursion and switches are followed.
// options: --function unit --strategy trees --criterion branch
// tier: all

#include <string.h>
struct list { int value; struct list *next; };
int sensor(void);
static int length(const struct list *l) { return l ? 1 + length(l->next) : 0; }
int unit(const char *word, const struct list *l) {
  if (strcmp(word, "tableau") == 0) return 1;
  if (length(l) == 4) return 2;
  switch (sensor() - sensor()) {
  case 77: return 3;
  case -5: return 4;
  }
  return 0;
}
