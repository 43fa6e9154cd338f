/*
 * The run-time of clang's AddressSanitizer and UndefinedBehaviorSanitizer (FARKAS_SANITIZE). Their
 * own run-time reserves terabytes of addresses, which the container does not allow. This one has
 * shadow memory only for the heap, the stack, the variables and the inputs.
 *
 * The first failed check ends the run and fills farkas_report. Checks start when the unit is called.
 * A request begins with a variation, which chooses the value of uninitialised memory, the addresses
 * on the heap, and the environment. An answer begins with the report.
 */
#include <signal.h>
#include <ucontext.h>
#include <unwind.h>

/* As org.farkas.testcase.SanitizedRun.Kind. */
enum farkas_problem {
  farkas_no_problem,
  farkas_beyond_object,
  farkas_beyond_input,
  farkas_use_after_free,
  farkas_use_after_scope,
  farkas_double_free,
  farkas_invalid_free,
  farkas_null_pointer,
  farkas_misaligned,
  farkas_signed_overflow,
  farkas_division,
  farkas_shift,
  farkas_pointer_overflow,
  farkas_invalid_value,
  farkas_float_cast,
  farkas_invalid_argument,
  farkas_unreachable,
  farkas_array_size,
  farkas_assertion,
  farkas_stub_overflow,
  farkas_system_call,
  farkas_too_much_memory
};

enum { farkas_most_frames = 32, farkas_stack_bytes = 8 << 20 };

static struct farkas_report {
  uint64_t problem;
  uint64_t detail; /* an address, or the number of a system call */
  uint64_t environment_reads;
  uint64_t frames[farkas_most_frames]; /* in the program, the innermost first; then zeros */
  char text[160];
} *farkas_report;

static struct farkas_region farkas_stack, farkas_program, farkas_inputs;
static uint64_t farkas_variation;
static int farkas_checking;

extern char __executable_start[], _end[];
extern int __sigaction(int, const struct sigaction *, struct sigaction *); /* sigaction may be a stub */

static _Unwind_Reason_Code farkas_add_frame(struct _Unwind_Context *context, void *counter) {
  unsigned *count = counter;
  char *address = (char *)_Unwind_GetIP(context) - 1;
  if (farkas_lies_in(&farkas_program, address)) {
    farkas_report->frames[(*count)++] = (uintptr_t)address;
  }
  return *count < farkas_most_frames ? _URC_NO_REASON : _URC_END_OF_STACK;
}

static void farkas_fail(enum farkas_problem problem, uint64_t detail) {
  if (farkas_checking) {
    unsigned count = 0;
    farkas_checking = 0;
    farkas_report->problem = problem;
    farkas_report->detail = detail;
    _Unwind_Backtrace(farkas_add_frame, &count);
    farkas_finish(farkas_end_aborted, farkas_sigabrt);
  }
}

static void farkas_fail_assertion(const char *text) {
  for (unsigned i = 0; i + 1 < sizeof farkas_report->text && text[i] != 0; i++) {
    farkas_report->text[i] = text[i];
  }
  farkas_fail(farkas_assertion, 0);
}

static void farkas_heap_exhausted(void) {
  farkas_fail(farkas_too_much_memory, 0);
}

static void farkas_bad_release(const void *block, int twice) {
  farkas_fail(twice ? farkas_double_free : farkas_invalid_free, (uintptr_t)block);
}

static inline const struct farkas_region *farkas_region_of(const void *address) {
  return farkas_lies_in(&farkas_stack, address) ? &farkas_stack
      : farkas_lies_in(&farkas_heap, address)   ? &farkas_heap
      : farkas_lies_in(&farkas_program, address) ? &farkas_program
      : farkas_lies_in(&farkas_inputs, address) ? &farkas_inputs
                                                : 0;
}

/* The first invalid byte of a range, or 0. The memory of shared libraries is not checked. */
static const char *farkas_first_invalid(const char *start, uintptr_t size) {
  const struct farkas_region *region = farkas_region_of(start);
  for (const char *at = start; region != 0 && (uintptr_t)(at - start) < size;) {
    if (!farkas_lies_in(region, at) || !farkas_is_valid(region, at)) {
      return at;
    }
    at += *farkas_shadow_of(region, at) - ((uintptr_t)at & 7);
  }
  return 0;
}

