// Weak definitions are definitions.
// options: --budget 10s --criterion mcdc
// then: certify

__attribute__((weak)) int limit = 5;
__attribute__((weak)) int scaled(int a) { return a > 0 ? 3 : 4; }
void Default_Handler(void) {}
void NMI_Handler(void) __attribute__((weak, alias("Default_Handler")));
void (*const vectors[])(void) = {NMI_Handler};
// infeasible in use: vectors[n] false
int use(int a, unsigned n) {
  if (scaled(a) == 3 && a > limit) return 1;
  if (n < 1 && vectors[n]) return 2;
  return scaled(a) == 5;
}
