// Variables may have aliases.
// options: --budget 10s --criterion branch
// strengthen: on

int real(int a) { return a > 3 ? 1 : 2; }
int other(int a) __attribute__((alias("real")));
int level = 3;
extern int same __attribute__((alias("level")));
int f(int a) { if (other(a) == 1 && same == 9) return 1; return 0; }
