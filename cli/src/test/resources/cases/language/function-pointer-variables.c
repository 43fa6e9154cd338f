// What variables point to may be functions without source.
// options: --budget 30s

int (*one)(int *), (*table[2])(long *);
// infeasible in hook: w != 3 true
int hook(void) { int v = 2, w = 3; if (one) one(&v); if (w != 3) return 1; return v == 77; }
int hooks(void) { long v = 2; if (table[1]) return table[1](&v) == 7 && v == 5; return 0; }
