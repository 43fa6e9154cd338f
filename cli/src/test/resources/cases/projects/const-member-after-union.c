// A const member after a union is initialised.
// options: --budget 10s
// strengthen: on

struct setting { union { short raw; double value; }; const int lo : 5; };
int f(struct setting s) { return s.lo > 3 && s.raw == 0 ? 1 : 0; }
