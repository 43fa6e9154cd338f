// Lengths of other kinds prove nothing. Whatever may tell how many elements there are: nothing is
// proved from there being one.
// options: --budget 10s --criterion branch
// tier: all

#include <stddef.h>
#include <stdint.h>
struct named { int tag; char *name; };
static uint8_t shared[300];
int narrow(uint8_t *to, uint8_t len);
int halves(uint16_t *to, uint8_t count);
int all(uint8_t *to, size_t size);
int records(struct named *to, size_t count);
int behind(uint8_t *to, int offset, int len);
int before(int len, uint8_t *to);
int upto(uint8_t *to, uint8_t *end);
int told(uint8_t *to, size_t *len);
int members(void *to, size_t size, size_t nmemb);
int limited(uint8_t *to, size_t size, int max_tries);
int fixed(uint8_t to[4]);
int whole(uint8_t (*to)[4]);
int u_narrow(void) { narrow(shared, 200); if (shared[199] == 3) return 1; return 0; }
int u_halves(void) {
  static uint16_t v[210];
  halves(v, 200);
  if (v[100] == 3) return 1;
  return 0;
}
int u_all(void) { all(shared, (size_t)-1); if (shared[9] == 3) return 1; return 0; }
int u_records(void) {
  struct named v[3] = {{0}};
  records(v, 3);
  if (v[2].tag == 1) return 1;
  return 0;
}
int u_behind(void) { uint8_t v[4] = {0}; behind(v, 0, 4); if (v[3] == 3) return 1; return 0; }
int u_before(void) { uint8_t v[4] = {0}; before(4, v); if (v[3] == 3) return 1; return 0; }
int u_upto(void) { uint8_t v[4] = {0}; upto(v, v + 4); if (v[3] == 3) return 1; return 0; }
int u_told(void) {
  uint8_t v[4] = {0};
  size_t n = 4;
  told(v, &n);
  if (v[3] == 3) return 1;
  return 0;
}
int u_members(void) {
  uint16_t v[4] = {0};
  members(v, 2, 4);
  if (v[3] == 3) return 1;
  return 0;
}
int u_limited(void) {
  uint8_t v[4] = {0};
  limited(v, 4, 0);
  if (v[3] == 3) return 1;
  return 0;
}
int u_fixed(void) { uint8_t v[4] = {0}; fixed(v); if (v[3] == 3) return 1; return 0; }
int u_whole(void) { uint8_t v[4] = {0}; whole(&v); if (v[3] == 3) return 1; return 0; }
