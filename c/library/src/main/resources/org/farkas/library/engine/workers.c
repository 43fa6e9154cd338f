#include "workers.h"

#include "feedback.h"
#include "files.h"
#include "model.h"
#include "random.h"
#include "shared.h"
#include "system_state.h"

#include <sys/wait.h>
#include <time.h>

enum {
  MAX_RESTARTS = 200,
  STUCK_SECONDS = 10,
  COUNTED_STUCK_SECONDS = 120, /* Counted work must repeat its result on a busy machine too. */
};

struct worker worker;

int on_all_workers(void (*work)(void)) {
  int running = 0;
  int restarts = 0;
  int status;
  for (int missing = settings.workers; missing + running > 0; running--) {
    for (; missing > 0; missing--) {
      running++;
      random_state = random_bits();
      if (fork() == 0) {
        worker.stuck_seconds = settings.counted ? COUNTED_STUCK_SECONDS : STUCK_SECONDS;
        alarm(worker.stuck_seconds);
        catch_faults();
        prepare_worker_folders();
        save_system_state();
        work();
        now_millis();
        _exit(0);
      }
    }
    if (wait(&status) < 0) {
      break;
    }
    missing = status != 0 && restarts++ < MAX_RESTARTS;
  }
  return restarts;
}

static long clock_start;

static long read_clock(void) {
  struct timespec time;
  if (settings.counted) {
    return shared->work / WORK_PER_MILLI;
  }
  clock_gettime(CLOCK_MONOTONIC, &time);
  return time.tv_sec * 1000 + time.tv_nsec / 1000000;
}

void start_clock(void) {
  clock_start = read_clock();
}

long now_millis(void) {
  if (worker.stuck_seconds) {
    alarm(worker.stuck_seconds);
  }
  __sync_fetch_and_add(&shared->work, worker.unshared_work);
  worker.unshared_work = 0;
  return read_clock() - clock_start;
}

/* Returns the time for all phases that the trial of so many tests leaves. */
static long usable_millis(long tests) {
  return MAX(settings.deadline_millis - tests * settings.millis_per_test,
             settings.deadline_millis / 3);
}

long shortened(long millis, long tests) {
  long all = settings.search_millis + settings.polish_millis + settings.strengthen_millis;
  return millis * MIN(usable_millis(tests), all) / all;
}
