package org.farkas.testcase;

import java.util.Optional;
import java.util.SortedMap;
import org.farkas.source.CType;
import org.farkas.source.stubs.StubSummary;

/**
 * What one call of a function without source does.
 *
 * @param function the stub's IR name
 * @param call its number among this function's calls, from 0
 * @param result the dynamic object that holds the returned value; empty for void
 * @param outputs by parameter index, the dynamic object whose bytes are written to the pointee.
 *     Negative keys are {@link #ERRNO} and {@link #offsetKey}; their objects hold one {@link
 *     #NUMBER}
 */
public record StubCall(
    String function, int call, Optional<Integer> result, SortedMap<Integer, Integer> outputs) {
  /** The key of the value that a call gives {@code errno}. The value 0 leaves it unchanged. */
  public static final int ERRNO = -1;

  public static final CType.Int NUMBER = CType.Int.INT;

  /**
   * The key of the offset of a derived pointer, in bytes. A negative offset makes a result NULL,
   * and leaves other pointers unchanged.
   *
   * @param index among the derived pointers of the stub's summary
   */
  public static int offsetKey(int index) {
    return -2 - index;
  }

  /** The pointer whose offset has this key. */
  public static Optional<StubSummary.DerivedPointer> derivedPointer(StubSummary summary, int key) {
    return key >= ERRNO
        ? Optional.empty()
        : summary.all(StubSummary.DerivedPointer.class).skip(-2L - key).findFirst();
  }
}
