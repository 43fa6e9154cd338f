int read_heat(void);

int fan_step(unsigned char limit, int *speed) {
  if (limit > 300) return -1;
  *speed = read_heat() > limit ? 90 : 10;
  return 0;
}
