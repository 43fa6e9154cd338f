// The source may declare library functions with its own types.
// options: --budget 10s
// strengthen: on

extern char *malloc(unsigned long size);
extern void free(char *block);
extern int printf(char *format, ...);
int f(void) { char *p = malloc(4); if (!p) return 0; free(p); return 1; }
