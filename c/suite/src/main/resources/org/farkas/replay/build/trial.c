/*
 * Linked to an emitted test program when it is tried before delivery: it enters the container before
 * any of the program's own code runs. Unlike the children of the replay, the program forks a child
 * per test, waits for it, sets an alarm and duplicates its output; nothing else is added.
 */
#define FARKAS_CONTAINER_FOR_TRIALS 1
#define _GNU_SOURCE 1

#include <signal.h>
#include <ucontext.h>

#include "kernel.h"

enum { farkas_container_landlock = 1, farkas_container_seccomp = 2, farkas_container_limits = 4 };

static uint64_t farkas_address_space = UINT64_C(2) << 30;

#include "container.h"
#include "refusals.h"
#include "folder.h"

extern int __sigaction(int, const struct sigaction *, struct sigaction *); /* sigaction may be a stub */

/* Sends a signal to a thread with a timer, which can reach no other process. */
static long farkas_signal_thread(int thread, int signal) {
  struct sigevent event;
  farkas_fill(&event, 0, sizeof event); /* an initialiser may call the program's own memset */
  event.sigev_signo = signal;
  event.sigev_notify = SIGEV_THREAD_ID;
  event._sigev_un._tid = thread;
  int timer;
  long status = farkas_call3(__NR_timer_create, 1 /* monotonic */, &event, &timer);
  if (status < 0) {
    return status;
  }
  long times[4] = {0, 0, 0, 1}; /* no interval; one nanosecond left */
  status = farkas_call4(__NR_timer_settime, timer, 0, times, 0);
  while (status == 0 && (times[2] | times[3]) != 0) {
    status = farkas_call2(__NR_timer_gettime, timer, times);
  }
  /* Deleting the timer would discard its signal if that is still pending. */
  uint64_t blocked = 0;
  farkas_call4(__NR_rt_sigprocmask, SIG_BLOCK, 0, &blocked, sizeof blocked);
  if ((blocked >> (signal - 1) & 1) == 0) {
    farkas_call1(__NR_timer_delete, timer);
  }
  return status;
}

/* Stands in for the calls that the filter traps; see farkas_filter_signals_of_children. */
static void farkas_on_trap(int signal, siginfo_t *call, void *context) {
  ucontext_t *interrupted = context;
  greg_t *registers = interrupted->uc_mcontext.gregs;
#ifdef __x86_64__
  greg_t *result = &registers[REG_RAX];
  long arguments[] = {registers[REG_RDI], registers[REG_RSI], registers[REG_RDX], registers[REG_R10],
      registers[REG_R8], registers[REG_R9]};
#else
  greg_t *result = &registers[REG_EAX];
  long arguments[] = {registers[REG_EBX], registers[REG_ECX], registers[REG_EDX], registers[REG_ESI]};
#endif
  long made;
  const char *outside;
  if (call->si_code != 1 /* SYS_SECCOMP */) {
    farkas_exit(128 + signal); /* the program has raised SIGSYS itself */
  }
  if (farkas_watch_call != NULL && call->si_syscall != __NR_rt_sigprocmask) {
    *result = farkas_watch_call(call->si_syscall, arguments);
  } else if (farkas_call_in_folder(call->si_syscall, arguments, &made, &outside)) {
    *result = made;
  } else if (call->si_syscall == __NR_tgkill) {
    *result = (int)arguments[0] == farkas_call0(__NR_getpid)
        ? farkas_signal_thread((int)arguments[1], (int)arguments[2])
        : -farkas_eperm;
  } else if (call->si_syscall == __NR_rt_sigprocmask) {
    *result = farkas_change_mask((uint64_t *)&interrupted->uc_sigmask, arguments);
  } else {
    *result = farkas_judge_call((uint32_t)call->si_syscall, arguments);
  }
}

static void farkas_handle_traps(void) {
  static const struct sigaction action = {
      .sa_sigaction = farkas_on_trap, .sa_flags = SA_SIGINFO | SA_NODEFER};
  __sigaction(SIGSYS, &action, 0);
}

static void farkas_enter(void) {
  if (farkas_reports_refusals != NULL) {
    farkas_prepare_reports();
  }
  if (farkas_reports_refusals != NULL || farkas_uses_gate()) {
    farkas_refuse = SECCOMP_RET_TRAP;
  }
  farkas_landlock_prepare();
  farkas_prepare_folder();
  if ((farkas_container_enter(60) & farkas_container_seccomp) == 0) {
    static const char message[] = "farkas: no container\n";
    farkas_call3(__NR_write, 2, message, sizeof message - 1);
    farkas_call1(__NR_exit_group, 99);
  }
}

__attribute__((section(".preinit_array"), used)) static void (*const farkas_entry)(void) =
    farkas_enter;
