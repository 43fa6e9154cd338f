// Functions may be named in dead code only. Compilers drop such code, and the function with it.
// options: --budget 10s --criterion branch
// strengthen: on

struct event { void (*handler)(struct event *); int n; };
void logged(struct event *);
int f(struct event *e) {
  if (0) {
    void traced(struct event *);
    e->handler = traced;
    e->handler = logged;
  }
  if (!e || !e->handler) return 0;
  e->handler(e);
  return e->n > 3;
}
