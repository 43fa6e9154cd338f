/* What the search needs only for C++: destructors, local statics and a clock. */
#include "language.h"

#include <stdlib.h>

#include "cpp.h"
#include "exit_handlers.h"
#include "faults.h"
#include "feedback.h"
#include "heap.h"
#include "objects.h"
#include "purity.h"
#include "sanitizer.h"
#include "shadow.h"
#include "threads.h"
#include "thunks.h"

extern const thunk farkas_mutated_farkas_thunks[] __attribute__((weak));
extern byte __start_farkas_named[] __attribute__((weak));
extern byte __stop_farkas_named[] __attribute__((weak));
void *__cxa_get_globals(void);
void farkas_reset_stubs(void) __attribute__((weak));

/* These times of the clock are in nanoseconds. */
#define CLOCK_START 90000000000
#define ABOUT_AN_HOUR 3601001001001
enum { SLOW_READING = 1100000, QUICK_READING = 50, SLOW_READINGS = 8 };

const struct language language = {
    .is_cpp = 1, .suite_checks_printing = 1, .mutated_thunks = farkas_mutated_farkas_thunks};

static struct {
  int step;
  int readings;
  long nanoseconds;
} steady_clock;

EXPORTED void *const farkas_callbacks[1];
EXPORTED long farkas_callback_countdown;

EXPORTED unsigned long farkas_device_checksum(void) {
  return 0;
}

EXPORTED const char *farkas_calls(void) {
  static char taken[sizeof farkas_log];
  strcpy(taken, farkas_log);
  *farkas_log = 0;
  return taken;
}

int checks_object(UNUSED size_t size, UNUSED size_t alignment) {
  return 1;
}

static void on_end_of_program(UNUSED int status, UNUSED void *unused) {
  run_exit_handlers();
}

void prepare_exit(void) {
  on_exit(on_end_of_program, 0);
}

/* Initialising a local static is no change that a later test could see. */
EXPORTED int __cxa_guard_acquire(byte *guard) {
  if (*guard) {
    return 0;
  }
  before_static();
  return 1;
}

EXPORTED void __cxa_guard_release(byte *guard) {
  *guard = 1;
  after_static();
}

EXPORTED void __cxa_guard_abort(UNUSED byte *guard) {
  after_static();
}

/*
 * This is std::chrono::steady_clock::now(). In one variation an hour passes between two calls, and
 * a few milliseconds in each. So a test may meet a time limit of the library, but checks no
 * duration.
 */
EXPORTED long _ZNSt6chrono3_V212steady_clock3nowEv(void) {
  if (steady_clock.step != run.step) {
    steady_clock.step = run.step;
    steady_clock.readings = 0;
  }
  if (layout.descends && steady_clock.readings < SLOW_READINGS) {
    steady_clock.nanoseconds += steady_clock.readings == 0 ? ABOUT_AN_HOUR : SLOW_READING;
  } else {
    steady_clock.nanoseconds += QUICK_READING;
  }
  steady_clock.readings++;
  return steady_clock.nanoseconds;
}

__attribute__((constructor(101))) static void prepare_cpp(void) {
  /* AddressSanitizer does not register the statics of inline functions and templates. */
  variables.all[variables.count++] = (struct variable){
      .start = __start_farkas_named, .size = __stop_farkas_named - __start_farkas_named};
}

void reset_language(void) {
  /* This forgets the caught exceptions and the number of uncaught ones. */
  memset(__cxa_get_globals(), 0, sizeof(void *) + sizeof(int));
  *farkas_log = 0;
  reset_threads();
  reset_exit_handlers();
  if (farkas_reset_stubs) {
    farkas_reset_stubs();
  }
  steady_clock.step = -1;
  steady_clock.nanoseconds = CLOCK_START;
}

/* C++ destroys the variables of a test in reverse order. */
void destroy_variables(void) {
  for (struct object *each = pool.objects + pool.count; each-- > pool.objects;) {
    if (each->destructor) {
      each->destructor(each->pointer);
    }
    if (each->of_test && !each->stream) {
      memset(shadow(each->pointer), FREED, (block_at(each->pointer)->size + 7) / 8);
    }
  }
  if (run_threads()) {
    discard(LOST_BY_TOO_LONG, "");
  }
}
