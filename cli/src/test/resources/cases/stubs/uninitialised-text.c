// Characters without a value are no text.
// options: --budget 10s --criterion statement

#include <stdio.h>
// open in f: return 1 executed
// open in f: return 2 executed
int f(int n)
{
    char none[4], some[4];
    some[0] = 'a';
    if (n == 1) { printf("%.3s", none); return 1; }
    if (n == 2) { puts(some); return 2; }
    if (n == 3) { printf("%.1s", some); return 3; }
    some[1] = 0;
    puts(some);
    return 0;
}
