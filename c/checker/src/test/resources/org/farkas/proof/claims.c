// The checker is told that the last condition of each line is never true. See ClaimCasesTest.
void touch(void);
void keep(int *);
int shared;

int masked(unsigned x) { return (x & 7) > 7 ? 1 : 0; } // infeasible
int bound(unsigned x) { return (x & 7) >= 7 ? 1 : 0; } // reachable
int wraps(unsigned x) { return x + 1 < x ? 1 : 0; } // reachable
int overflows(int x) { return x + 1 < x ? 1 : 0; } // infeasible
int extends(signed char c) { return c < 0 ? 1 : 0; } // reachable
int widens(unsigned char c) { return c > 255 ? 1 : 0; } // infeasible
int unordered(float x) { return x != x ? 1 : 0; } // reachable
int aliases(int *p, int *q) { *p = 1; *q = 2; return *p == 2 ? 1 : 0; } // reachable
int stores(int *p, int *q) { *p = 1; *q = 2; return *p == 3 ? 1 : 0; } // infeasible
int callee_writes(void) { shared = 1; touch(); return shared == 2 ? 1 : 0; } // reachable
int escaped(void) { int v; keep(&v); v = 1; touch(); return v == 2 ? 1 : 0; } // reachable
int unescaped(void) { int v[1] = {1}; touch(); return v[0] == 2 ? 1 : 0; } // infeasible
int device(volatile int *p) { *p = 1; return *p == 2 ? 1 : 0; } // reachable
int later_call(void) { static unsigned n; return n++ == 900 ? 1 : 0; } // reachable
int late(unsigned n) { unsigned i = 0; while (i < n) i++; return i == 900 ? 1 : 0; } // reachable
int after_loop(unsigned n) { unsigned i = 0; while (i < n) i++; return i < n ? 1 : 0; } // infeasible
int loop_writes(unsigned n) { unsigned v[1] = {0}; while (n--) v[0]++; return v[0] == 900 ? 1 : 0; } // reachable
int fallback(int x) { switch (x) { case 1: return 0; default: return x == 1 ? 1 : 0; } } // infeasible
int falls(int x) { switch (x) { case 1: default: return x == 1 ? 1 : 0; } } // reachable
