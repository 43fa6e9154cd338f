/* Runs a task many times in one process. Each run starts with the task's initial variables. */
#include <setjmp.h>
#include <sys/time.h>

#include "inputs.h"

/* A run ends after one or two periods of processor time. */
enum { PERIOD_MICROSECONDS = 100000 };

extern char __start_task_data[] __attribute__((weak)), __stop_task_data[] __attribute__((weak));
extern char __start_task_bss[] __attribute__((weak)), __stop_task_bss[] __attribute__((weak));

static sigjmp_buf after_test;
static char *initial_data;
static _Thread_local volatile sig_atomic_t running, periods;

static void end_test(void) {
  if (!running) {
    _exit(1);
  }
  siglongjmp(after_test, 1);
}

static void on_timer(int signal) {
  (void)signal;
  if (running && ++periods > 1) {
    end_test();
  }
}

static void run_task(void) {
  size_t data_size = __stop_task_data - __start_task_data;
  if (!initial_data) {
    initial_data = memcpy(malloc(data_size + 1), __start_task_data, data_size);
    handle_signals(on_timer);
    struct timeval period = {0, PERIOD_MICROSECONDS};
    setitimer(ITIMER_VIRTUAL, &(struct itimerval){period, period}, NULL);
  }
  memcpy(__start_task_data, initial_data, data_size);
  memset(__start_task_bss, 0, __stop_task_bss - __start_task_bss);
  periods = 0;
  if (!sigsetjmp(after_test, 0)) {
    running = 1;
    task_main();
  }
  running = 0;
}
