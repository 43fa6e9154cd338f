// Without effective types one type is still proved about.
// options: --budget 30s -- -fno-strict-aliasing

// infeasible in same: *p == 7 true
int same(int *p, int *q) { *p = 5; *q = 9; if (*p == 7) return 1; return 0; }
// infeasible in bytes: *q == 3 true
int bytes(unsigned char *p, int *q) { *q = 0; p[0] = 1; if (*q == 3) return 1; return 0; }
