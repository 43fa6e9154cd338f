// Inline functions have no definition for calls of their own.
// options: --budget 10s --criterion mcdc
// strengthen: on

inline int square(int x) { return x > 100 || x < -100 ? 0 : x * x; }
int large(int a) { return square(a) > 10 && a > 0; }
