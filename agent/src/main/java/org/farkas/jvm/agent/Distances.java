package org.farkas.jvm.agent;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;

/**
 * Hooks before the branches of the classes under test. They record how close a run comes to each
 * edge. A {@code site} is the jump's opcode in the low byte, and above it the number of the edge
 * that falls through; the edge that jumps is the next one.
 */
@NullMarked
public final class Distances {
  private static final int MAX_SEEN = 16;
  private static final int MAX_TEXT_LENGTH = 64;

  private static boolean[] wanted = {};
  private static Messages.@Nullable Comparison[] closest = {};
  private static List<Messages.SwitchKeys> switches = List.of();
  private static final List<Object> SEEN = Collections.synchronizedList(new ArrayList<>());
  private static ObjectDistance.@Nullable Near pending;

  private Distances() {}

  static void prepare(Messages.Setup setup) {
    wanted = new boolean[setup.edges()];
    closest = new Messages.Comparison[setup.edges()];
    switches = setup.switches();
  }

  static void want(BitSet edges) {
    for (int i = 0; i < wanted.length; i++) {
      wanted[i] = edges.get(i);
    }
  }

  /** The comparisons since the last call. */
  static List<Messages.Comparison> takeComparisons() {
    List<Messages.Comparison> all = new ArrayList<>();
    for (Messages.Comparison each : closest) {
      if (each != null) {
        all.add(each);
      }
    }
    Arrays.fill(closest, null);
    return all;
  }

  static List<Object> takeSeen() {
    List<Object> all = new ArrayList<>(SEEN);
    SEEN.clear();
    return all;
  }

  /** Notes a value that later candidates may use. */
  static void saw(@Nullable Object value) {
    if (SEEN.size() < MAX_SEEN && value != null && isLiteral(value)) {
      SEEN.add(value);
    }
  }

  private static boolean isLiteral(Object value) {
    return value instanceof String text
        ? text.length() <= MAX_TEXT_LENGTH
        : Snapshots.isBoxed(value);
  }

  public static void ints(int left, int right, int site) {
    longs(left, right, site);
  }

  /** Replaces {@code lcmp}. */
  public static int longs(long left, long right, int site) {
    int order = Long.compare(left, right);
    if (isWanted(site)) {
      decide(site, order, Math.abs((double) left - (double) right), left, right);
    }
    return order;
  }

  /** Replaces {@code fcmpl} and {@code fcmpg}. */
  public static int floats(float left, float right, int unordered, int site) {
    return doubles(left, right, unordered, site);
  }

  /** Replaces {@code dcmpl} and {@code dcmpg}. */
  public static int doubles(double left, double right, int unordered, int site) {
    int order = left < right ? -1 : left > right ? 1 : left == right ? 0 : unordered;
    if (isWanted(site)) {
      double gap = Math.abs(left - right);
      decide(site, order, Double.isFinite(gap) ? gap : Double.MAX_VALUE, left, right);
    }
    return order;
  }

  @SuppressWarnings("ReferenceEquality") // as the jump compares them
  public static void references(@Nullable Object left, @Nullable Object right, int site) {
    decide(site, left == right ? 0 : 1, 1, null, null);
  }

  /** Called before a method such as {@code equals} or {@code contains}. */
  public static void before(@Nullable Object receiver, @Nullable Object argument, String method) {
    ObjectDistance.Near near = ObjectDistance.of(method, receiver, argument);
    pending = near;
    saw(near.left());
    saw(near.right());
  }

  /** Called at a jump on the result of that method. */
  public static void result(int value, int site) {
    ObjectDistance.Near near = pending;
    if (near != null) {
      decide(site, value, value == 0 ? near.distance() : 0, near.left(), near.right());
    }
  }

  public static void choice(int value, int index) {
    Messages.SwitchKeys choice = switches.get(index);
    boolean listed = false;
    for (int i = 0; i < choice.keys().size(); i++) {
      long key = choice.keys().get(i);
      listed |= key == value && choice.edges().get(i) != choice.firstEdge();
      record(choice.edges().get(i), (double) Math.abs(key - value), (long) value, key);
    }
    record(choice.firstEdge(), listed ? 1 : 0, null, null);
  }

  private static boolean isWanted(int site) {
    return wanted[site >>> 8] || wanted[(site >>> 8) + 1];
  }

  private static void decide(
      int site, int order, double gap, @Nullable Object left, @Nullable Object right) {
    boolean jumps =
        switch (site & 0xff) {
          case Opcodes.IFEQ, Opcodes.IF_ICMPEQ, Opcodes.IF_ACMPEQ, Opcodes.IFNULL -> order == 0;
          case Opcodes.IFLT, Opcodes.IF_ICMPLT -> order < 0;
          case Opcodes.IFGE, Opcodes.IF_ICMPGE -> order >= 0;
          case Opcodes.IFGT, Opcodes.IF_ICMPGT -> order > 0;
          case Opcodes.IFLE, Opcodes.IF_ICMPLE -> order <= 0;
          default -> order != 0;
        };
    record(site >>> 8, jumps ? gap + 1 : 0, left, right);
    record((site >>> 8) + 1, jumps ? 0 : gap + 1, left, right);
  }

  /** Whether an edge is wanted, and the run has not taken it yet. */
  static boolean lacks(int edge) {
    Messages.Comparison best = closest[edge];
    return wanted[edge] && (best == null || best.distance() > 0);
  }

  static void record(int edge, double distance, @Nullable Object left, @Nullable Object right) {
    Messages.Comparison best = closest[edge];
    if (wanted[edge] && (best == null || distance < best.distance())) {
      boolean plain = left != null && right != null && isLiteral(left) && isLiteral(right);
      closest[edge] =
          new Messages.Comparison(edge, distance, plain ? left : null, plain ? right : null);
    }
  }
}
