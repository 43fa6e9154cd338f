/*
 * The container of a child: no files, no network, no other processes, bounded memory and time.
 *
 * seccomp lets through what a computing process needs and answers everything else with an error. Some
 * kernels have no Landlock, so the filter alone must deny files, sockets and signals to others.
 * Landlock is a second barrier: it takes away every file (an empty rule set), TCP from version 4,
 * and signals to processes outside from version 6.
 * Nothing is writable, so no test leaves anything behind for the next. Only a library suite may
 * have a folder (folder.h).
 */
#include <linux/filter.h>
#include <linux/seccomp.h>

static int farkas_landlock_rules = -1; /* descriptor of the rule set */
static long farkas_landlock_version;   /* whose features the rule set has; 0 for none */

#ifdef FARKAS_CONTAINER_FOR_TRIALS
/* The absolute path of the folder in which the program may write; empty if it has none. */
static char farkas_folder[4096];
#endif

/* As the kernel's landlock.h; older headers lack the later members. */
struct farkas_landlock_attributes {
  uint64_t handled_files;
  uint64_t handled_network;
  uint64_t scoped;
};

static int farkas_landlock_create(long version) {
  struct farkas_landlock_attributes attributes = {0, 0, 0};
  uint64_t size = sizeof attributes.handled_files;
  attributes.handled_files = 0x1fff | (version >= 2 ? 1u << 13 : 0) | (version >= 3 ? 1u << 14 : 0)
      | (version >= 5 ? 1u << 15 : 0);
  if (version >= 4) {
    attributes.handled_network = 3; /* bind and connect */
    size = 16;
  }
  if (version >= 6) {
    attributes.scoped = 3; /* abstract sockets and signals */
    size = 24;
  }
  return (int)farkas_call3(444 /* landlock_create_ruleset */, &attributes, size, 0);
}

/* A kernel with backports may reject features of the version that it claims. */
static void farkas_landlock_prepare(void) {
  for (long version = farkas_call3(444, 0, 0, 1 /* ask the version */); version >= 1; version--) {
    farkas_landlock_rules = farkas_landlock_create(version);
    if (farkas_landlock_rules >= 0) {
      farkas_landlock_version = version;
      return;
    }
  }
}

static int farkas_landlock_enter(void) {
  if (farkas_landlock_rules < 0) {
    return 0;
  }
  long status = farkas_call2(446 /* landlock_restrict_self */, farkas_landlock_rules, 0);
  farkas_call1(__NR_close, farkas_landlock_rules);
  return status == 0;
}

/* System calls of a computing process; sorted when the filter is built. */
static uint32_t farkas_allowed_calls[] = {
#ifndef FARKAS_SANITIZE /* a suite has other descriptors than a run */
    __NR_read,          __NR_close,           __NR_fstat,         __NR_lseek,
#ifdef __i386__
    __NR_fstat64,       __NR__llseek,
#endif
#endif
    __NR_write,         __NR_writev,          __NR_mmap,          __NR_munmap,
    __NR_mprotect,      __NR_mremap,          __NR_madvise,       __NR_brk,
    __NR_rt_sigaction,  __NR_rt_sigprocmask,  __NR_rt_sigreturn,  __NR_sigaltstack,
    __NR_exit,          __NR_exit_group,      __NR_getpid,        __NR_getppid,
    __NR_gettid,        __NR_getuid,          __NR_geteuid,       __NR_getgid,
    __NR_getegid,       __NR_clock_gettime,   __NR_clock_getres,  __NR_gettimeofday,
    __NR_nanosleep,     __NR_clock_nanosleep, __NR_restart_syscall, __NR_getrandom,
    __NR_futex,         __NR_sched_yield,     __NR_uname,         __NR_getrusage,
    __NR_times,         __NR_rseq,            __NR_setitimer,
#ifdef __NR_time
    __NR_time,
#endif
#ifdef __i386__
    __NR_sigreturn,     __NR_getuid32,
    __NR_geteuid32,     __NR_getgid32,        __NR_getegid32,     __NR_clock_gettime64,
    __NR_futex_time64,  __NR_clock_getres_time64, __NR_clock_nanosleep_time64,
#endif
#ifdef FARKAS_CONTAINER_FOR_TRIALS
    __NR_clone,         __NR_wait4,           __NR_waitid,        __NR_dup,
    __NR_dup3,          __NR_set_robust_list, __NR_pipe2,
    __NR_timer_create,  __NR_timer_settime,   __NR_timer_gettime, __NR_timer_delete,
#ifdef __NR_fork
    __NR_fork,          __NR_vfork,           __NR_dup2,          __NR_alarm,
#endif
#ifdef __NR_pipe
    __NR_pipe,
#endif
#endif
#ifdef FARKAS_CONTAINER_FOR_FRAMEWORKS
    __NR_fcntl,         __NR_setpgid,         __NR_getpgid,       __NR_memfd_create,
    __NR_ftruncate,     __NR_getcwd,
#ifdef __NR_fcntl64
    __NR_fcntl64,
#endif
#ifdef __NR_getpgrp
    __NR_getpgrp,
#endif
#endif
};

