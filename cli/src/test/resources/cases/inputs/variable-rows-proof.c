// What no elements reach is infeasible. The call gets flat memory, and a loop over all rows sees
// just that.
// options: --budget 10s --criterion branch
// then: certify
// tier: all

// infeasible in sum: t > 28 true
int sum(int n, int m[n][n]) {
  int t = 0;
  if (n != 2 || !m) return -1;
  for (int i = 0; i < n; i++) for (int j = 0; j < n; j++) t += m[i][j] & 7;
  if (t > 28) return 1;
  if (t == 28) return 2;
  return 0;
}
