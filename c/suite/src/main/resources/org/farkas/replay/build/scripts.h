/*
 * Runs the scenario that the inputs of a C++ test select from its script. ScriptTable writes the
 * words. ActionWriter gives the machine the same meaning, so each confirmed run compares the two.
 *
 * A block is its length and its actions. An action is its length, its kind and its parts. A length
 * counts its own word. A scope holds the parameters of a script or routine.
 * Exceptions pass through these functions.
 */

enum farkas_script_action {
  farkas_do_call, farkas_do_run, farkas_do_copy, farkas_do_choose, farkas_do_bound, farkas_do_begin,
  farkas_do_guard, farkas_do_observe, farkas_do_idle
};

/* An operand has three words: its kind, the index of a parameter, and a number. */
enum farkas_operand { farkas_from_number, farkas_from_parameter, farkas_from_slot };

enum { farkas_storage_margin = 64 };

/* Takes the arguments of a thunk from an array, and calls it. */
typedef void *(*farkas_adapter)(const void *thunk, const uint64_t *arguments);

/* The script that runs. */
static struct {
  const int *words;
  const void *const *symbols;
  int observed;
  const int *guarded;
  const uint64_t *guarded_scope;
} farkas_script;

static void farkas_run_block(const int *block, const uint64_t *scope);

static uint64_t farkas_bits_at(const void *address, int bytes) {
  return bytes == 1 ? *(const uint8_t *)address
         : bytes == 2 ? *(const uint16_t *)address
         : bytes == 4 ? *(const uint32_t *)address
                      : *(const uint64_t *)address;
}

static uint64_t farkas_operand(const int *operand, const uint64_t *scope) {
  int number = operand[2];
  if (operand[0] == farkas_from_number) return number;
  uint64_t parameter = scope[operand[1]];
  if (operand[0] == farkas_from_parameter) return parameter + number;
  return *(const uintptr_t *)((const char *)(uintptr_t)parameter + number);
}

static void *farkas_address_in(const int *operand, const uint64_t *scope) {
  return (void *)(uintptr_t)farkas_operand(operand, scope);
}

/* The parts: the adapter, the thunk, the address of the result's slot or 0, and the arguments. */
static __attribute__((noinline)) void farkas_call_thunk(const int *parts, const uint64_t *scope) {
  uint64_t arguments[parts[5] + 1];
  for (int i = 0; i < parts[5]; i++) arguments[i] = farkas_operand(parts + 6 + 3 * i, scope);
  void **slot = farkas_address_in(parts + 2, scope);
#ifdef FARKAS_OBSERVE
  if (farkas_test_runs) farkas_paint_stack(4096);
#endif
  void *result = ((farkas_adapter)farkas_script.symbols[parts[0]])(farkas_script.symbols[parts[1]], arguments);
  if (slot != 0) *slot = result;
}

/* The parts: the place of the routine's block, and the arguments. */
static void farkas_run_routine(const int *parts, const uint64_t *scope) {
  uint64_t arguments[parts[1] + 1];
  for (int i = 0; i < parts[1]; i++) arguments[i] = farkas_operand(parts + 2 + 3 * i, scope);
  farkas_run_block(farkas_script.words + parts[0], arguments);
}

/* The parts: the selector, the cases with their values and blocks, and the default block. */
static const int *farkas_chosen_block(const int *parts, const uint64_t *scope) {
  uint64_t selector = farkas_operand(parts, scope);
  const int *at = parts + 4;
  for (int left = parts[3]; left > 0; left--) {
    const int *block = at + 1 + *at;
    while (++at < block) {
      if (selector == (uint64_t)*at) return block;
    }
    at += *block;
  }
  return at;
}

#ifdef FARKAS_OBSERVE
#define farkas_is_recorded() (farkas_test_runs && farkas_script.observed)
#define farkas_skips_idle() (farkas_is_recorded() && farkas_recording->skips_idle)
#else
#define farkas_is_recorded() 0
#define farkas_skips_idle() 0
#define farkas_observe_step(step) ((void)0)
#endif

static void farkas_run_block(const int *block, const uint64_t *scope) {
  for (const int *action = block + 1; action < block + *block; action += *action) {
    const int *parts = action + 2;
    switch ((enum farkas_script_action)action[1]) {
      case farkas_do_call: farkas_call_thunk(parts, scope); break;
      case farkas_do_run: farkas_run_routine(parts, scope); break;
      case farkas_do_copy: *(void **)farkas_address_in(parts + 3, scope) = farkas_address_in(parts, scope); break;
      case farkas_do_choose: farkas_run_block(farkas_chosen_block(parts, scope), scope); break;
      case farkas_do_bound: __builtin_trap();
      case farkas_do_begin: {
        int *step = farkas_address_in(parts, scope);
        *step = farkas_operand(parts + 3, scope);
        if (farkas_is_recorded()) farkas_observe_step(*step);
        break;
      }
      case farkas_do_guard:
        farkas_script.guarded = parts;
        farkas_script.guarded_scope = scope;
        farkas_call_thunk(parts + *parts, scope);
        break;
      case farkas_do_observe:
        if (farkas_is_recorded()) farkas_call_thunk(parts, scope);
        break;
      case farkas_do_idle:
        if (!farkas_skips_idle()) farkas_run_block(parts, scope);
        break;
    }
  }
}

void __farkas_guarded(void) { farkas_run_block(farkas_script.guarded, farkas_script.guarded_scope); }

/* Gives an object bounds and an unknown value, as if it were a local variable. */
static void farkas_prepare_storage(char *start, unsigned size) {
#if defined(FARKAS_SANITIZE)
  farkas_fill(start, farkas_paint, size);
  if (farkas_lies_in(&farkas_stack, start)) {
    farkas_set_stack_shadow((uintptr_t)(start - farkas_storage_margin) / 8, (size + 2 * farkas_storage_margin) / 8, 0xf2);
    farkas_make_valid(&farkas_stack, start, size);
  }
#elif defined(FARKAS_OBSERVE)
  if (farkas_test_runs) farkas_paint_over(start, size, 0);
#endif
}

/*
 * The first word of a file says whether it has observers. A script has the size of its outcome, the
 * numbers of its slots, inputs and storage, the size of each input, each layout, and its block.
 */
void __farkas_run_script(const int *words, const void *const *symbols, int place, void **inputs) {
  const int *head = words + place, *at = head + 4;
  uint64_t parameters[2 + head[2] + head[3]], *next = parameters;
  void *outcome = __builtin_alloca_with_align(head[0], 512);
  *next++ = (uintptr_t)outcome;
  *next++ = (uintptr_t)__builtin_alloca(8 * head[1]);
  for (int i = 0; i < head[2]; i++, at++) {
    *next++ = *at == 0 ? (uintptr_t)inputs[i] : farkas_bits_at(inputs[i], *at);
  }
  for (int i = 0; i < head[3]; i++, at++) {
    const unsigned *layout = symbols[*at];
    uintptr_t align = layout[1] < 16 ? 16 : layout[1];
    uintptr_t room = (uintptr_t)__builtin_alloca(layout[0] + align + 2 * farkas_storage_margin);
    *next = (room + farkas_storage_margin + align - 1) & -align;
    farkas_prepare_storage((char *)(uintptr_t)*next++, layout[0]);
  }
  farkas_script.words = words;
  farkas_script.symbols = symbols;
  farkas_script.observed = words[0];
  farkas_run_block(at, parameters);
  __farkas_return(outcome, head[0]);
}
