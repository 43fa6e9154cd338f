// Variables of other files may be declared in functions only.
// options: --budget 10s --criterion branch
// strengthen: on

int f(int a) {
  extern volatile int level;
  extern const unsigned char table[3];
  extern int (*hook)(int);
  if (a > 3 && level == 2) return 1;
  if (table[1] == 200 && hook && hook(a) == 7) return 2;
  return 0;
}
