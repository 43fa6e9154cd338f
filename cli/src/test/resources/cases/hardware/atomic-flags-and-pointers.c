// Flags and pointers are varied.
// options: --budget 10s
// tier: all

#include <stdatomic.h>
#include <stddef.h>
static atomic_flag lock = ATOMIC_FLAG_INIT;
int *_Atomic last;
extern const char *_Atomic name;
_Atomic(int (*)(int)) hook;
int try_lock(void) { return atomic_flag_test_and_set(&lock) ? 0 : 1; }
int try_given(atomic_flag *f) { return atomic_flag_test_and_set(f) ? 0 : 1; }
int peek(void) { int *p = atomic_load(&last); return p && *p == 3 && name && *name == 'x'; }
int called(int x) { int (*h)(int) = hook; return h && h(x) == 9; }
int take(int *_Atomic *slot) { int *p = atomic_exchange(slot, NULL); return p && *p == 4711; }
int claim(void *_Atomic slots[2], void *mine) { void *none = NULL; return atomic_compare_exchange_strong(&slots[1], &none, mine) ? 1 : 0; }
