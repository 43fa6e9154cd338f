// Lists of arguments among the inputs are passed on but not looked into.
// options: --budget 30s
// tier: all

#include <stdarg.h>
struct log { int level; va_list kept; };
int vlog(int level, va_list args);
int passed(struct log *log, int n) { if (log && n > 2) return vlog(n, log->kept); return 0; }
// open in third: va_arg(args, int) == 5 true
// open in third: va_arg(args, int) == 5 false
int third(va_list args, int n) { if (n < 3) return 0; if (va_arg(args, int) == 5) return 1; return 2; }
