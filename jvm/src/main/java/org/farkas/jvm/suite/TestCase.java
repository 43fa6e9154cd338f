package org.farkas.jvm.suite;

import java.util.List;
import java.util.Objects;
import org.farkas.jvm.agent.Messages;
import org.farkas.jvm.search.Candidate;
import org.farkas.jvm.sequence.Sequence;
import org.farkas.jvm.sequence.Step;
import org.jspecify.annotations.NullMarked;

/**
 * A test that is ready to be written.
 *
 * @param sequence its steps, followed by the observers that its checks need
 * @param regular the number of steps before the observers
 * @param fault whether it belongs to the findings
 * @param erased whether to write raw types, because the compiler refused the generic ones
 */
@NullMarked
record TestCase(
    Candidate run,
    Sequence sequence,
    int regular,
    List<Check> checks,
    boolean fault,
    boolean erased) {
  /**
   * An assertion on the result of a step.
   *
   * @param atEnd whether it is made after the last regular step, because that changes the object
   */
  record Check(int step, Messages.Snapshot expected, boolean atEnd) {}

  /** A test without assertions. */
  static TestCase of(Candidate run, boolean fault) {
    return new TestCase(run, run.sequence(), run.sequence().size(), List.of(), fault, false);
  }

  /** The call that the test is about. */
  Step last() {
    return sequence.steps().get(regular - 1);
  }

  /** The run whose result {@link #passesIn} judges. */
  Messages.Run request(long fuel) {
    return new Messages.Run(sequence.calls(), fuel, regular);
  }

  /** Whether the written test would pass in a run. Only the compiled test can confirm it. */
  boolean passesIn(Messages.Result result) {
    return endsAlike(result) && checks.stream().allMatch(each -> holds(each, result));
  }

  /** Whether a run returns or throws as the first one did. */
  boolean endsAlike(Messages.Result result) {
    Candidate again = new Candidate(sequence, result);
    return result.end() == Objects.requireNonNull(run.result()).end()
        && result.completed() == regular - (again.thrown().isPresent() ? 1 : 0)
        && again
            .thrown()
            .map(Messages.Thrown::type)
            .equals(run.thrown().map(Messages.Thrown::type));
  }

  private static boolean holds(Check check, Messages.Result result) {
    return check
        .expected()
        .equals((check.atEnd() ? result.finalStates() : result.results()).get(check.step()));
  }

  TestCase with(Sequence observed, List<Check> others) {
    return new TestCase(run, observed, regular, others, fault, erased);
  }

  TestCase without(Check check) {
    return with(sequence, checks.stream().filter(each -> !each.equals(check)).toList());
  }

  TestCase withRawTypes() {
    return new TestCase(run, sequence, regular, checks, fault, true);
  }
}