/* Signals may be sent to oneself; the first argument is the process (or thread, the same here). */
static const uint32_t farkas_self_calls[] = {__NR_kill, __NR_tkill, __NR_tgkill};

/* A test may pass these the empty path (sanitizer.h), so they fail as they do outside the container. */
static const uint32_t farkas_path_calls[] = {
#ifdef __i386__
    __NR_openat, __NR_statx, __NR_fstatat64,
#else
    __NR_openat, __NR_statx, __NR_newfstatat,
#endif
};

enum {
  farkas_path_count = sizeof farkas_path_calls / sizeof *farkas_path_calls,
  farkas_allowed_count = sizeof farkas_allowed_calls / sizeof *farkas_allowed_calls,
  farkas_self_count = sizeof farkas_self_calls / sizeof *farkas_self_calls,
  farkas_gate_capacity = 200 + farkas_allowed_count * 2, /* for folder.h */
  farkas_filter_capacity = 56 + farkas_allowed_count * 4 + farkas_path_count * 2 + farkas_self_count * 7
      + farkas_gate_capacity
};

static struct sock_filter farkas_filter[farkas_filter_capacity];
static unsigned short farkas_filter_length;
static unsigned short farkas_filter_self[farkas_self_count]; /* where the process number goes */

static void farkas_filter_add(uint32_t code, uint32_t operand, unsigned yes, unsigned no) {
  struct sock_filter instruction = {
      (unsigned short)code, (unsigned char)yes, (unsigned char)no, operand};
  farkas_filter[farkas_filter_length++] = instruction;
}

enum {
  farkas_load = BPF_LD | BPF_W | BPF_ABS,
  farkas_equal = BPF_JMP | BPF_JEQ | BPF_K,
  farkas_not_less = BPF_JMP | BPF_JGE | BPF_K,
  farkas_give = BPF_RET | BPF_K
};

/* After a trap the call is not made either, and sanitizer.h or refusals.h reports it. */
#ifdef FARKAS_SANITIZE
static uint32_t farkas_refuse = SECCOMP_RET_TRAP;
#else
static uint32_t farkas_refuse = SECCOMP_RET_ERRNO | 1 /* EPERM */;
#endif

/* A search tree over the sorted calls: when a filter is installed, the kernel evaluates it for each
   system call there is, so its depth is what a test pays for. */
static void farkas_filter_search(unsigned from, unsigned to) {
  if (to - from <= 2) {
    for (unsigned i = from; i < to; i++) {
      farkas_filter_add(farkas_equal, farkas_allowed_calls[i], 0, 1);
      farkas_filter_add(farkas_give, SECCOMP_RET_ALLOW, 0, 0);
    }
    farkas_filter_add(farkas_give, farkas_refuse, 0, 0);
    return;
  }
  unsigned middle = from + (to - from) / 2;
  unsigned jump = farkas_filter_length;
  farkas_filter_add(farkas_not_less, farkas_allowed_calls[middle], 0, 0);
  farkas_filter_search(from, middle);
  farkas_filter[jump].jt = (unsigned char)(farkas_filter_length - jump - 1);
  farkas_filter_search(middle, to);
}

