#include "library.h"

/* The value that glibc leaves in a control, and how many controls are remembered. */
enum { ONCE_DONE = 2, ONCE_CONTROLS = 4 };

/* If a control is set at entry, a test would have to invent what the routine has left. */
int pthread_once(int *control, void (*routine)(void)) {
  static int *finished[ONCE_CONTROLS];
  static unsigned count;
  if (*control == 0) {
    routine();
    *control = ONCE_DONE;
    finished[count++ % ONCE_CONTROLS] = control;
    return 0;
  }
  for (int i = 0; i < ONCE_CONTROLS; i++) {
    if (finished[i] == control) {
      return 0;
    }
  }
  __farkas_unsupported("pthread_once() after an earlier call");
  return 0;
}
