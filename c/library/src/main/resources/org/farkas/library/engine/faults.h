/* Finds the kind and the place of a fault. */
#include <ucontext.h>

enum { MAX_FRAMES = 8 };

/* Ends the run. The file that includes this one defines it. */
static _Noreturn void end_with(enum fault kind, const void *address, void **frames);

static _Noreturn void fail_at(enum fault kind, const void *address, void *place, void **frame) {
  void *frames[MAX_FRAMES] = {in_program(place) ? place : 0};
  for (int count = in_program(place); count < MAX_FRAMES && (size_t)(stack_top - (byte *)frame) < (1 << 20); frame = frame[0]) {
    frames[count++] = frame[1] - 1;
  }
  end_with(kind, address, frames);
}

static _Noreturn __attribute__((noinline)) void fail(enum fault kind, const void *address) {
  fail_at(kind, address, 0, __builtin_frame_address(0));
}

void __ubsan_handle_type_mismatch_v1_abort(void) { fail(NULL_POINTER, 0); }

/* The trap of UndefinedBehaviorSanitizer holds the number of clang's handler. */
static enum fault trapped(const byte *code) {
  if (memcmp(code, "\x67\x0f\xb9", 3)) return UNDEFINED;
  switch (code[3] == 0x40 ? code[4] : 0) {
    case 0: case 12: case 13: case 21: return OVERFLOW;
    case 3: return DIVISION;
    case 18: return OUT_OF_BOUNDS;
    case 20: return SHIFT;
    default: return UNDEFINED;
  }
}

static void fail_by_signal(int signal, siginfo_t *cause, void *context) {
  greg_t *registers = ((ucontext_t *)context)->uc_mcontext.gregs;
  byte *place = (byte *)registers[REG_RIP];
  int null = signal == SIGSEGV && cause->si_code == SEGV_MAPERR && (uintptr_t)cause->si_addr < 4096;
  clear_stack((byte *)registers[REG_RSP] - 256);
  fail_at(null ? NULL_POINTER : signal == SIGILL ? trapped(place) : UNUSABLE, 0, place, (void **)registers[REG_RBP]);
}
