// Functions without source return them.
// options: --budget 10s --criterion branch

#include <stdlib.h>
struct words { unsigned char n; unsigned w[]; };
struct words *get(int id);
int use(int id) {
  struct words *b = get(id);
  if (!b || b->n < 2) return -1;
  if (b->w[0] == 0xCAFE && b->w[1] > 7) return 1;
  free(b);
  return 0;
}
int grow(struct words **p) {
  if (!p || !*p) return -1;
  struct words *q = realloc(*p, sizeof *q + 8);
  if (!q) return -2;
  *p = q;
  return q->n > 3 ? 1 : 0;
}
