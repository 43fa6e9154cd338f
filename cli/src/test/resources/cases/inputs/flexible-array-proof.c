// What they can never hold is proved.
// options: --budget 10s --criterion branch

struct table { unsigned char n; short kind; int v[]; };
// infeasible in greatest: m < 0 true
int greatest(const struct table *t) {
  int m = 0;
  if (!t) return -1;
  for (int i = 0; i < t->n; i++) if (t->v[i] > m) m = t->v[i];
  if (m < 0) return 1;
  return t->n > 0 && t->v[0] > 5 && t->v[0] < 3;
}
