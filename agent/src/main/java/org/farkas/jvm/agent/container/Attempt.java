package org.farkas.jvm.agent.container;

import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.NullMarked;

/**
 * A system call that reaches beyond the test's folder. Its thread waits for a verdict.
 *
 * @param thread the kernel's number of that thread
 * @param path absolute and normalised; empty if the call names no file
 */
@NullMarked
public record Attempt(long thread, Kind kind, String path) {
  /** The most bytes that {@link #encoded} returns. */
  public static final int MAX_BYTES = 1 << 15;

  /** What the call would do. */
  public enum Kind {
    /** It reads a file, or asks whether one exists. */
    LOOK_UP,
    /**
     * It asks about a name without following a link, as the JDK does before it deletes or moves.
     */
    INSPECT,
    /** It resolves a link. */
    RESOLVE,
    /** It creates, changes or deletes a file. */
    CHANGE,
    NETWORK,
    PROCESS,
    OTHER;

    public boolean onlyReads() {
      return this == LOOK_UP || this == INSPECT || this == RESOLVE;
    }
  }

  public byte[] encoded() {
    return (thread + " " + kind + " " + path).getBytes(StandardCharsets.UTF_8);
  }

  static Attempt decoded(byte[] bytes) {
    String[] parts = new String(bytes, StandardCharsets.UTF_8).split(" ", 3);
    return new Attempt(Long.parseLong(parts[0]), Kind.valueOf(parts[1]), parts[2]);
  }
}
