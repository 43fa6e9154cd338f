// A unit that never returns is covered by tests that run until they are stopped.
// options: --budget 30s

int spin(int x) {
  int n = 0;
  while (1) {
    if (x > 3) n += 1; else n -= 1;
    if (n > 100) n = 0;
    if (n < -100) n = 0;
  }
}
