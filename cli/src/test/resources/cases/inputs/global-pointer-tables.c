// Tables at file scope.
// options: --budget 10s --criterion branch

static int *table[2][2];
int cell(void) {
  if (!table[1][0]) return 0;
  return *table[1][0] == 3 ? 1 : 2;
}
static char *names[2][3];
int name(int i) {
  if (i < 0 || i > 2 || !names[1][i]) return 1;
  return names[1][i][0] == 'q' ? 2 : 3;
}
typedef int (*handler)(int);
handler handlers[2][3];
int dispatch(unsigned s, unsigned e) {
  if (s > 1 || e > 2) return -2;
  handler h = handlers[s][e];
  if (!h) return -1;
  return h(4) == 9 ? 1 : 2;
}
struct in { int k; int *p; };
static struct in grid[2][2];
int inside(void) {
  if (!grid[1][1].p) return 1;
  return *grid[1][1].p == grid[1][1].k ? 2 : 3;
}
