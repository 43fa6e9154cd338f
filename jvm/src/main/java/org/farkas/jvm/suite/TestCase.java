package org.farkas.jvm.suite;

import java.util.List;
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
