// Tables behind pointers.
// options: --budget 10s --criterion branch

int cells(int *(*pa)[2]) {
  if (pa && (*pa)[1] && *(*pa)[1] == 6) return 2;
  return 3;
}
int rows(int *m[2][2]) {
  if (!m[1][0]) return 0;
  return *m[1][0] == 3 ? 1 : 2;
}
struct in { int k; int *p; };
int inside(struct in g[2][3], int i) {
  if (i < 0 || i > 2 || !g[1][i].p) return 1;
  return *g[1][i].p == 7 ? 2 : 3;
}
int calls(int (*(*tab)[2])(void)) {
  if (!tab || !(*tab)[1]) return 0;
  return (*tab)[1]() == 5 ? 1 : 2;
}
