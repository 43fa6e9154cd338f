/* Most conditions here are decided differently if a key of farkas.yaml is ignored. */
#include <stdarg.h>

int limit(void);
int mode = 1;

static int helper(int x) { return x > 3 ? 1 : 0; }

int valid(int x, int y) { return y > 0; }

int scalars(int x, int y)
{
    if (x > LIMIT) return 1;
    if (y <= 0) return 2;
    if (limit() != 7) return 3;
    if (mode != 1) return 4;
    return helper(x);
}

int pointers(int *p, int *q, const char *text, const char *bytes)
{
    if (!p || !q || !text || !bytes) return -1;
    if (text[0] && text[1] && text[2]) return 2;
    if (bytes[1]) return 3;
    if (p == q) return 1;
    return 0;
}

int variadic(int n, ...)
{
    va_list arguments;
    va_start(arguments, n);
    long value = va_arg(arguments, long);
    va_end(arguments);
    return value > 5000000000 ? 1 : 0;
}

int judge(int result) { return result >= 0; }

int enumerated(int a, int b)
{
    if (a > 0) return 2;
    return b > 0 ? 1 : 0;
}
