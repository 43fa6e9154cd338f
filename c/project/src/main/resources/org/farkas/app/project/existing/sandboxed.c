/* The recorder for a program that runs in the sandbox, with a process for each test; see
 * SandboxedCalls. The records take the place of its output. */
#define IN_SANDBOX
#define COUNTED_WORK
#include "system.h"

enum { id_bytes = 48, sys_pipe = 22, sys_dup = 32, shared_anonymous = 0x21, max_units = 1024, max_output_bytes = 15 << 20 };

static struct { char id[id_bytes]; } self = {"1"};
static int channel[2], output, unit_count;

/* Reads at most a page. The sandbox has no process_vm_readv. */
static unsigned long read_through_pipe(void *buffer, unsigned long address, unsigned long size) {
  long length = call(sys_write, channel[1], address, size);
  return length <= 0 ? 0 : call(sys_read, channel[0], (long)buffer, length);
}

struct record;
static void write_record(struct record *record);
static void write_maps(void) {}

#define read_memory read_through_pipe
#include "recorder.c"

static void write_record(struct record *record) {
  record->pointer_bytes = word;
  if (call(sys_lseek, output, 0, from_end) < max_output_bytes) call(sys_write, output, (long)record, record->size);
}

static struct { struct __farkas_function *first, *end; } units[max_units];

/* Each test is here for a decision that no earlier one reaches, so sampling starts again. */
static void start_test(void) {
  for (int i = 0; i < unit_count; i++)
    for (struct __farkas_function *each = units[i].first; each < units[i].end; each++)
      if (each->kept < max_kept) each->misses = 0;
}

/* Records only the calls of some functions that set one of some flags. Both texts have a '1' for those. */
void __farkas_focus(struct __farkas_unit *unit, int count, const char *functions, const char *flags) {
  unit->functions = (void *)call6(sys_mmap, 0, count * sizeof *unit->functions, 3, shared_anonymous, -1, 0);
  if (unit_count < max_units) units[unit_count].first = unit->functions, units[unit_count++].end = unit->functions + count;
  for (int i = 0; i < count; i++) {
    unit->waits[i] = functions[i] == '1' ? 0 : -1;
    for (int bit = 0; bit < __farkas_flag_bits; bit++) unit->functions[i].twice[bit / 32] |= (unsigned)(flags[bit] != '1') << bit % 32;
  }
}

int pthread_atfork(void (*)(void), void (*)(void), void (*)(void));

__attribute__((constructor(101))) static void start(void) {
  call(sys_pipe, (long)channel, 0, 0);
  output = call(sys_dup, 1, 0, 0);
  call(sys_close, 1, 0, 0), call(sys_close, 2, 0, 0);
  pthread_atfork(0, 0, start_test);
}