static void farkas_check(const void *start, uintptr_t size) {
  const char *invalid = farkas_first_invalid(start, size);
  if (invalid != 0) {
    const struct farkas_region *region = farkas_region_of(invalid);
    unsigned char poison = region == 0 ? 0 : *farkas_shadow_of(region, invalid);
    farkas_fail(
        region == &farkas_inputs        ? farkas_beyond_input
        : poison == farkas_freed        ? farkas_use_after_free
        : poison == farkas_out_of_scope ? farkas_use_after_scope
                                        : farkas_beyond_object,
        (uintptr_t)invalid);
  }
}

static void farkas_check_stub_output(const void *start, uintptr_t size) {
  if (farkas_first_invalid(start, size) != 0) {
    farkas_fail(farkas_stub_overflow, 0);
  }
}

#define FARKAS_ACCESSES(size) \
  void __asan_load##size(const void *address) { farkas_check(address, size); } \
  void __asan_store##size(const void *address) { farkas_check(address, size); }
FARKAS_ACCESSES(1) FARKAS_ACCESSES(2) FARKAS_ACCESSES(4) FARKAS_ACCESSES(8) FARKAS_ACCESSES(16)
void __asan_loadN(const void *address, uintptr_t size) { farkas_check(address, size); }
void __asan_storeN(const void *address, uintptr_t size) { farkas_check(address, size); }

/* The program is compiled with a shadow offset of 0. A variable gets the paint outside its scope. */
static void farkas_set_stack_shadow(uintptr_t shadow, uintptr_t count, unsigned char value) {
  char *start = (char *)(shadow * 8);
  if (farkas_lies_in(&farkas_stack, start)) {
    farkas_fill(farkas_shadow_of(&farkas_stack, start), value == 0 ? 8 : value, count);
    if (value == farkas_out_of_scope) {
      farkas_fill(start, farkas_paint, count * 8);
    }
  }
}

#define FARKAS_SHADOW(value) \
  void __asan_set_shadow_##value(uintptr_t shadow, uintptr_t count) { farkas_set_stack_shadow(shadow, count, 0x##value); }
FARKAS_SHADOW(00) FARKAS_SHADOW(01) FARKAS_SHADOW(02) FARKAS_SHADOW(03) FARKAS_SHADOW(04)
FARKAS_SHADOW(05) FARKAS_SHADOW(06) FARKAS_SHADOW(07) FARKAS_SHADOW(f1) FARKAS_SHADOW(f2)
FARKAS_SHADOW(f3) FARKAS_SHADOW(f5) FARKAS_SHADOW(f8)

/* Frames that an exception or longjmp leaves do not clear their red zones. */
void __asan_handle_no_return(void) {
  char *frame = __builtin_frame_address(0);
  if (farkas_lies_in(&farkas_stack, frame)) {
    farkas_fill(farkas_shadow_of(&farkas_stack, frame), 8, (farkas_stack.start + farkas_stack.size - (uintptr_t)frame) / 8);
  }
}

struct farkas_global {
  char *start;
  uintptr_t size, size_with_red_zone, unused[5];
};

void __asan_register_globals(const struct farkas_global *globals, uintptr_t count) {
  for (const struct farkas_global *each = globals; each < globals + count; each++) {
    farkas_fill(farkas_shadow_of(&farkas_program, each->start), 0, each->size_with_red_zone / 8);
    farkas_make_valid(&farkas_program, each->start, each->size);
  }
}

uintptr_t __asan_load_cxx_array_cookie(const uintptr_t *cookie) { return *cookie; }

#define FARKAS_IGNORED(name) void __asan_##name(void) {}
FARKAS_IGNORED(init) FARKAS_IGNORED(version_mismatch_check_v8) FARKAS_IGNORED(unregister_globals)
FARKAS_IGNORED(before_dynamic_init) FARKAS_IGNORED(after_dynamic_init) FARKAS_IGNORED(poison_cxx_array_cookie)

