package org.farkas.jvm.run;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.util.Optional;
import org.farkas.jvm.agent.container.Kernel;
import org.jspecify.annotations.NullMarked;

/**
 * A system call that seccomp has suspended: see {@code seccomp_unotify(2)}.
 *
 * @param thread the kernel's number of the thread that waits
 */
@NullMarked
@SuppressWarnings("ArrayRecordComponent") // notifications are never compared
record Notification(long id, int thread, int number, long[] arguments) {

  /** Receives and answers the notifications of one process. Only one thread may use it. */
  static final class Listener {
    private static final int POLL = 7, IOCTL = 16, POLLIN = 1;
    private static final long RECEIVE = 0xC0502100L, SEND = 0xC0182101L, SET_FLAGS = 0x40082104L;
    private static final int SYNC_WAKE_UP = 1, CONTINUE = 1;

    /** The layout of {@code struct seccomp_notif}. */
    private static final int BYTES = 80, THREAD = 8, NUMBER = 16, ARGUMENTS = 32;

    private final MemorySegment buffer = Arena.ofAuto().allocate(BYTES, Long.BYTES);
    private final long descriptor;
    private boolean ended;

    /** Listens to a descriptor of notifications, or to a socket that is only polled. */
    Listener(long descriptor) {
      this.descriptor = descriptor;
      // Since Linux 6.6, this saves most of the time to switch between the two threads.
      Kernel.call(IOCTL, descriptor, SET_FLAGS, SYNC_WAKE_UP);
    }

    /** Waits until there is something to receive. */
    boolean poll(int timeoutMillis) {
      buffer.set(JAVA_LONG, 0, (long) POLLIN << 32 | descriptor);
      if (Kernel.call(POLL, buffer.address(), 1, timeoutMillis) <= 0) {
        return false;
      }
      ended = (buffer.get(JAVA_LONG, 0) >> 48 & POLLIN) == 0;
      return !ended;
    }

    /** Whether the process is gone. */
    boolean hasEnded() {
      return ended;
    }

    /** Empty if a signal has interrupted the call since the last poll. */
    Optional<Notification> receive() {
      buffer.fill((byte) 0);
      if (Kernel.call(IOCTL, descriptor, RECEIVE, buffer.address()) != 0) {
        return Optional.empty();
      }
      return Optional.of(
          new Notification(
              buffer.get(JAVA_LONG, 0),
              buffer.get(JAVA_INT, THREAD),
              buffer.get(JAVA_INT, NUMBER),
              buffer.asSlice(ARGUMENTS).toArray(JAVA_LONG)));
    }

    /** Lets the kernel make the call. Landlock still applies. */
    void pass(Notification call) {
      send(call, 0, 0, CONTINUE);
    }

    void refuse(Notification call, int errno) {
      send(call, 0, -errno, 0);
    }

    void answer(Notification call, long result) {
      send(call, result, 0, 0);
    }

    private void send(Notification call, long result, int error, int flags) {
      buffer.setAtIndex(JAVA_LONG, 0, call.id());
      buffer.setAtIndex(JAVA_LONG, 1, result);
      buffer.setAtIndex(JAVA_LONG, 2, (long) flags << 32 | Integer.toUnsignedLong(error));
      Kernel.call(IOCTL, descriptor, SEND, buffer.address());
    }
  }
}
