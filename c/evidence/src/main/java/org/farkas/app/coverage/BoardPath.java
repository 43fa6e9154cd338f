package org.farkas.app.coverage;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.farkas.base.Resources;
import org.jspecify.annotations.NullMarked;

/**
 * What a board has sent of one test's path; {@code board_trace.c} has the format.
 *
 * @param points the slots or hashes of the steps that the {@link Window} selects
 * @param slots all that the test has passed, if the stride was 1
 * @param end empty if the test did not end, or if a line was lost
 */
@NullMarked
record BoardPath(List<Long> points, BitSet slots, Optional<End> end) {
  /** Slots must fit into an {@code unsigned} of 16 bits. */
  static final int MAX_SLOTS = 1 << 16;

  private static final Pattern LINE =
      Pattern.compile("# trace ([0-7]{2})((?:[ +=.][0-9a-f]{1,8})*+)");
  private static final Pattern NUMBER = Pattern.compile("([ +=.])([0-9a-f]+)");
  private static final int LINE_NUMBERS = 64;

  record End(long steps, long hash) {}

  /**
   * The steps that a build sends: {@code points} of them, {@code stride} apart.
   *
   * @param buffered whether steps share lines; a fault then loses the last few
   */
  record Window(long from, long stride, int points, boolean buffered) {
    static final Window START = new Window(0, 1, 48, true);
    static final Window UNBUFFERED = new Window(0, 1, 48, false);

    /** The run-time for the board. */
    String source() {
      return Resources.text(BoardPath.class, "board_trace.c")
          .replace("@FROM@", Long.toString(from))
          .replace("@STRIDE@", Long.toString(stride))
          .replace("@POINTS@", Integer.toString(points))
          .replace("@WIDTH@", buffered ? "28" : "0");
    }
  }

  /** Reads the records of a test, up to the first line that is missing. */
  static BoardPath read(List<String> records) {
    List<Long> points = new ArrayList<>();
    List<Long> end = new ArrayList<>();
    BitSet slots = new BitSet();
    int lines = 0;
    for (String each : records) {
      Matcher line = LINE.matcher(each);
      if (!line.matches()) {
        continue;
      }
      if (Integer.parseInt(line.group(1), 8) != lines++ % LINE_NUMBERS) {
        break;
      }
      for (MatchResult number : NUMBER.matcher(line.group(2)).results().toList()) {
        long value = Long.parseLong(number.group(2), 16);
        String kind = number.group(1);
        if (" +".contains(kind) && value < MAX_SLOTS) {
          slots.set((int) value);
        }
        if (!kind.equals("+")) {
          (kind.equals(".") ? end : points).add(value);
        }
      }
    }
    return new BoardPath(
        points,
        slots,
        end.size() == 2 ? Optional.of(new End(end.getFirst(), end.getLast())) : Optional.empty());
  }

  /** The hash that a board computes for the first steps of a path. */
  static long hash(int[] path, long steps) {
    int hash = 0;
    for (int i = 0; i < steps; i++) {
      hash = (hash ^ path[i]) * 0x9e3779b1 + 1;
    }
    return Integer.toUnsignedLong(hash);
  }
}
