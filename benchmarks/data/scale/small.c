/* So small that a run shows only its fixed cost. */
int inside(int value, int low, int high) {
  if (value >= low && value <= high) return 1;
  return 0;
}
