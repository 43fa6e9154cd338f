package org.farkas.search.examples;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import org.farkas.base.reduce.Reducer;
import org.farkas.testcase.InputVector;
import org.jspecify.annotations.NullMarked;

/**
 * Removes parts of a test's buffers, strings and streams while a predicate holds, long parts first
 * (A. Zeller and R. Hildebrandt, "Simplifying and Isolating Failure-Inducing Input", 2002).
 */
@NullMarked
final class ByteShrinker {
  private static final int MAX_INPUTS = 6;
  private static final int MAX_PASSES = 3;

  /** Parts of this size and more end where the bytes at their start recur. */
  private static final int ALIGNED_BYTES = 8;

  private static final int MAX_CONTEXT_BYTES = 32;

  private final List<ByteInput> parts;
  private InputVector best;

  ByteShrinker(InputVector inputs) {
    this.best = inputs;
    this.parts =
        ByteInputs.of(inputs).stream()
            .sorted(Comparator.comparingInt(each -> -weight(each.bytes(inputs))))
            .limit(MAX_INPUTS)
            .toList();
  }

  /** The bytes that a test has to spell out: zeros at the end need no text. */
  private static int weight(byte[] bytes) {
    int length = bytes.length;
    while (length > 0 && bytes[length - 1] == 0) {
      length--;
    }
    return length;
  }

  InputVector best() {
    return best;
  }

  /** The size of the largest input. */
  int sizeBytes() {
    return parts.isEmpty() ? 0 : weight(parts.getFirst().bytes(best));
  }

  /**
   * Shrinks further.
   *
   * @param goesOn whether parts of a size are worth trying now
   */
  void shrink(Predicate<InputVector> holds, IntPredicate goesOn) {
    for (int pass = 0; pass < MAX_PASSES; pass++) {
      InputVector before = best;
      parts.forEach(each -> new Cuts(each, holds, goesOn).run());
      if (best.equals(before)) {
        return;
      }
    }
  }

  /** The trials on one input. */
  private final class Cuts {
    private final ByteInput input;
    private final Predicate<InputVector> holds;
    private final IntPredicate goesOn;
    private final Set<ByteBuffer> tried = new HashSet<>();
    private byte[] bytes;
    private boolean stopped;

    Cuts(ByteInput input, Predicate<InputVector> holds, IntPredicate goesOn) {
      this.input = input;
      this.holds = holds;
      this.goesOn = goesOn;
      this.bytes = input.bytes(best);
    }

    void run() {
      Reducer.removeFromStart(
          () -> stopped ? 0 : bytes.length, (bytes.length + 1) / 2, false, this::attempt);
    }

    private boolean attempt(int from, int to) {
      int part = to - from;
      if (from >= part && Arrays.equals(bytes, from - part, from, bytes, from, to)) {
        return false; // in a run of equal bytes, all parts are alike
      }
      // A buffer of zeros needs only a few trials, and would burden every later step.
      stopped = weight(bytes) > 0 && !goesOn.test(part);
      if (stopped) {
        return false;
      }
      InputVector shorter = input.without(best, from, endOfPart(bytes, from, part));
      byte[] rest = input.bytes(shorter);
      boolean better =
          rest.length < bytes.length && tried.add(ByteBuffer.wrap(rest)) && holds.test(shorter);
      if (better) {
        best = shorter;
        bytes = rest;
      }
      return better;
    }
  }

  /**
   * The end of a part of about this size. If the same bytes follow its start and its end, it is
   * probably made of whole lines, elements or records.
   */
  private static int endOfPart(byte[] bytes, int from, int part) {
    int end = Math.min(bytes.length, from + part);
    if (part < ALIGNED_BYTES || end == bytes.length) {
      return end;
    }
    int longest = context(bytes, from, end);
    for (int to = from + part / 2; to < Math.min(bytes.length, from + part + part / 2); to++) {
      int same = context(bytes, from, to);
      if (same > longest) {
        longest = same;
        end = to;
      }
    }
    return end;
  }

  /** How many bytes around two places are the same. */
  private static int context(byte[] bytes, int one, int other) {
    int after = 0;
    while (after < MAX_CONTEXT_BYTES
        && other + after < bytes.length
        && bytes[one + after] == bytes[other + after]) {
      after++;
    }
    int before = 0;
    while (before < Math.min(one, MAX_CONTEXT_BYTES)
        && bytes[one - before - 1] == bytes[other - before - 1]) {
      before++;
    }
    return before + after;
  }
}
