// Other pointers may lead to their elements. C11 6.5p7: the elements are of their own type, and
// any pointer to it may lead there.
// options: --budget 10s

struct table { char n; short kind; int v[]; };
int write(struct table *t, int *p) {
  if (t->n != 1) return 0;
  t->v[0] = 1;
  *p = 2;
  return t->v[0] == 2 ? 1 : 2;
}