/* Gives the answer to a call if its int argument has a value. Otherwise the filter goes on. */
static void farkas_filter_case(uint32_t call, unsigned argument, uint32_t value, uint32_t answer) {
  farkas_filter_add(farkas_equal, call, 0, 4);
  farkas_filter_add(farkas_load, offsetof(struct seccomp_data, args) + 8 * argument, 0, 0);
  farkas_filter_add(farkas_equal, value, 0, 1);
  farkas_filter_add(farkas_give, answer, 0, 0);
  farkas_filter_add(farkas_load, offsetof(struct seccomp_data, nr), 0, 0);
}

/* The owner of a descriptor gets its SIGIO, and may be any process. */
static void farkas_filter_refuse_owners(uint32_t fcntl_call, uint32_t answer) {
  farkas_filter_case(fcntl_call, 1, 8 /* F_SETOWN */, answer);
  farkas_filter_case(fcntl_call, 1, 15 /* F_SETOWN_EX */, answer);
}

#ifdef FARKAS_CONTAINER_FOR_TRIALS
static void farkas_handle_traps(void);
static void farkas_filter_gate(void);

/*
 * abort() and raise() call tgkill, also in children of the test program, whose numbers the filter
 * does not know. The call is allowed if Landlock keeps signals inside the container. Otherwise it
 * traps, and the handler of trial.c, which the program can't replace, stands in for it.
 */
static void farkas_filter_signals_of_children(int scoped) {
  if (farkas_refuse == SECCOMP_RET_TRAP) {
    /* The handler keeps SIGSYS unblocked. It reads the mask itself, with no new one. */
    farkas_filter_case(__NR_rt_sigprocmask, 1, 0, SECCOMP_RET_ALLOW);
    farkas_filter_add(farkas_equal, __NR_rt_sigprocmask, 0, 1);
    farkas_filter_add(farkas_give, SECCOMP_RET_TRAP, 0, 0);
  }
  if (!scoped || farkas_refuse == SECCOMP_RET_TRAP) {
    farkas_handle_traps();
    farkas_filter_case(__NR_rt_sigaction, 0, SIGSYS, SECCOMP_RET_ERRNO | 0);
  }
  farkas_filter_add(farkas_equal, __NR_tgkill, 0, 1);
  farkas_filter_add(farkas_give, scoped ? SECCOMP_RET_ALLOW : SECCOMP_RET_TRAP, 0, 0);
}
#endif

