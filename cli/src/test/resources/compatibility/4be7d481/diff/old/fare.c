int capped(int cents) { return cents > 500 ? 500 : cents; }

unsigned total(unsigned stops) {
  unsigned sum = 0;
  for (unsigned i = 0; i < stops; i++) sum += 2 * i;
  return sum;
}

int is_child(int age) { return age < 12; }
