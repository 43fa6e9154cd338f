/* The start of a source whose marks pass their slots to a function; see HitMarks. */
#ifdef __cplusplus
extern "C" void __farkas_step(unsigned) noexcept;
#define _Bool bool
#define __farkas_truth bool
#define __farkas_now(mark) (__builtin_is_constant_evaluated() ? 0 : (mark))
#else
extern void __farkas_step(unsigned);
#define __farkas_truth int
#define __farkas_now(mark) (mark)
#endif
#define __farkas_hit(slot) (__farkas_step(FIRST_SLOT + slot), 0)
#define __farkas_condition(i) __farkas_now(__farkas_mark##i)
#define __farkas_switch(i, value) __farkas_now(__farkas_labels##i(value))
