// Numbers from the library are what it says of them.
// options: --budget 10s

#include <stdlib.h>
#include <time.h>
// infeasible in dice: r < 0 true
int dice(void) {
  int r = rand();
  if (r < 0) return -1;
  if (rand() == RAND_MAX) return 6;
  return r % 6 == 5 ? 5 : 1;
}
// open in now: time(&t) != t true
int now(void) {
  time_t t;
  if (time(&t) != t) return -1;
  if (time(NULL) > t) return 1;
  return 0;
}
