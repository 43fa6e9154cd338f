package org.farkas.cli;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.farkas.job.ExitStatus;
import org.jspecify.annotations.NullMarked;

/**
 * The launcher script that has started this JVM and waits for it. See {@code run_farkas} in {@code
 * scripts/environment.sh}.
 */
@NullMarked
record LauncherProcess(long pid) {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

  /** Empty if Java was started directly. */
  static Optional<LauncherProcess> find() {
    return Optional.ofNullable(Long.getLong("farkas.launcherPid")).map(LauncherProcess::new);
  }

  /** Ends this JVM if the script is killed, because the script cannot pass on {@code SIGKILL}. */
  void haltWhenKilled() {
    Thread.ofPlatform().name("launcher").daemon().start(this::watch);
  }

  private void watch() {
    do {
      LockSupport.parkNanos(POLL_INTERVAL.toNanos());
    } while (!isKilled());
    Runtime.getRuntime().halt(ExitStatus.INTERRUPTED.code());
  }

  /** A killed process still exists until its parent waits for it, but it has lost its children. */
  private boolean isKilled() {
    try {
      Optional<ProcessHandle> parent = ProcessHandle.current().parent();
      // Without a readable /proc there is no parent, and so no evidence.
      return parent.isPresent()
          && Stream.iterate(parent, Optional::isPresent, it -> it.flatMap(ProcessHandle::parent))
              .flatMap(Optional::stream)
              .noneMatch(it -> it.pid() == pid);
    } catch (OutOfMemoryError _) {
      return false; // The thread that has filled the heap reports that.
    }
  }
}
