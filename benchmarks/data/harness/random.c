/* Random testing: random SECONDS FOLDER. It stores the seed of each test that takes a new edge. */
#include <time.h>

#include "repeat.h"

static int new_edge;

void __sanitizer_cov_trace_pc_guard_init(uint32_t *start, uint32_t *stop) {
  (void)start;
  (void)stop;
}

void __sanitizer_cov_trace_pc_guard(uint32_t *seen) {
  new_edge |= !*seen;
  *seen = 1;
}

static double now(void) {
  struct timespec time;
  clock_gettime(CLOCK_MONOTONIC_COARSE, &time);
  return time.tv_sec + time.tv_nsec / 1e9;
}

int main(int count, char **arguments) {
  if (count != 3 || chdir(arguments[2]) != 0) {
    return 2;
  }
  double end = now() + atof(arguments[1]);
  for (unsigned long long seed = 1; now() < end; seed++) {
    new_edge = 0;
    use_seed(seed);
    run_task();
    if (new_edge) {
      char name[32];
      snprintf(name, sizeof name, "%llu", seed);
      FILE *file = fopen(name, "w");
      if (!file || fputs(name, file) < 0 || fclose(file) != 0) {
        return 1;
      }
    }
  }
  return 0;
}
