package org.farkas.jvm.agent.ambient;

import java.time.temporal.TemporalAccessor;
import java.util.ArrayList;
import java.util.Calendar;
import java.util.Date;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Hooks that {@link DecisionInstrumenter} puts into the project's classes. They sum up the branches
 * that a run takes, and the values that it compares. If these values differ between two runs of one
 * test, a decision depends on something outside the test, even if its outcome is the same.
 */
@NullMarked
public final class Decisions {
  /**
   * The sums for one part of a run: all its regular calls, or one observer. They do not depend on
   * the order of the decisions.
   */
  public record Part(long path, long operands, boolean readsJdkData) {}

  private static final List<Part> PARTS = new ArrayList<>();
  private static boolean recording;
  private static long path;
  private static long operands;
  private static boolean readsJdkData;

  private Decisions() {}

  /** Called before a run. */
  public static void record() {
    PARTS.clear();
    recording = true;
  }

  /** Ends a part and starts the next. */
  public static void nextPart() {
    if (recording) {
      PARTS.add(new Part(path, operands, readsJdkData));
    }
    path = 0;
    operands = 0;
    readsJdkData = false;
  }

  /** The parts of the run, without what came before its first. */
  public static List<Part> take() {
    nextPart();
    recording = false;
    return List.copyOf(PARTS.subList(1, PARTS.size()));
  }

  static void markJdkData() {
    readsJdkData = true;
  }

  /** After a jump that was not taken. */
  public static void passed(int site) {
    path += mixed(site);
  }

  public static void switched(int key, int site) {
    path += mixed((long) key << 32 ^ site);
  }

  public static void compared(int left, int right) {
    operands += mixed((long) left << 32 ^ right);
  }

  /** In the place of {@code lcmp}. */
  public static int compare(long left, long right) {
    operands += mixed(mixed(left) + right);
    return Long.compare(left, right);
  }

  public static void compared(@Nullable Object left, @Nullable Object right) {
    compared(hash(left), hash(right));
  }

  /** Only of the JDK's values; the project's own {@code equals} has hooks itself. */
  private static int hash(@Nullable Object value) {
    if (value == null) {
      return 0;
    }
    return switch (value) {
      case Enum<?> constant -> constant.name().hashCode();
      case String _, Number _, Character _, TemporalAccessor _, Date _, Calendar _ ->
          value.getClass().getModule().isNamed() ? value.hashCode() : 0;
      default -> 0;
    };
  }

  private static long mixed(long value) {
    long product = (value ^ value >>> 32) * 0x9E3779B97F4A7C15L + value;
    return (product ^ product >>> 29) * 0xBF58476D1CE4E5B9L;
  }
}
