package org.farkas.jvm.agent.container;

import java.util.stream.LongStream;
import org.jspecify.annotations.NullMarked;

/** The seccomp program of a child JVM. Calls that it does not list fail with {@code EPERM}. */
@NullMarked
final class SyscallFilter {
  private static final int[] ALLOWED = {
    // futex, read, write, close, lseek, ioctl, pread64, pwrite64, readv, writev, fcntl, dup, dup2,
    // dup3
    202,
    0,
    1,
    3,
    8,
    16,
    17,
    18,
    19,
    20,
    72,
    32,
    33,
    292,
    // mmap, mprotect, munmap, brk, mremap, msync, mincore, madvise, membarrier
    9,
    10,
    11,
    12,
    25,
    26,
    27,
    28,
    324,
    // rt_sigaction, rt_sigprocmask, rt_sigreturn, sigaltstack, restart_syscall, exit, exit_group
    13,
    14,
    15,
    131,
    219,
    60,
    231,
    // sched_yield, sched_getaffinity, getcpu, nanosleep, clock_nanosleep, poll, ppoll
    24,
    204,
    309,
    35,
    230,
    7,
    271,
    // gettimeofday, time, clock_gettime, clock_getres, times, getrusage, getrlimit, sysinfo, uname
    96,
    201,
    228,
    229,
    100,
    98,
    97,
    99,
    63,
    // getpid, getppid, gettid, getuid, getgid, geteuid, getegid, getrandom
    39,
    110,
    186,
    102,
    104,
    107,
    108,
    318,
    // set_robust_list, rseq, pipe, pipe2, socketpair (the JDK's NIO makes one when it starts)
    273,
    334,
    22,
    293,
    53,
    // stat, fstat, lstat, newfstatat, statx, statfs, fstatfs, access, faccessat, faccessat2
    4,
    5,
    6,
    262,
    332,
    137,
    138,
    21,
    269,
    439,
    // getcwd, readlink, readlinkat, getdents64, fadvise64, fsync, fdatasync, ftruncate
    79,
    89,
    267,
    217,
    221,
    74,
    75,
    77,
    // Landlock decides: open, openat, mkdir, mkdirat, unlink, unlinkat, rmdir, rename, renameat
    2,
    257,
    83,
    258,
    87,
    263,
    84,
    82,
    264
  };

  /** execve, and what a new program needs: arch_prctl and set_tid_address. */
  private static final int[] TO_EXECUTE = {59, 158, 218};

  private static final int LOAD = 0x20, IF_EQUAL = 0x15, IF_ANY_BIT = 0x45, RETURN = 0x06;
  private static final int ALLOW = 0x7fff0000, KILL = 0x80000000, EPERM = 0x50001, ENOSYS = 0x50026;
  private static final int NUMBER = 0, ARCHITECTURE = 4, FIRST_ARGUMENT = 16;

  private final LongStream.Builder program = LongStream.builder();

  private SyscallFilter() {}

  /** The instructions, each a {@code struct sock_filter}. */
  static long[] program(int process, boolean executes) {
    SyscallFilter filter = new SyscallFilter();
    filter.add(LOAD, ARCHITECTURE, 0, 0);
    filter.add(IF_EQUAL, 0xc000003e /* x86-64 */, 1, 0);
    filter.add(RETURN, KILL, 0, 0);
    filter.add(LOAD, NUMBER, 0, 0);
    for (int call : ALLOWED) {
      filter.answer(call, ALLOW);
    }
    for (int call : executes ? TO_EXECUTE : new int[0]) {
      filter.answer(call, ALLOW);
    }
    filter.answer(435 /* clone3, whose flags a filter cannot see; glibc then uses clone */, ENOSYS);
    filter.allowIf(56 /* clone */, IF_ANY_BIT, 0x10000 /* CLONE_THREAD */);
    filter.allowIf(234 /* tgkill */, IF_EQUAL, process);
    filter.allowIf(302 /* prlimit64 */, IF_EQUAL, 0);
    filter.add(RETURN, EPERM, 0, 0);
    return filter.program.build().toArray();
  }

  private void answer(int call, int answer) {
    add(IF_EQUAL, call, 0, 1);
    add(RETURN, answer, 0, 0);
  }

  private void allowIf(int call, int test, int firstArgument) {
    add(IF_EQUAL, call, 0, 4);
    add(LOAD, FIRST_ARGUMENT, 0, 0);
    add(test, firstArgument, 0, 1);
    add(RETURN, ALLOW, 0, 0);
    add(RETURN, EPERM, 0, 0);
  }

  private void add(int code, int operand, int whenTrue, int whenFalse) {
    program.add((long) operand << 32 | (long) whenFalse << 24 | (long) whenTrue << 16 | code);
  }
}
