// A static local that nothing writes has only its initial value.
// options: --budget 30s --calls 2
// tier: all

void use(int *);
// infeasible in kept: limit == 11 true
// infeasible in kept: table[k & 1] == 7 true
int kept(int k) {
  static int limit = 10;
  static int table[3] = {1, 2, 3};
  if (limit == 11) return 2;
  return table[k & 1] == 7 ? 4 : 5;
}
int written(int k) { static int calls; if (calls == 2) return 1; calls += k; return 0; }
// infeasible in shown: seen > 2 true
int shown(void) { static int box = 1; use(&box); static int seen = 2; return seen > 2 ? 1 : 0; }
