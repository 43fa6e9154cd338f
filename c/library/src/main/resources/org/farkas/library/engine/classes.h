/* The parts of the search that differ between C and C++. */
#ifdef FARKAS_CPP
#include "cpp.h"
#include "threads.h"

extern void (*const farkas_mutated_farkas_thunks[])(word *, word *) __attribute__((weak));
extern void *farkas_upcast(int from, int to, void *object);
extern void farkas_show(int type, const void *object);
extern byte __start_farkas_named[] __attribute__((weak)), __stop_farkas_named[] __attribute__((weak));
extern void *__cxa_get_globals(void);
extern void farkas_reset_streams(void (*print)(int stream, const char *text, size_t size));

enum { SUITE_CHECKS_LEAKS = 0, SUITE_CHECKS_PRINTING = 1 };

#define THUNKS (farkas_mutating ? farkas_mutated_farkas_thunks : farkas_thunks)

void *const farkas_callbacks[1];
long farkas_callback_countdown;
unsigned long farkas_device_checksum(void) { return 0; }

const char *farkas_calls(void) {
  static char taken[sizeof farkas_log];
  strcpy(taken, farkas_log), *farkas_log = 0;
  return taken;
}

static int checks_objects(void) { return 1; }

/* The initialisers of variables get zero from the system. */
long farkas_unexpected(void) {
  if (run.active) fail(UNUSABLE, 0);
  return 0;
}

/* A run initialises local statics again, so nothing is destroyed at the end. */
int __cxa_atexit(void) { return 0; }

/* Initialising a local static is no change that a later test could see. */
static void before_static(void), after_static(void);
int __cxa_guard_acquire(byte *guard) { return !*guard && (before_static(), 1); }
void __cxa_guard_release(byte *guard) { *guard = 1, after_static(); }
void __cxa_guard_abort(byte *guard) { after_static(); }

/*
 * std::chrono::steady_clock::now(). In one variation an hour passes between two calls, and a few
 * milliseconds in each. So a test may meet a time limit of the library, but checks no duration.
 */
static int clock_step, clock_readings;
static long clock_nanoseconds;

long _ZNSt6chrono3_V212steady_clock3nowEv(void) {
  if (clock_step != run.step) clock_step = run.step, clock_readings = 0;
  clock_nanoseconds += layout.descends && clock_readings == 0 ? 3601001001001 : layout.descends && clock_readings < 8 ? 1100000 : 50;
  return clock_readings++, clock_nanoseconds;
}

/* The streams of the standard library keep their descriptors, so the results take another. */
static int output;

__attribute__((constructor(101))) static void prepare_cpp(void) {
  output = dup(1);
  close(1), close(2);
  /* AddressSanitizer does not register the statics of inline functions and templates. */
  variables[variable_count++] = (struct variable){__start_farkas_named, 0, __stop_farkas_named - __start_farkas_named};
}

static void reset_language(void) {
  memset(__cxa_get_globals(), 0, sizeof(void *) + sizeof(int));
  *farkas_log = thread_count = 0, running_thread = 0;
  clock_step = -1, clock_nanoseconds = 90000000000;
}
#else
#define THUNKS farkas_thunks
enum { output = 1, SUITE_CHECKS_LEAKS = 1, SUITE_CHECKS_PRINTING = 0 };

static struct {
  void (*destructor)(void *);
  int thrown, is_empty, text_size;
  const char *text;
} farkas_extra;
static long farkas_lengths[32];

static void *farkas_upcast(int from, int to, void *object) { return object; }
static void farkas_show(int type, const void *object) {}
static void farkas_reset_streams(void *print) {}
static void reset_language(void) {}
static int run_threads(void) { return 0; }
static void step_in_thread(void) {}
#endif
