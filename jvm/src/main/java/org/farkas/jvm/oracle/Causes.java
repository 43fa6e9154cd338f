package org.farkas.jvm.oracle;

import java.util.BitSet;
import java.util.HashSet;
import java.util.Set;
import java.util.SplittableRandom;
import org.farkas.jvm.agent.Messages;
import org.farkas.jvm.generate.Choices;
import org.farkas.jvm.generate.GuidedChoices;
import org.farkas.jvm.generate.SequenceBuilder;
import org.farkas.jvm.sequence.Catalog;
import org.farkas.jvm.sequence.Sequence;
import org.farkas.jvm.sequence.Step;
import org.farkas.jvm.sequence.Value;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Why the last call of a test behaves as it does.
 *
 * @param probes JaCoCo's probes that the last call hits and the set-up does not
 * @param arguments the positions of the null, empty, zero or negative arguments without which the
 *     call does not throw the same exception
 */
@NullMarked
public record Causes(BitSet probes, Set<Integer> arguments) {
  public static final Causes UNKNOWN = new Causes(new BitSet(), Set.of());
  private static final int MAX_ATTEMPTS = 6;

  /** Compares a test's run with that of its set-up, and with runs that have ordinary arguments. */
  public static Causes of(
      Catalog catalog,
      Sequence test,
      Messages.Result run,
      Messages.Result setUp,
      Observation.Runs runs) {
    BitSet probes = (BitSet) run.probes().clone();
    probes.andNot(setUp.probes());
    Step last = test.steps().getLast();
    Set<Integer> arguments = new HashSet<>();
    Messages.Thrown thrown = run.thrown();
    for (int i = last.operation().needsObject() ? 1 : 0;
        thrown != null && i < last.arguments().size();
        i++) {
      if (isUnusual(last.arguments().get(i), test) && isCause(catalog, test, i, thrown, runs)) {
        arguments.add(i);
      }
    }
    return new Causes(probes, arguments);
  }

  private static boolean isUnusual(Value argument, Sequence test) {
    return switch (argument) {
      case Value.Literal(Object value) ->
          value == null
              || (value instanceof String text && text.isBlank())
              || (value instanceof Number number && !(number.doubleValue() > 0));
      case Value.Reference used ->
          test.step(used).operation().hasElements() && test.step(used).arguments().isEmpty();
    };
  }

  private static boolean isCause(
      Catalog catalog, Sequence test, int position, Messages.Thrown thrown, Observation.Runs runs) {
    Step last = test.steps().getLast();
    Choices choices = new GuidedChoices(catalog, new SplittableRandom(0));
    for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
      SequenceBuilder builder = new SequenceBuilder(catalog, choices, test, test.size() - 1);
      Value other = builder.argument(last, position, 1);
      Sequence changed = builder.replacingNext(last.with(position, other));
      if (!isUnusual(other, changed)) {
        Messages.Result run = runs.run(changed, -1);
        if (run.end() == Messages.End.RETURNED
            || (run.end() == Messages.End.THREW && run.completed() == changed.size() - 1)) {
          return !isAlike(thrown, run.thrown());
        }
      }
    }
    return false;
  }

  /** The message of a null pointer tells apart two causes in one line. */
  private static boolean isAlike(Messages.Thrown thrown, Messages.@Nullable Thrown other) {
    return other != null
        && other.type().equals(thrown.type())
        && other.frames().equals(thrown.frames())
        && (other.message().equals(thrown.message())
            || !thrown.type().equals(NullPointerException.class.getName()));
  }
}
