package org.farkas.jvm.agent.container;

import java.util.stream.LongStream;
import org.jspecify.annotations.NullMarked;

/** The seccomp program of a child JVM. The calls that it does not list go to the supervisor. */
@NullMarked
final class SyscallFilter {
  /** These act only on the process itself, or on its open files. */
  private static final int[][] ALLOWED = {
    // futex, read, write, close, lseek, ioctl, pread64, pwrite64, readv, writev, fcntl
    {202, 0, 1, 3, 8, 16, 17, 18, 19, 20, 72},
    // mmap, mprotect, munmap, brk, mremap, msync, mincore, madvise, membarrier
    {9, 10, 11, 12, 25, 26, 27, 28, 324},
    // rt_sigaction, rt_sigprocmask, rt_sigreturn, sigaltstack, restart_syscall, exit, exit_group
    {13, 14, 15, 131, 219, 60, 231},
    // sched_yield, sched_getaffinity, getcpu, nanosleep, clock_nanosleep, poll, ppoll
    {24, 204, 309, 35, 230, 7, 271},
    // gettimeofday, time, clock_gettime, clock_getres, times, getrusage, getrlimit, sysinfo, uname
    {96, 201, 228, 229, 100, 98, 97, 99, 63},
    // getpid, getppid, gettid, getuid, getgid, geteuid, getegid, getrandom
    {39, 110, 186, 102, 104, 107, 108, 318},
    // set_robust_list, rseq, pipe, pipe2, socketpair (the JDK's NIO makes one when it starts)
    {273, 334, 22, 293, 53},
    // dup, dup2, dup3, fstat, fstatfs, getcwd, getdents64, fadvise64, fsync, fdatasync, ftruncate
    {32, 33, 292, 5, 138, 79, 217, 221, 74, 75, 77},
    // sendfile, copy_file_range
    {40, 326}
  };

  /**
   * A JVM tries these at any time, and does without them: prctl, getpriority, setpriority,
   * sched_getparam, sched_getscheduler, get_mempolicy and flistxattr.
   */
  private static final int[] DISPENSABLE = {157, 140, 141, 143, 145, 239, 196};

  /** execve, and what a new program needs: arch_prctl and set_tid_address. */
  private static final int[] TO_EXECUTE = {59, 158, 218};

  private static final int LOAD = 0x20, IF_EQUAL = 0x15, IF_ANY_BIT = 0x45, RETURN = 0x06;
  private static final int ALLOW = 0x7fff0000, KILL = 0x80000000, EPERM = 0x50001, ENOSYS = 0x50026;
  private static final int NOTIFY = 0x7fc00000;
  private static final int NUMBER = 0, ARCHITECTURE = 4, FIRST_ARGUMENT = 16, FOURTH_ARGUMENT = 40;
  private static final int AT_EMPTY_PATH = 0x1000;

  private final LongStream.Builder program = LongStream.builder();

  /** The answer to the calls that are not listed. */
  private final int otherwise;

  private SyscallFilter(int process, boolean executes, int otherwise) {
    this.otherwise = otherwise;
    add(LOAD, ARCHITECTURE, 0, 0);
    add(IF_EQUAL, 0xc000003e /* x86-64 */, 1, 0);
    add(RETURN, KILL, 0, 0);
    add(LOAD, NUMBER, 0, 0);
    for (int[] calls : ALLOWED) {
      answer(ALLOW, calls);
    }
    answer(ALLOW, executes ? TO_EXECUTE : new int[0]);
    answer(EPERM, DISPENSABLE);
    answer(ENOSYS, 435 /* clone3, whose flags a filter cannot see; glibc then uses clone */);
    allowIf(56 /* clone */, FIRST_ARGUMENT, IF_ANY_BIT, 0x10000 /* CLONE_THREAD */);
    allowIf(234 /* tgkill */, FIRST_ARGUMENT, IF_EQUAL, process);
    allowIf(302 /* prlimit64 */, FIRST_ARGUMENT, IF_EQUAL, 0);
  }

  /**
   * The instructions, each a {@code struct sock_filter}.
   *
   * @param socket on which the JVM then sends its notifications to the supervisor
   */
  static long[] observing(int process, boolean executes, int socket) {
    SyscallFilter filter = new SyscallFilter(process, executes, NOTIFY);
    filter.allowIf(SupervisorLink.SENDMSG, FIRST_ARGUMENT, IF_EQUAL, socket);
    // This is how glibc asks about an open file.
    filter.allowIf(ObservedCall.NEWFSTATAT.number, FOURTH_ARGUMENT, IF_ANY_BIT, AT_EMPTY_PATH);
    return filter.finish();
  }

  /** The program for a JVM without a supervisor. Only Landlock decides about its files. */
  static long[] silent(int process, boolean executes) {
    SyscallFilter filter = new SyscallFilter(process, executes, EPERM);
    for (ObservedCall each : ObservedCall.values()) {
      filter.answer(ALLOW, each.number);
    }
    return filter.finish();
  }

  private long[] finish() {
    add(RETURN, otherwise, 0, 0);
    return program.build().toArray();
  }

  private void answer(int answer, int... calls) {
    for (int call : calls) {
      add(IF_EQUAL, call, 0, 1);
      add(RETURN, answer, 0, 0);
    }
  }

  private void allowIf(int call, int argument, int test, int operand) {
    add(IF_EQUAL, call, 0, 4);
    add(LOAD, argument, 0, 0);
    add(test, operand, 0, 1);
    add(RETURN, ALLOW, 0, 0);
    add(RETURN, otherwise, 0, 0);
  }

  private void add(int code, int operand, int whenTrue, int whenFalse) {
    program.add((long) operand << 32 | (long) whenFalse << 24 | (long) whenTrue << 16 | code);
  }
}
