// A pointer to a place that the inputs choose is followed. The place may be one of many: then
// nothing is known of any of them, but the run goes on.
// options: --budget 10s

int next(unsigned char **at, unsigned char *end);
int walk(unsigned char *text, unsigned n) {
  unsigned char *at = text;
  if (!text || n > 6) return 0;
  if (!next(&at, text + n)) return 1;
  if (n == 5) return 2;
  return 3;
}
