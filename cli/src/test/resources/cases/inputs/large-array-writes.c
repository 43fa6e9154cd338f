// Reads see earlier writes fills and copies.
// options: --budget 10s --criterion branch
// tier: all

#include <string.h>
static char flash[256 * 1024];
struct cpu { void (*irq)(void); unsigned short pc; unsigned char memory[65536]; };
int written(unsigned a, unsigned b) {
  if (a >= sizeof flash || b >= sizeof flash) return -1;
  flash[5000] = 'o';
  flash[a] = 'n';
  flash[6000] = 'p';
  if (flash[b] == 'p' && flash[5000] == 'n' && b > 7000) return 1;
  return 0;
}
int erased(unsigned sector, unsigned a) {
  if (sector >= 64 || a >= sizeof flash) return -1;
  if (flash[a]) return -2;
  memset(&flash[sector * 4096], 7, 4096);
  if (flash[a] == 7 && a > 100000) return 1;
  return 0;
}
int copied(unsigned a, unsigned n) {
  char b[16];
  if (n > 16 || n < 4 || a > sizeof flash - 16) return -1;
  memcpy(b, flash + a, n);
  if (b[3] == 'Q' && a == 77777) return 1;
  return 0;
}
int member(struct cpu *c) {
  if (c && c->memory[c->pc] == 76 && c->pc > 40000) return 1;
  return 0;
}
