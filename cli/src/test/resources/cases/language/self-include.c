// Files may include themselves.
// options: --budget 10s --criterion branch
// strengthen: on

#ifndef PASS
#define PASS 1
#define ITEM(n, v) case v: return n;
int f(int c) {
  switch (c) {
#include __FILE__
  }
  return 0;
}
#else
ITEM(5, 3)
ITEM(6, 7)
#endif
