package org.farkas.exec.stubs;

import static org.farkas.source.stubs.StubSummary.ABSENT;

import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.source.FunctionInfo;
import org.farkas.source.stubs.StubSummary;
import org.farkas.source.stubs.StubSummary.Fact;
import org.farkas.source.stubs.StubSummary.NeverNull;
import org.farkas.source.stubs.StubSummary.OnlyReads;
import org.farkas.source.stubs.StubSummary.ReturnsOneOf;
import org.farkas.source.stubs.StubSummary.ReturnsRange;
import org.farkas.source.stubs.StubSummary.SetsErrno;
import org.farkas.source.stubs.StubSummary.Succeeds;
import org.farkas.source.stubs.StubSummary.Success;
import org.farkas.source.stubs.StubSummary.WritesOutput;
import org.jspecify.annotations.NullMarked;

/** What POSIX and Linux say of system calls. They return -1 if they fail, and set {@code errno}. */
@NullMarked
final class PosixSummaries {
  private static final Set<String> ZERO_ON_SUCCESS =
      names(
          """
          access bind chdir chmod chown clock_gettime close closedir connect fchmod fchown fdatasync flock fstat fstatat fsync
          ftruncate getpeername getrlimit getsockname getsockopt gettimeofday kill link listen lstat madvise mkdir mkfifo mlock
          mprotect msync munmap nanosleep pipe pipe2 remove rename rmdir sem_init sem_post sem_timedwait sem_trywait sem_wait setrlimit
          setsockopt shutdown sigaction sigprocmask socketpair stat statvfs symlink tcdrain tcflush tcgetattr tcsetattr truncate unlink usleep
          epoll_ctl\
          """);

  private static final Set<String> NOT_NEGATIVE_ON_SUCCESS =
      names(
          """
          accept accept4 creat dup dup2 epoll_create epoll_create1 epoll_wait eventfd fcntl fork ioctl lseek mkstemp open openat
          poll ppoll pselect readv recvmsg select sendmsg shm_open socket timerfd_create wait waitpid writev\
          """);

  /** Their second argument is a buffer, and their third its size. */
  private static final Set<String> READING = names("pread read readlink recv recvfrom");

  private static final Set<String> WRITING = names("pwrite send sendto write");
  private static final Set<String> NULL_ON_FAILURE =
      names("fdopen fopen opendir popen realpath getcwd");

  /** Programs do not read what these write, if they write anything. */
  private static final Pattern WITHOUT_OUTPUTS =
      Pattern.compile(
          "(pthread_(mutex|cond|rwlock|spin|barrier|)(attr)?|sem)_(?!get)\\w+|free(addrinfo|ifaddrs)");

  private PosixSummaries() {}

  private static Set<String> names(String list) {
    return Set.of(list.split("\\s+", -1));
  }

  static StubSummary of(FunctionInfo function) {
    String name = function.spelling().replaceFirst("64$", "");
    Stream<Fact> unchanged =
        IntStream.range(0, function.type().parameters().size())
            .filter(_ -> WITHOUT_OUTPUTS.matcher(name).matches())
            .mapToObj(OnlyReads::new);
    return results(name).orElse(new StubSummary(unchanged.toList()));
  }

  private static StubSummary results(String name) {
    if (name.matches("pthread_(create|join|detach|(mutex|cond|rwlock|attr)\\w+)")) {
      return StubSummary.of(new ReturnsRange(0, ABSENT), new Succeeds(Success.ZERO));
    }
    if (name.matches("(gai_)?strerror|strsignal|inet_ntoa")) {
      return StubSummary.of(new NeverNull());
    }
    if (name.equals("getaddrinfo")) {
      return StubSummary.of(new Succeeds(Success.ZERO));
    }
    Fact errno = new SetsErrno();
    if (ZERO_ON_SUCCESS.contains(name)) {
      return StubSummary.of(new ReturnsOneOf(List.of(0L, -1L)), errno);
    }
    if (NOT_NEGATIVE_ON_SUCCESS.contains(name)) {
      return StubSummary.of(new ReturnsRange(-1, ABSENT), errno);
    }
    if (READING.contains(name)) {
      return StubSummary.of(new ReturnsRange(-1, 2), new WritesOutput(1), errno);
    }
    if (WRITING.contains(name)) {
      return StubSummary.of(new ReturnsRange(-1, 2), errno);
    }
    if (name.matches("mmap|shmat|signal")) {
      return StubSummary.of(new ReturnsOneOf(List.of(-1L)), errno);
    }
    return NULL_ON_FAILURE.contains(name) ? StubSummary.of(errno) : StubSummary.NONE;
  }
}
