struct Stairs {
  Stairs() {}
};
int walk(Stairs stairs, unsigned count) {
  unsigned left = 0, right = 0;
  while (left < count) {
    left++;
    right++;
  }
  return left != right ? -1 : 0;
}
