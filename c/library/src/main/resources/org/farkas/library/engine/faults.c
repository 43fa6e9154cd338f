#include "faults.h"

#include "shadow.h"

#include <ucontext.h>

enum {
  /* A frame pointer further from the top of the stack is not followed. */
  MAX_FRAME_DEPTH = 1 << 20,
  NULL_PAGE_BYTES = 4096,
  STACK_RED_ZONE_BYTES = 256, /* A function may use some bytes below the stack pointer. */
};

/* These are the numbers of clang's handlers for undefined behaviour. */
enum {
  TRAP_ADD = 0,
  TRAP_DIVIDE = 3,
  TRAP_MULTIPLY = 12,
  TRAP_NEGATE = 13,
  TRAP_BOUNDS = 18,
  TRAP_SHIFT = 20,
  TRAP_SUBTRACT = 21,
};

/* A trap is the instruction ud1. With this operand byte, the number of the handler follows. */
#define TRAP_INSTRUCTION "\x67\x0f\xb9"
enum { TRAP_HAS_NUMBER = 0x40 };

struct discarded discarded;

static _Noreturn void fail_at(enum fault kind, const void *address, void *place, void **frame) {
  void *frames[MAX_FRAMES] = {in_program(place) ? place : 0};
  for (int count = in_program(place);
       count < MAX_FRAMES && (size_t)(stack_top - (byte *)frame) < MAX_FRAME_DEPTH;
       frame = frame[0]) {
    frames[count++] = frame[1] - 1;
  }
  end_with(kind, address, frames);
}

_Noreturn __attribute__((noinline)) void fail(enum fault kind, const void *address) {
  fail_at(kind, address, 0, __builtin_frame_address(0));
}

_Noreturn void discard(enum cause cause, const char *detail) {
  discarded.cause = cause;
  *(char *)mempcpy(discarded.detail, detail, strnlen(detail, DETAIL_BYTES - 1)) = 0;
  fail(UNUSABLE, 0);
}

EXPORTED void __ubsan_handle_type_mismatch_v1_abort(void) {
  fail(NULL_POINTER, 0);
}

/* The trap of UndefinedBehaviorSanitizer holds the number of clang's handler. */
static enum fault trapped(const byte *code) {
  if (memcmp(code, TRAP_INSTRUCTION, 3)) {
    return UNDEFINED;
  }
  switch (code[3] == TRAP_HAS_NUMBER ? code[4] : TRAP_ADD) {
    case TRAP_ADD:
    case TRAP_MULTIPLY:
    case TRAP_NEGATE:
    case TRAP_SUBTRACT:
      return OVERFLOW;
    case TRAP_DIVIDE:
      return DIVISION;
    case TRAP_BOUNDS:
      return OUT_OF_BOUNDS;
    case TRAP_SHIFT:
      return SHIFT;
    default:
      return UNDEFINED;
  }
}

void fail_by_signal(int signal, siginfo_t *cause, void *context) {
  greg_t *registers = ((ucontext_t *)context)->uc_mcontext.gregs;
  byte *place = (byte *)registers[REG_RIP];
  int null = signal == SIGSEGV && cause->si_code == SEGV_MAPERR
             && (uintptr_t)cause->si_addr < NULL_PAGE_BYTES;
  clear_stack((byte *)registers[REG_RSP] - STACK_RED_ZONE_BYTES);
  discarded.cause = signal == SIGVTALRM ? LOST_BY_TOO_LONG : LOST_BY_CRASH;
  fail_at(null               ? NULL_POINTER
          : signal == SIGILL ? trapped(place)
                             : UNUSABLE,
          0, place, (void **)registers[REG_RBP]);
}
