// Asked for one more round, the solver may give billions. Refinement follows a small number instead.
// options: --strategy arc --budget 25s
// tier: gate

int twelve_rounds(unsigned rounds) {
  unsigned stock = 0;
  for (unsigned i = 0; i < rounds; i++)
    stock += 3;
  if (stock == 36)
    return 1;
  return 0;
}
