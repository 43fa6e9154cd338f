#include "comparison.h"

#include <pthread.h>

int model_setjmp(void *environment);
int model__setjmp(void *environment);
int model_sigsetjmp(void *environment, int saves_signals);
int model___sigsetjmp(void *environment, int saves_signals);
int model_pthread_once(int *control, void (*routine)(void));

static int runs;

static void count_run(void) { runs++; }

/* The results, the number of runs and the control after two calls. */
static int twice(int (*once)(int *, void (*)(void))) {
  pthread_once_t control = PTHREAD_ONCE_INIT;
  runs = 0;
  int results = once(&control, count_run) + once(&control, count_run);
  return results + 100 * runs + 1000 * control;
}

/* The headers' macros lead to functions of other names, which all return 0 when they are called. */
void compare_jumps(int rounds) {
  jmp_buf ours;
  sigjmp_buf theirs;
  for (int i = 0; i < rounds; i++) {
    SAME(pthread_once, twice(model_pthread_once) == twice(pthread_once));
    SAME(setjmp, model_setjmp(ours) == 0 && setjmp(ours) == 0);
    SAME(_setjmp, model__setjmp(ours) == 0 && _setjmp(ours) == 0);
    SAME(sigsetjmp, model_sigsetjmp(theirs, i & 1) == 0 && sigsetjmp(theirs, i & 1) == 0);
    SAME(__sigsetjmp, model___sigsetjmp(theirs, i & 1) == 0 && sigsetjmp(theirs, i & 1) == 0);
  }
}
