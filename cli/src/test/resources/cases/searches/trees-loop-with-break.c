// A loop that break left starts its count again.
// options: --function unit --strategy trees --criterion branch --tree-repeats 1 --loop-count 12=20
// tier: all

int unit(int stop, int n) {
  int total = 0;
  for (int round = 0; round < 2; round++) {
    int i = 0;
    do {
      if (round == 0 && i == stop) break;
      total++;
    } while (++i < n);
  }
  if (total == 27) return 1;
  return 0;
}
