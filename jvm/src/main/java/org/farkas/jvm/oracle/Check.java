package org.farkas.jvm.oracle;

import java.util.Objects;
import org.farkas.jvm.agent.Messages;
import org.farkas.jvm.sequence.Sequence;
import org.jspecify.annotations.NullMarked;

/**
 * An assertion on the result of a step.
 *
 * @param step its index in the sequence
 * @param changed whether the value differs from that before the test's last call
 */
@NullMarked
public record Check(int step, Expected expected, Moment moment, boolean changed) {
  /** When the value is taken. */
  public enum Moment {
    /** Right after its step. */
    RESULT,
    /** After the test's last call, which may change the object. */
    END,
    /** The step throws; the value is the message of the exception. */
    MESSAGE,
    /** The value is what all regular steps print. */
    OUTPUT
  }

  /** The value in a run that has ended as the test does, with this number of regular steps. */
  public Expected actualIn(Messages.Result run, int regular) {
    return switch (moment) {
      case RESULT -> Expected.of(run.results().get(step), regular);
      case END -> Expected.of(run.finalStates().get(step), regular);
      case OUTPUT -> new Expected.Literal(run.printed(), 0);
      case MESSAGE -> new Expected.Literal(Objects.requireNonNull(run.thrown()).message(), 0);
    };
  }

  /** The same check in another sequence that has its step. */
  public Check moved(Sequence from, Sequence to) {
    return new Check(to.indexOf(from.steps().get(step).id()), expected, moment, changed);
  }

  Check with(Expected other) {
    return new Check(step, other, moment, changed);
  }

  /** Whether its expected value names the result of a step. */
  public boolean mentions(int index) {
    return expected.all().anyMatch(new Expected.Same(index)::equals);
  }
}
