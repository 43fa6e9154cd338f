// Macros may change types.
// options: --budget 10s --criterion branch
// strengthen: on
// tier: all

#define int long
#define char short
#define double float
#define unsigned
struct s { int a; char b[3]; double d; unsigned int u; };
int ext(int a, char *b, double d);
int level;
static char table[4];
int f(int a, struct s *s, char *p, double d) {
  if (ext(a, p, d) == 0x100000000) return 1;
  if (s && s->a == 0x200000000 && s->b[1] == 300 && s->d == 0.5f && s->u > 7) return 2;
  if (p && *p == 700) return 3;
  if (level == 0x300000000) return 4;
  if (table[2] == 4000) return 5;
  return -1;
}
