// Printf that writes into memory is not taken for output alone.
// options: --budget 10s --criterion branch

#include <stdio.h>
// open in counted: n == 3 true
// open in counted: n == 3 false
int counted(int x) {
  int n = 0;
  printf("%d%n", x, &n);
  if (n == 3) return 1;
  return 0;
}
// infeasible in plain: n == 3 true
int plain(int x) {
  int n = 0;
  printf("%%n %-5.3d name%s", x, "n");
  if (n == 3) return 1;
  return 0;
}
