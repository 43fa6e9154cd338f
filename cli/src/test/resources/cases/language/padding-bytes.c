// Bytes that tests leave zero prove nothing.
// options: --budget 30s --criterion branch
// tier: all

int memcmp(const void *, const void *, unsigned long);
struct pad { char c; int i; };
// open in differ: memcmp(a, b, sizeof *a) true
int differ(struct pad *a, struct pad *b) {
  if (!a || !b || a->c != b->c || a->i != b->i) return 0;
  return memcmp(a, b, sizeof *a) ? 1 : 2;
}
// infeasible in exact: a.i == 5 && a.c == 2 && a.i == 6 true
int exact(struct pad a) { if (a.i == 5 && a.c == 2 && a.i == 6) return 1; return 0; }
// open in real: __real__ z == 2.0 true
int real(_Complex double z) { return __real__ z == 2.0 ? 1 : 0; }
