// Behind setjmp anything may happen.
// options: --budget 30s
// tier: all

#include <setjmp.h>
static jmp_buf env;
// infeasible in inner: x > 3 false
int inner(int x) { if (x == 7) longjmp(env, x > 3 ? 2 : 1); return x; }
// open in protect: r == 1 true
int protect(int x) {
  int r = setjmp(env);
  if (r == 2) return -2;
  if (r == 1) return -1;
  return inner(x) > 5;
}
// open in never: setjmp(env) == 0 false
int never(int x) {
  if (setjmp(env) == 0) return x > 4 ? 1 : 2;
  return 3;
}
