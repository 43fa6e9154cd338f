// Bits are not written through members of which they are no values.
// options: --budget 10s

union wide { long double d; unsigned long long w[2]; };
union deep { struct { long double d[1]; } s; unsigned long long w[2]; };
union flag { _Bool b; unsigned char c; };
int wide(union wide *u) { return u->w[0] == 1 && u->w[1] == 5; }
int deep(union deep *u) { return u->w[0] == 1 && u->w[1] == 5; }
int flag(union flag *u) { return u && u->c == 6; }
