// Constants of other files are inputs that nothing writes.
// options: --budget 30s
// tier: all

extern const unsigned char classes[256];
extern const int limit;
extern const struct conf { const int a; const char *s; } conf;
extern struct hidden hidden;
int kind(int c) { if (classes[(unsigned char)c] & 2) return 1; return c > limit; }
int set(void) { if (conf.a == 3) return 2; return conf.s && conf.s[0] == 'q'; }
// infeasible in kept: limit == 6 true
int kept(int *to) { if (to && limit == 5) { *to = 6; if (limit == 6) return 1; } return 0; }
// open in same: p == &limit true
int same(const int *p) { if (p == &limit) return 1; return 0; }
// open in there: p == &hidden true
int there(struct hidden *p) { if (p == &hidden) return 1; return 0; }
