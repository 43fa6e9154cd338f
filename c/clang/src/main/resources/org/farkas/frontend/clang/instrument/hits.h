/* The start of a file that is instrumented for the project's own tests; see HitMarks. */
#ifdef __cplusplus
typedef bool __farkas_flag;
#define _Bool bool
#define __farkas_truth bool
#define __farkas_now(mark) (__builtin_is_constant_evaluated() ? 0 : (mark))
extern "C"
#else
typedef _Bool __farkas_flag;
#define __farkas_truth int
#define __farkas_now(mark) (mark)
#endif
void __farkas_attach(void *, unsigned long, unsigned long) __attribute__((weak, visibility("hidden")));

/* Not an array of char, so that the compiler need not assume that a mark changes other objects. */
static __farkas_flag __farkas_hits[SIZE_BYTES] __attribute__((aligned(4096)));

enum { __farkas_offset = OFFSET_BYTES, __farkas_slots = SLOTS };

__attribute__((constructor(101))) static void __farkas_start(void) {
  if (__farkas_attach) __farkas_attach(__farkas_hits, __farkas_offset, SIZE_BYTES);
}

#ifdef FARKAS_ATOMIC_HITS
#define __farkas_hit(slot) (__atomic_store_n(&__farkas_hits[slot], 1, __ATOMIC_RELAXED), 0)
#else
#define __farkas_hit(slot) (__farkas_hits[slot] = 1, 0)
#endif
#define __farkas_condition(i) __farkas_now(__farkas_mark##i)
#define __farkas_switch(i, value) __farkas_now(__farkas_labels##i(value))
