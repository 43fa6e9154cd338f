// Nothing is proved of inexact functions.
// options: --budget 10s

#include <math.h>
// open in f: sinl(x) > 2 true
int f(long double x) { if (expl(x) > 9) return 1; return sinl(x) > 2 ? 2 : 0; }
