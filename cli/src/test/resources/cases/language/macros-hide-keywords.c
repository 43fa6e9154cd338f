// Macros may hide keywords.
// options: --budget 10s --criterion branch
// strengthen: on

#define int long
#define static
#define while for
static int f(int a) { while (; a > 100; ) a /= 2; if (a > 3) return 1; return 0; }
