// A const pointer may point to its own structure.
// options: --budget 10s
// strengthen: on
// tier: all

struct node { union { char c; long l; } u; struct node *const next; };
int f(struct node *n) { return n && n->next == n ? 1 : 0; }
