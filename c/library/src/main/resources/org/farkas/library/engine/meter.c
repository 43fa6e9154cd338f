#include "meter.h"

#include <sys/syscall.h>

#include "faults.h"
#include "heap.h"
#include "interceptors.h"
#include "passing.h"
#include "sanitizer.h"
#include "shadow.h"
#include "streams.h"
#include "thunks.h"

enum {
  LINE_BYTES = 2048,
  LINE_RESERVE = 32, /* One more slot always fits into this many bytes. */
  CLEARED_STACK_BYTES = 256 << 10,
};

/* What other threads reach depends on timing, and earns no coverage. */
static __thread int test;
static int output;
static int line_size;
static char line[LINE_BYTES];
static unsigned short printed_for[MAX_SLOTS];

/* Here the linker redirects the calls, so the suite needs no header with stubs. */
EXPORTED int farkas_needs_stub_header;

int is_in_test(void) {
  return test != 0;
}

void on_passed(UNUSED struct passed_fault *fault) {}

/* PassedFault.java reads the lines. */
static void print_passed(void) {
  for (struct passed_fault *each = passed.all; each < passed.all + passed.count; each++) {
    dprintf(output, "\n@passed %d %s %d %s() %u %s\n", test, passable_names[each->kind],
            each->argument, each->function, each->where->line, each->where->file);
  }
  passed.count = 0;
}

/* FaultRun.java reads the line. */
_Noreturn void end_with(enum fault kind, UNUSED const void *address, void **frames) {
  extern long farkas_callback_countdown __attribute__((weak));
  static const char *const names[] = {FAULTS(AS_NAME)};
  print_passed();
  dprintf(output, "\n@fault %s %d", names[kind],
          &farkas_callback_countdown && farkas_callback_countdown);
  for (int i = 0; i < MAX_FRAMES; i++) {
    dprintf(output, " 0x%lx", (long)frames[i]);
  }
  dprintf(output, "\n");
  abort();
}

void compared(UNUSED const void *left, UNUSED size_t left_size, UNUSED const void *right,
              UNUSED size_t right_size) {}

/* The suite itself passes the variable arguments. */
EXPORTED void farkas_guard_arguments(void) {}
EXPORTED void farkas_check_argument(void) {}

#define IGNORED(name) \
  EXPORTED void __sanitizer_cov_trace_##name(void) {}

IGNORED(cmp1)
IGNORED(cmp2)
IGNORED(cmp4)
IGNORED(cmp8)
IGNORED(switch)
IGNORED(const_cmp1)
IGNORED(const_cmp2)
IGNORED(const_cmp4)
IGNORED(const_cmp8)

EXPORTED void __farkas_test(int number) {
  test = number;
  line_size = 0;
  clear_stack(stack_top - CLEARED_STACK_BYTES);
  /* A block may live on in a variable. */
  if (heap.live_blocks == 0) {
    reset_heap();
  } else {
    keep_heap();
  }
}

EXPORTED void __farkas_flush(void *scope) {
  if (scope) {
    print_passed();
    test = 0;
  }
  if (line_size > 0) {
    int kept = errno;
    line[line_size] = '\n';
    write(output, line, line_size + 1);
    line_size = 0;
    errno = kept;
  }
}

EXPORTED void __farkas_step(unsigned slot) {
  if (!test || printed_for[slot] == test) {
    return;
  }
  printed_for[slot] = test;
  if (line_size == 0) {
    line_size = sprintf(line, "\n@farkas %d", test);
  }
  line_size += sprintf(line + line_size, " %u", slot);
  if (line_size > LINE_BYTES - LINE_RESERVE) {
    __farkas_flush(0);
  }
}

/* Stands for a function that no test may reach. LibraryTrial.java reads the line. */
EXPORTED long farkas_refuse(const char *function) {
  if (test) {
    dprintf(output, "\n@unexpected %d %s\n", test, function);
    abort();
  }
  return 0;
}

/* A program, or a test that needs a process of its own, ends its process. */
__attribute__((destructor)) static void end(void) {
  print_passed();
  __farkas_flush(0);
}

EXPORTED void _exit(int status) {
  end();
  syscall(SYS_exit_group, status);
  __builtin_unreachable();
}

/* Tests and frameworks may redirect standard error. */
__attribute__((constructor)) static void start(void) {
  struct sigaction action = {.sa_sigaction = fail_by_signal, .sa_flags = SA_SIGINFO | SA_RESETHAND};
  sigaction(SIGSEGV, &action, 0);
  sigaction(SIGILL, &action, 0);
  output = dup(STDERR_FILENO);
}
