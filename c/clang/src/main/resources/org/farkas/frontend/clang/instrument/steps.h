/* The start of a source that is instrumented to trace the tests of a suite; see HitMarks. */
extern void __farkas_step(unsigned);
#define __farkas_truth int
#define __farkas_now(mark) (mark)
#define __farkas_hit(slot) (__farkas_step(slot), 0)
#define __farkas_condition(i) __farkas_mark##i
#define __farkas_switch(i, value) __farkas_labels##i(value)
