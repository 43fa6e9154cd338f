// A variable length array has hundreds of structures.
// options: --budget 10s --criterion branch
// tier: all

struct point { long x, y, z; };
int f(int n) {
  if (n < 1 || n > 400) return -1;
  struct point a[n];
  a[n - 1].z = 7 * n;
  if (a[n - 1].z == 2191) return 1;
  return 0;
}
