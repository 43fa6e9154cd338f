/* Read before a task of Test-Comp, so that the harness can start it and end it. */
#define main task_main
#define abort task_abort
#define exit task_exit
#define __assert_fail task_assert_fail

/* The generators run the task many times in one process, and restore these sections. */
#ifdef __clang__
#pragma clang section data = "task_data" bss = "task_bss"
#endif
