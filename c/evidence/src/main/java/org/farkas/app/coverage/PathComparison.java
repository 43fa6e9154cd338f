package org.farkas.app.coverage;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/**
 * Finds the first step in which a test's path on a board differs from that on the host. A board
 * sends only its first steps and a hash of all. For a later difference the test runs again, and
 * each run narrows the range by a factor of {@value #POINTS}.
 */
@NullMarked
final class PathComparison {
  /** The slot after the last step. */
  static final int END = -1;

  private static final int POINTS = 128;

  private final int[] host;
  private final boolean hostIsCut;
  private final Function<BoardPath.Window, BoardPath> rerun;

  sealed interface Result {}

  /** The paths agree as far as both are known. */
  record Same() implements Result {}

  /** The hashes differ, but further runs did not show where. */
  record NotLocated() implements Result {}

  /**
   * A difference.
   *
   * @param host the slots from there on, as far as they are known; likewise {@code board}
   */
  record Differs(long equalSteps, List<Integer> host, List<Integer> board) implements Result {
    boolean isOnlyLength() {
      return host.getFirst() == END || board.getFirst() == END;
    }
  }

  /**
   * Prepares a comparison.
   *
   * @param hostIsCut whether the host's path goes on after these steps
   */
  PathComparison(int[] host, boolean hostIsCut, Function<BoardPath.Window, BoardPath> rerun) {
    this.host = host;
    this.hostIsCut = hostIsCut;
    this.rerun = rerun;
  }

  /** Compares a path that was sent from its start. */
  Result compare(BoardPath board) {
    Optional<Result> early = firstDifference(0, board.points());
    if (early.isPresent() || board.end().isEmpty()) {
      return early.orElse(new Same());
    }
    BoardPath.End end = board.end().get();
    if (agrees(end.steps(), end.hash())) {
      return end.steps() == host.length ? new Same() : differs(end.steps(), List.of(END));
    }
    long known = hostIsCut ? host.length : host.length + 1L;
    return locate(board.points().size(), Math.min(end.steps(), known))
        .orElse(hostIsCut && end.steps() > host.length ? new Same() : new NotLocated());
  }

  /** Searches the steps from {@code low} to before {@code high}. */
  private Optional<Result> locate(long low, long high) {
    long stride = Math.ceilDiv(high - low, POINTS);
    if (stride <= 0) {
      return Optional.empty();
    }
    List<Long> points =
        rerun.apply(new BoardPath.Window(low + stride - 1, stride, POINTS, true)).points();
    if (stride == 1) {
      return firstDifference(low, points);
    }
    int equal = 0;
    while (equal < points.size() && agrees(low + stride * (equal + 1), points.get(equal))) {
      equal++;
    }
    long next = low + stride * equal;
    return locate(next, Math.min(high, next + stride));
  }

  private boolean agrees(long steps, long hash) {
    return steps <= host.length && BoardPath.hash(host, steps) == hash;
  }

  private Optional<Result> firstDifference(long from, List<Long> slots) {
    for (int i = 0; i < slots.size(); i++) {
      long step = from + i;
      if (step < host.length ? host[(int) step] != slots.get(i) : !hostIsCut) {
        return Optional.of(
            differs(step, slots.subList(i, slots.size()).stream().map(Long::intValue).toList()));
      }
    }
    return Optional.empty();
  }

  private Differs differs(long step, List<Integer> board) {
    IntStream rest = Arrays.stream(host).skip(step).limit(POINTS);
    return new Differs(step, IntStream.concat(rest, IntStream.of(END)).boxed().toList(), board);
  }
}
