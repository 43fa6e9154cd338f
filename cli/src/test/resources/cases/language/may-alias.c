// Types that may alias are without effective types.
// options: --budget 30s

typedef int __attribute__((may_alias)) word;
// open in unit: *i == 0x3f800000 true
int unit(word *i, float *f) { *i = 0; *f = 1.0f; if (*i == 0x3f800000) return 1; return 0; }
