// Types keep their alignment.
// options: --budget 10s --criterion branch
// strengthen: on

struct cell { _Alignas(64) int v; };
// open in f: (__UINTPTR_TYPE__)p & 63 true
int f(struct cell *p) {
  if (!p) return 0;
  if ((__UINTPTR_TYPE__)p & 63) return 1;
  return p->v == 8 ? 3 : 4;
}
