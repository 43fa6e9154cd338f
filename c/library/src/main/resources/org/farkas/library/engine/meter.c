/*
 * Linked to the text of a library suite and the instrumented library. It prints the number of the
 * test with each slot that the test reaches first; see LibraryTrial.java.
 */
#include "memory.h"
#include "faults.h"
#include "interceptors.h"
#include "streams.h"

/* What other threads reach depends on timing, and earns no coverage. */
static __thread int test;
static int output, line_size;
static char line[2048];
int farkas_needs_stub_header; /* here, the linker redirects the calls */
static unsigned short printed_for[1 << 22];

/* FaultRun.java reads the line. */
static _Noreturn void end_with(enum fault kind, const void *address, void **frames) {
  extern long farkas_callback_countdown __attribute__((weak));
  dprintf(output, "\n@fault %d %d", kind, &farkas_callback_countdown && farkas_callback_countdown);
  for (int i = 0; i < MAX_FRAMES; i++) dprintf(output, " 0x%lx", (long)frames[i]);
  dprintf(output, "\n");
  abort();
}

static void compared(const void *left, size_t left_size, const void *right, size_t right_size) {}

#define IGNORED(name) void __sanitizer_cov_trace_##name(void) {}
IGNORED(cmp1) IGNORED(cmp2) IGNORED(cmp4) IGNORED(cmp8) IGNORED(switch)
IGNORED(const_cmp1) IGNORED(const_cmp2) IGNORED(const_cmp4) IGNORED(const_cmp8)

void __farkas_test(int number) {
  test = number, line_size = 0;
  clear_stack(stack_top - (256 << 10));
  /* A block may live on in a variable. */
  if (live_blocks == 0) reset_heap();
  else keep_heap();
}

/* Called when a test returns. One that ends its process loses its last slots. */
void __farkas_flush(void *scope) {
  if (scope) test = 0;
  if (line_size > 0) {
    int kept = errno;
    line[line_size] = '\n';
    write(output, line, line_size + 1);
    line_size = 0, errno = kept;
  }
}

void __farkas_step(unsigned slot) {
  if (!test || printed_for[slot] == test) return;
  printed_for[slot] = test;
  if (line_size == 0) line_size = sprintf(line, "\n@farkas %d", test);
  line_size += sprintf(line + line_size, " %u", slot);
  if (line_size > sizeof line - 32) __farkas_flush(0);
}

/* Replaces the functions that the library may not call. LibraryTrial.java reads the line. */
void farkas_report_unexpected(void) {
  dprintf(output, "\n@unexpected %d\n", test);
  abort();
}

/* The stub of a C suite calls this, and a C++ library calls it directly. */
__attribute__((weak)) int fclose(FILE *stream) { return test ? close_stream(stream) : _IO_fclose(stream); }

#ifdef FARKAS_CPP
#include "cpp.h"

static int checks_objects(void) { return test != 0; }

long farkas_unexpected(void) {
  if (test) fail(UNUSABLE, 0);
  return 0;
}

/* A test that needs a process of its own ends it. */
__attribute__((destructor)) static void end(void) { __farkas_flush(0); }
#endif

/* Tests and frameworks may redirect standard error. */
__attribute__((constructor)) static void start(void) {
  struct sigaction action = {.sa_sigaction = fail_by_signal, .sa_flags = SA_SIGINFO | SA_RESETHAND};
  sigaction(SIGSEGV, &action, 0), sigaction(SIGILL, &action, 0);
  output = dup(2);
}
