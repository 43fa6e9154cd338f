package org.farkas.jvm.agent;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.LinkedList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Hooks at the operations that can fail. They record which ones raise an exception, and how close
 * the others come. An {@code edge} is the number of the operation's exceptional exit.
 */
@NullMarked
public final class Faults {
  private static final Thread RUNNER = Thread.currentThread();

  /** By edge, positive after an exception. A call that has not returned yet counts too. */
  private static int[] raised = {};

  private Faults() {}

  static void prepare(Messages.Setup setup) {
    raised = new int[setup.edges()];
  }

  /** The edges that were taken since the last call. No call of the subject may be under way. */
  static BitSet take() {
    BitSet edges = new BitSet();
    for (int edge = 0; edge < raised.length; edge++) {
      if (raised[edge] > 0) {
        edges.set(edge);
      }
    }
    Arrays.fill(raised, 0);
    return edges;
  }

  public static void reference(@Nullable Object value, int edge) {
    check(edge, value == null ? 0 : 1, null, null);
  }

  public static void divisor(long value, int edge) {
    check(edge, Math.abs((double) value), value, 0L);
  }

  public static void size(int value, int edge) {
    check(edge, Math.max(0, value + 1.0), (long) value, -1L);
  }

  /** Null is further from a failing cast than an instance of the right class. */
  public static void cast(@Nullable Object value, boolean fits, int edge) {
    check(edge, value == null ? 2 : fits ? 1 : 0, null, null);
  }

  /** Before an access to an array, a string or a list. */
  public static void index(@Nullable Object sequence, int index, int edge) {
    long length = length(sequence);
    if (length >= 0) {
      check(edge, (double) Math.max(0, Math.min(index + 1L, length - index)), (long) index, length);
    }
  }

  /** -1 for null, and for a list that might run code of the subject or accept any index. */
  private static int length(@Nullable Object sequence) {
    return switch (sequence) {
      case null -> -1;
      case String text -> text.length();
      case List<?> list ->
          list.getClass() == ArrayList.class || list.getClass() == LinkedList.class
              ? list.size()
              : -1;
      default -> sequence.getClass().isArray() ? java.lang.reflect.Array.getLength(sequence) : -1;
    };
  }

  /** Before a call. Calls of other threads do not count, since they may outlast the run. */
  public static void enter(@Nullable Object receiver, int edge) {
    if (receiver != null && onRunner()) {
      Distances.record(edge, 1, null, null);
      raised[edge]++;
    }
  }

  /** After a call that returned. */
  public static void leave(int edge) {
    if (onRunner()) {
      raised[edge]--;
    }
  }

  private static boolean onRunner() {
    return Thread.currentThread().threadId() == RUNNER.threadId();
  }

  /** At distance 0, the next instruction is certain to raise an exception. */
  private static void check(int edge, double distance, @Nullable Long left, @Nullable Long right) {
    Distances.record(edge, distance, left, right);
    if (distance == 0) {
      raised[edge] = 1;
    }
  }
}
