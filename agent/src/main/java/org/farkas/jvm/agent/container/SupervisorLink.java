package org.farkas.jvm.agent.container;

import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.lang.foreign.ValueLayout.JAVA_SHORT;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/**
 * How a contained JVM talks to its supervisor in Farkas's process. It first sends the descriptor of
 * its seccomp notifications through a socket. After that it asks for the next {@link Attempt} with
 * a system call that the supervisor answers.
 */
@NullMarked
public final class SupervisorLink {
  /**
   * That call is {@code flock(ASKS, buffer, verdict)}. The verdict is 1 if the previous attempt may
   * go on, and the result is the number of bytes in the buffer.
   */
  public static final int FLOCK = 73, ASKS = -0xFA12;

  static final int SENDMSG = 46;

  private static final int SOCKET = 41, CONNECT = 42, RECVMSG = 47, BIND = 49, GETTID = 186;
  private static final int AF_UNIX = 1, SOCK_DGRAM = 2, SOCK_CLOEXEC = 0x80000;
  private static final int SOL_SOCKET = 1, SCM_RIGHTS = 1, MSG_CMSG_CLOEXEC = 0x40000000;

  /** The layout of a control message with one descriptor. */
  private static final int DESCRIPTOR_OFFSET = 16, CONTROL_LENGTH = 20, CONTROL_SPACE = 24;

  private final long socket = Kernel.call(SOCKET, AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC, 0);
  private final MemorySegment address;
  private final MemorySegment control;
  private final MemorySegment message;

  /** Opens a socket. Its name is an abstract one, so it has no file. */
  public SupervisorLink(String name) {
    Arena arena = Arena.ofAuto();
    address = arena.allocate(Short.BYTES + name.length() + 2L, Short.BYTES);
    address.set(JAVA_SHORT, 0, (short) AF_UNIX);
    address.setString(Short.BYTES + 1, name);
    control =
        arena.allocateFrom(JAVA_LONG, CONTROL_LENGTH, (long) SCM_RIGHTS << 32 | SOL_SOCKET, 0);
    control.set(JAVA_INT, DESCRIPTOR_OFFSET, -1);
    message = arena.allocateFrom(JAVA_LONG, 0, 0, 0, 0, control.address(), CONTROL_SPACE, 0);
  }

  public long socket() {
    return socket;
  }

  /** For the supervisor. */
  public boolean bind() {
    return Kernel.call(BIND, socket, address.address(), address.byteSize()) == 0;
  }

  /** For the supervisor: the descriptor that has been sent, or -1. */
  public int receive() {
    Kernel.call(RECVMSG, socket, message.address(), MSG_CMSG_CLOEXEC);
    return control.get(JAVA_INT, DESCRIPTOR_OFFSET);
  }

  boolean connect() {
    return Kernel.call(CONNECT, socket, address.address(), address.byteSize()) == 0;
  }

  /** It must load no class, because nobody answers a request for a file before it returns. */
  void send(int descriptor) {
    control.set(JAVA_INT, DESCRIPTOR_OFFSET, descriptor);
    Kernel.call(SENDMSG, socket, message.address(), 0);
  }

  /** The kernel's number of the current thread. */
  public static long currentThread() {
    return Kernel.call(GETTID, 0, 0, 0);
  }

  /** Says of each attempt whether it may go on. Never returns. */
  public static void judgeAll(Predicate<Attempt> judge) {
    MemorySegment buffer = Arena.global().allocate(Attempt.MAX_BYTES);
    boolean permitted = false;
    while (true) {
      long length = Kernel.call(FLOCK, ASKS, buffer.address(), permitted ? 1 : 0);
      permitted =
          length > 0 && judge.test(Attempt.decoded(buffer.asSlice(0, length).toArray(JAVA_BYTE)));
    }
  }
}
