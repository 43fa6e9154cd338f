// Sequences of calls get them.
// options: --budget 10s --calls 2

static int last;
int step(int n, int m[n][n]) {
  if (n != 2 || !m) return 0;
  if (last == 9 && m[1][0] == 3) return 1;
  last = m[0][1];
  return 0;
}
