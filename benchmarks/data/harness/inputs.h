/* The functions that a task of Test-Comp calls. Each program defines end_test. */
#include <signal.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

enum { MAX_INPUTS = 500000 };

int task_main(void);
static _Noreturn void end_test(void);

/* Inputs come from a file with one value in each line, from a fuzzer's bytes, or from a seed. */
static enum { VALUES, BYTES, SEED } source;
static FILE *values;
static const uint8_t *bytes, *bytes_end;
static int padded;
static uint64_t state;
static int inputs, width;

/* The first byte says whether zeros follow the last one, as tasks with large arrays need. */
static inline void use_bytes(const uint8_t *data, size_t size) {
  source = BYTES;
  inputs = 0;
  padded = size > 0 && data[0] % 16 == 0;
  bytes = data + (size > 0);
  bytes_end = data + size;
}

/* SplitMix64. */
static uint64_t next_random(void) {
  uint64_t z = state += 0x9e3779b97f4a7c15u;
  z = (z ^ z >> 30) * 0xbf58476d1ce4e5b9u;
  z = (z ^ z >> 27) * 0x94d049bb133111ebu;
  return z ^ z >> 31;
}

/* Half of the tests draw all bits. The others draw numbers of one small width. */
static inline void use_seed(uint64_t seed) {
  source = SEED;
  inputs = 0;
  state = seed;
  width = next_random() % 2 ? 64 : 1 + next_random() % 16;
}

static void next_bits(void *value, size_t size) {
  uint64_t bits = 0;
  if (++inputs > MAX_INPUTS) {
    end_test();
  } else if (source == SEED) {
    bits = next_random() >> (64 - width);
  } else if (size <= (size_t)(bytes_end - bytes)) {
    memcpy(&bits, bytes, size);
    bytes += size;
  } else if (!padded) {
    end_test();
  }
  memcpy(value, &bits, size);
}

/* A long double holds every 64-bit integer. */
static long double next_value(void) {
  char line[128];
  if (!fgets(line, sizeof line, values)) {
    end_test();
  }
  return strtold(line, NULL);
}

#define INPUT(name, type)              \
  type __VERIFIER_nondet_##name(void) { \
    type value;                        \
    if (source == VALUES) {            \
      return (type)next_value();       \
    }                                  \
    next_bits(&value, sizeof value);   \
    return value;                      \
  }

INPUT(char, char)
INPUT(uchar, unsigned char)
INPUT(short, short)
INPUT(ushort, unsigned short)
INPUT(int, int)
INPUT(uint, unsigned)
INPUT(long, long)
INPUT(ulong, unsigned long)
INPUT(longlong, long long)
INPUT(ulonglong, unsigned long long)
INPUT(float, float)
INPUT(double, double)

_Bool __VERIFIER_nondet_bool(void) { return __VERIFIER_nondet_uchar() & 1; }

void task_abort(void) { end_test(); }
void task_exit(void) { end_test(); }
void task_assert_fail(void) { end_test(); }
__attribute__((weak)) void reach_error(void) { end_test(); }
__attribute__((weak)) void __VERIFIER_error(void) { end_test(); }

__attribute__((weak)) void __VERIFIER_assume(int holds) {
  if (!holds) {
    end_test();
  }
}

static void on_crash(int signal) {
  (void)signal;
  end_test();
}

/* A crash ends only the test, also a stack overflow. So does the timer, if its handler says so. */
static void handle_signals(void (*on_timer)(int)) {
  static char stack[1 << 18];
  sigaltstack(&(stack_t){.ss_sp = stack, .ss_size = sizeof stack}, NULL);
  struct sigaction action = {.sa_handler = on_crash,
                             .sa_flags = SA_ONSTACK | SA_NODEFER | SA_RESTART};
  int crashes[] = {SIGSEGV, SIGBUS, SIGFPE, SIGILL, SIGTRAP};
  for (size_t i = 0; i < sizeof crashes / sizeof *crashes; i++) {
    sigaction(crashes[i], &action, NULL);
  }
  action.sa_handler = on_timer;
  sigaction(SIGVTALRM, &action, NULL);
}