#define FARKAS_CHECK(name, problem) void __ubsan_handle_##name(void) { farkas_fail(problem, 0); }
FARKAS_CHECK(divrem_overflow, farkas_division)
FARKAS_CHECK(shift_out_of_bounds, farkas_shift)
FARKAS_CHECK(out_of_bounds, farkas_beyond_object)
FARKAS_CHECK(pointer_overflow, farkas_pointer_overflow)
FARKAS_CHECK(load_invalid_value, farkas_invalid_value)
FARKAS_CHECK(float_cast_overflow, farkas_float_cast)
FARKAS_CHECK(nonnull_arg, farkas_null_pointer)
FARKAS_CHECK(invalid_builtin, farkas_invalid_argument)
FARKAS_CHECK(builtin_unreachable, farkas_unreachable)
FARKAS_CHECK(type_mismatch, farkas_null_pointer)
FARKAS_CHECK(vla_bound_not_positive, farkas_array_size)

/* The hooks of org.farkas.frontend.clang.nativecode.SanitizerChecks. */
void __farkas_check_overflow(int overflows) {
  if (overflows) {
    farkas_fail(farkas_signed_overflow, 0);
  }
}

void __farkas_check_pointer(uintptr_t pointer, unsigned alignment) {
  if (pointer == 0 || (pointer & (alignment - 1)) != 0) {
    farkas_fail(pointer == 0 ? farkas_null_pointer : farkas_misaligned, pointer);
  }
}

void __farkas_check_offset(uintptr_t base, uintptr_t result) {
  if ((base == 0) != (result == 0) || ((intptr_t)(result - base) < 0) != (result < base)) {
    farkas_fail(farkas_pointer_overflow, 0);
  }
}

/*
 * A system call that the container refuses would have an effect in a suite, so it ends the run.
 * Only calls that fail everywhere or do not matter return an error instead: those that name the
 * empty path, and the C library's fstat of its streams.
 */
static void farkas_on_system_call(int signal, siginfo_t *call, void *context) {
  greg_t *registers = ((ucontext_t *)context)->uc_mcontext.gregs;
#ifdef __x86_64__
  greg_t *result = &registers[REG_RAX], first = registers[REG_RDI], second = registers[REG_RSI];
  int stream = call->si_syscall == __NR_fstat, status = call->si_syscall == __NR_newfstatat;
#else
  greg_t *result = &registers[REG_EAX], first = registers[REG_EBX], second = registers[REG_ECX];
  int stream = call->si_syscall == __NR_fstat64, status = call->si_syscall == __NR_fstatat64;
#endif
  int named = status || call->si_syscall == __NR_openat || call->si_syscall == __NR_statx;
  int harmless = stream ? (unsigned)first <= 2 : named && second != 0 && *(const char *)second == 0;
  if (!harmless) {
    farkas_fail(farkas_system_call, (uint64_t)call->si_syscall);
  }
  *result = harmless ? -2 /* ENOENT */ : -1 /* EPERM */;
}

/* Called in the server. */
static void farkas_prepare_sanitizer(char **arguments) {
  farkas_report = farkas_map(0, sizeof *farkas_report, farkas_map_shared);
  if (farkas_report == 0) {
    farkas_exit(3);
  }
  farkas_heap_prepare();
  farkas_watch(&farkas_stack, ((uintptr_t)arguments & ~(uintptr_t)7) - farkas_stack_bytes, farkas_stack_bytes);
  farkas_make_valid(&farkas_stack, (void *)farkas_stack.start, farkas_stack.size);
  farkas_watch(&farkas_program, (uintptr_t)__executable_start, (uintptr_t)(_end - __executable_start));
  farkas_make_valid(&farkas_program, __executable_start, farkas_program.size);
  struct sigaction action = {.sa_sigaction = farkas_on_system_call, .sa_flags = SA_SIGINFO};
  __sigaction(SIGSYS, &action, 0);
}

/* Called in the server before each run. */
static void farkas_vary(uint64_t variation) {
  static const unsigned char paints[] = {0x5b, 0xa5, 0};
  farkas_fill(farkas_report, 0, sizeof *farkas_report);
  farkas_variation = variation;
  farkas_paint = paints[variation % sizeof paints];
  farkas_heap_spacing = 16 * (unsigned)variation;
  farkas_heap_descends = variation % 2;
}

static void farkas_start_checking(void) {
  farkas_watch(&farkas_inputs, farkas_arena_base, farkas_arena_size);
  for (uint64_t i = 0; i < farkas_read_count; i++) {
    if (farkas_in_arena((void *)farkas_reads[2 * i])) {
      farkas_make_valid(&farkas_inputs, (void *)farkas_reads[2 * i], farkas_reads[2 * i + 1]);
    }
  }
  farkas_checking = 1;
}
