// The source may declare malloc in a 32-bit program.
// options: --budget 10s -- -m32
// strengthen: on
// tier: all

extern void *malloc(unsigned int size);
int f(void) { return malloc(4) ? 1 : 0; }