static void farkas_filter_build(void) {
  for (unsigned i = 1; i < farkas_allowed_count; i++) {
    for (unsigned k = i; k > 0 && farkas_allowed_calls[k] < farkas_allowed_calls[k - 1]; k--) {
      uint32_t larger = farkas_allowed_calls[k - 1];
      farkas_allowed_calls[k - 1] = farkas_allowed_calls[k];
      farkas_allowed_calls[k] = larger;
    }
  }
  farkas_filter_length = 0;
  farkas_filter_add(farkas_load, offsetof(struct seccomp_data, arch), 0, 0);
  farkas_filter_add(farkas_equal, FARKAS_AUDIT_ARCH, 1, 0);
  farkas_filter_add(farkas_give, SECCOMP_RET_KILL_PROCESS, 0, 0);
  farkas_filter_add(farkas_load, offsetof(struct seccomp_data, nr), 0, 0);
#ifdef FARKAS_CONTAINER_FOR_TRIALS
  /* Linux starts the heap of a non-PIE program at a random address in the first GiB, where tests map
     device registers. A brk that returns 0 makes malloc use mmap, which stays clear of them. */
  farkas_filter_add(farkas_equal, __NR_brk, 0, 1);
  farkas_filter_add(farkas_give, SECCOMP_RET_ERRNO | 0, 0, 0);
  /* Without clone3, the C library starts a thread with clone, which a trial may call. */
  farkas_filter_add(farkas_equal, 435 /* clone3 */, 0, 1);
  farkas_filter_add(farkas_give, SECCOMP_RET_ERRNO | 38 /* ENOSYS */, 0, 0);
  farkas_filter_signals_of_children(farkas_landlock_version >= 6);
  farkas_filter_gate();
#endif
#ifdef FARKAS_CONTAINER_FOR_FRAMEWORKS
  farkas_filter_refuse_owners(__NR_fcntl, farkas_refuse);
#ifdef __NR_fcntl64
  farkas_filter_refuse_owners(__NR_fcntl64, farkas_refuse);
#endif
#endif
  for (unsigned i = 0; i < farkas_path_count && farkas_refuse != SECCOMP_RET_TRAP; i++) {
    farkas_filter_add(farkas_equal, farkas_path_calls[i], 0, 1);
    farkas_filter_add(farkas_give, SECCOMP_RET_ERRNO | 2 /* ENOENT */, 0, 0);
  }
  for (unsigned i = 0; i < farkas_self_count; i++) {
    farkas_filter_add(farkas_equal, farkas_self_calls[i], 0, 6);
    farkas_filter_add(farkas_load, offsetof(struct seccomp_data, args) + 4, 0, 0);
    farkas_filter_add(farkas_equal, 0, 0, 3);
    farkas_filter_add(farkas_load, offsetof(struct seccomp_data, args), 0, 0);
    farkas_filter_self[i] = farkas_filter_length;
    farkas_filter_add(farkas_equal, 0, 0, 1);
    farkas_filter_add(farkas_give, SECCOMP_RET_ALLOW, 0, 0);
    farkas_filter_add(farkas_give, farkas_refuse, 0, 0);
  }
  farkas_filter_search(0, farkas_allowed_count);
}

static int farkas_seccomp_enter(void) {
  for (unsigned i = 0; i < farkas_self_count; i++) {
    farkas_filter[farkas_filter_self[i]].k = (uint32_t)farkas_call0(__NR_getpid);
  }
  struct sock_fprog program = {farkas_filter_length, farkas_filter};
  return farkas_call3(__NR_seccomp, SECCOMP_SET_MODE_FILTER, 0, &program) == 0;
}

static int farkas_limit(int resource, uint64_t value) {
  uint64_t limit[2] = {value, value};
  return farkas_call4(__NR_prlimit64, 0, resource, limit, 0) == 0;
}

/* A trial's results go to a file that the tool has opened. */
#ifdef FARKAS_CONTAINER_FOR_TRIALS
enum { farkas_file_size = 16 << 20 };
#else
enum { farkas_file_size = 0 };
#endif

static int farkas_limits_enter(uint64_t cpu_seconds) {
  return farkas_limit(9 /* address space */, farkas_address_space)
      & farkas_limit(0 /* processor time */, cpu_seconds) & farkas_limit(1 /* file size */, farkas_file_size)
      & farkas_limit(4 /* core file */, 0) & farkas_limit(3 /* stack */, 8u << 20)
      & farkas_limit(8 /* locked memory */, 0);
}

/* Returns the bits of what stands; what was entered can't be left again. */
static int farkas_container_enter(uint64_t cpu_seconds) {
  int stands = 0;
  farkas_call5(__NR_prctl, 1 /* die with the server */, farkas_sigkill, 0, 0, 0);
  farkas_call2(__NR_setpgid, 0, 0);
  if (farkas_limits_enter(cpu_seconds)) {
    stands |= farkas_container_limits;
  }
  if (farkas_call5(__NR_prctl, 38 /* no new privileges */, 1, 0, 0, 0) == 0) {
    stands |= farkas_landlock_enter() ? farkas_container_landlock : 0;
#ifdef FARKAS_CONTAINER_FOR_TRIALS
    if ((stands & farkas_container_landlock) == 0) {
      farkas_landlock_version = 0;
      farkas_folder[0] = 0;
    }
    farkas_filter_build(); /* only now, because it depends on what Landlock denies */
#endif
    stands |= farkas_seccomp_enter() ? farkas_container_seccomp : 0;
  }
  return stands;
}
