// Functions may be called as what programs start with.
// options: --budget 10s
// strengthen: on

static inline void reset(void) {
  extern void _start(void) __attribute__((noreturn));
  _start();
}
int _init(int n);
int level(int n) {
  if (n > 3 && n < 9) return 1;
  return 0;
}
int begin(int n) {
  if (_init(n) == 7) return 1;
  return 0;
}
int again(int n) {
  if (n == 5) reset();
  return n;
}
