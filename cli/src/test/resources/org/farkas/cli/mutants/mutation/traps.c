/* Mutants that look equivalent, next to those that are. */
int g, m[2];
#define F(name) long long name(signed char a, unsigned char b, int *p)

F(f0) { return a > b ? a : b; }
F(f1) { int x = a; if (x < 0) x = -x; return x; }
F(f2) { if (a > 5) { a = 5; g = 1; } return a; }
F(f3) { if (*p > 2) *p = 2; return g; }
F(f4) { if (*p > a) { g = a; return *p; } return g; }
F(f5) { if (g > a) { *p = a; return g; } return 0; }
F(f6) { return b != 0 && a / b > 1; }
F(f7) { return b < 32 ? 1u << b : 0; }
F(f8) { int x = a * 16777216; if (x < 0) x = -x; return x; }
F(f9) { return a > 0 && g++ > 0; }
F(f10) { unsigned char c = b; c += 128; return c; }
F(f11) { int n = 0; for (int i = 0; i < (b & 3); i++) if (m[i & 1] > n) n = m[i & 1]; return n; }
F(f12) { return b < 2 && m[b] > 0; }
F(f13) { float x = a / 2.0f; return (x < 1 && b) + (char)(x * 3 > 0) + (int)x; }
F(f14) { int r; if (a) r = b; else r = 0; { int b = r; r = b > 9 ? 9 : b; } return r; }
F(f15) { struct { unsigned n : 2; } s = {b}; if (s.n > 2) s.n = 6; return s.n; }
F(f16) { _Bool t = a & 2; t += 1; return t ? a < 0u : 7; }
F(f17) { if (b > 9) goto end; int n = a; end: return b <= 9 && n > 3; }
F(f18) { int *q = m + (b & 1); return (q < m + 1) + 2 * ((g += a) > 3); }
F(f19) { a = a >> 7; switch (a + 1) { case 0: g = g * 1; default: g |= 0; } return ~a; }
F(f20) { return b < 2 && *p > 0; }
