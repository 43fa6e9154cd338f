#include "feedback.h"

#include "comparisons.h"
#include "corpus.h"
#include "faults.h"
#include "language.h"
#include "model.h"
#include "program.h"
#include "shadow.h"

#include <sys/time.h>

enum {
  LOOP_VISITS = 3, /* A slot that one call reaches this often is a detail. */
  SIGNAL_STACK_BYTES = 1 << 16,
  TICK_MICROS = 100000, /* A run that lasts from one tick to the next hangs. */
};

struct run run;
struct feedback feedback = {.work_limit = MAX_WORK};

void prepare_feedback(void) {
  feedback.counts = calloc(library.goal_count, sizeof *feedback.counts);
  feedback.touched = calloc(library.goal_count, sizeof *feedback.touched);
  feedback.in_call = calloc(library.slot_count, sizeof *feedback.in_call);
}

_Noreturn void end_with(enum fault kind, const void *address, void **frames) {
  if (!run.active) {
    _exit(EXIT_FAULT_OUTSIDE_RUN);
  }
  run.fault = kind;
  run.address = address;
  memcpy(run.frames, frames, sizeof run.frames);
  clear_stack(__builtin_frame_address(0));
  _longjmp(feedback.run_start, 1);
}

static void on_signal(int signal, siginfo_t *cause, void *context) {
  static long runs_at_tick;
  if (signal == SIGVTALRM && (!run.active || runs_at_tick != feedback.started_runs)) {
    runs_at_tick = feedback.started_runs;
    return;
  }
  fail_by_signal(signal, cause, context);
}

void catch_faults(void) {
  static byte stack[SIGNAL_STACK_BYTES];
  static const int signals[] = {SIGSEGV, SIGBUS, SIGILL, SIGFPE, SIGTRAP, SIGABRT, SIGVTALRM};
  struct sigaction action = {.sa_sigaction = on_signal,
                             .sa_flags = SA_SIGINFO | SA_ONSTACK | SA_NODEFER | SA_RESTART};
  sigaltstack(&(stack_t){stack, 0, sizeof stack}, 0);
  for (int i = 0; i < COUNT(signals); i++) {
    sigaction(signals[i], &action, 0);
  }
  setitimer(ITIMER_VIRTUAL, &(struct itimerval){{0, TICK_MICROS}, {0, TICK_MICROS}}, 0);
}

/* The library calls this at each slot. */
EXPORTED void __farkas_step(unsigned slot) {
  if (!run.active) {
    return;
  }
  if (run.thread) {
    step_in_thread();
    return;
  }
  struct slot_visits *visits = &feedback.in_call[slot];
  if (visits->call != feedback.started_calls) {
    visits->call = feedback.started_calls;
    visits->count = 0;
  }
  if (++visits->count == LOOP_VISITS) {
    note_detail(slot);
  }
  hit(slot);
  run.path = run.path * 31 + slot;
  if (++run.work > feedback.work_limit && !extend_program()) {
    discard(LOST_BY_TOO_LONG, "");
  }
  if (trace.latest) {
    /* The slots of a decision are neighbours. */
    trace.latest->near |= !corpus.cheapest[slot + 1] || !corpus.cheapest[slot - (slot > 0)];
    trace.latest = 0;
  }
}

EXPORTED void farkas_note(long subject) {
  unsigned goal = goal_of_note(subject, feedback.current_operation);
  if (feedback.notes_wanted && !feedback.counts[goal]) {
    hit(goal);
  }
}

/* The standard library of C++ calls this. That of glibc would end the worker after a few runs. */
EXPORTED void abort(void) {
  fail(ASSERTION, 0);
}

EXPORTED void farkas_unusable(void) {
  discard(LOST_BY_MISUSE, "");
}

/* Stands for a function that no test may reach. The initialisers of variables get zero. */
EXPORTED long farkas_refuse(const char *function) {
  if (run.active) {
    discard(LOST_BY_MISSING_FUNCTION, function);
  }
  return 0;
}
