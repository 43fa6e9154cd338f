package org.farkas.testcase.calls;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.farkas.testcase.InputVector;
import org.jspecify.annotations.NullMarked;

/**
 * The calls of an entry of C, which has a fixed number of steps and an input for how often each one
 * calls. A step that makes no call has no position.
 *
 * @param counts by step
 * @param encoding gives the inputs for some counts
 * @param joinable whether all steps call the same function
 */
@NullMarked
public record CountedSteps(
    List<Integer> counts, Function<List<Integer>, InputVector> encoding, boolean joinable) {

  public InputVector inputs() {
    return encoding.apply(counts);
  }

  public int size() {
    return steps().length;
  }

  public int count(int position) {
    return counts.get(steps()[position]);
  }

  public CountedSteps repeating(int position, int count) {
    return with(position, position + 1, count);
  }

  /** Without the positions of a range; the later ones move up. */
  public CountedSteps without(int from, int to) {
    return with(from, to, 0);
  }

  /** Turns the call at a position into repetitions of the one before it. */
  public Optional<CountedSteps> joining(int position) {
    int both = count(position - 1) + count(position);
    return joinable
        ? Optional.of(without(position, position + 1).repeating(position - 1, both))
        : Optional.empty();
  }

  private CountedSteps with(int from, int to, int count) {
    List<Integer> changed = new ArrayList<>(counts);
    Arrays.stream(steps(), from, to).forEach(step -> changed.set(step, count));
    return new CountedSteps(changed, encoding, joinable);
  }

  /** By position, the step. */
  private int[] steps() {
    return IntStream.range(0, counts.size()).filter(step -> counts.get(step) > 0).toArray();
  }
}
