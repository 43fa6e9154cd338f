package org.farkas.jvm.search;

import java.util.Optional;
import java.util.stream.Stream;
import org.farkas.jvm.agent.Messages;
import org.farkas.jvm.agent.Messages.End;
import org.farkas.jvm.agent.fakes.FakeCalls;
import org.farkas.jvm.sequence.Sequence;
import org.farkas.jvm.sequence.Step;
import org.farkas.jvm.sequence.Usage;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A test and its run. The sequence ends where the run ended.
 *
 * @param result null before the run
 */
@NullMarked
public record Candidate(Sequence sequence, Messages.@Nullable Result result) {
  /** The exception that its last step raises. */
  public Optional<Messages.Thrown> thrown() {
    return Optional.ofNullable(result)
        .filter(each -> each.end() == End.THREW)
        .map(Messages.Result::thrown);
  }

  public boolean crashes() {
    return result != null && result.end() == End.CRASHED;
  }

  /** Whether a further answer, a property or a well-formed text may take its run further. */
  boolean mayLackValues() {
    return fakeCalls().findAny().isPresent() || thrown().isPresent();
  }

  /** The calls of the methods of a fake. */
  public Stream<FakeCalls> callsOf(Step fake) {
    int index = sequence.indexOf(fake.id());
    return fakeCalls().filter(each -> each.fake() == index);
  }

  /** The number of methods of fakes whose result the code uses, but the test does not state. */
  public long unansweredMethods(Usage usage) {
    return fakeCalls()
        .filter(calls -> calls.fake() < sequence.size())
        .filter(
            calls -> {
              Step fake = sequence.steps().get(calls.fake());
              return fake.operation()
                  .fakedMethod(calls.method())
                  .filter(
                      each -> each.getReturnType() != void.class && !usage.ignoresResultOf(each))
                  .filter(each -> fake.answersOf(each).isEmpty())
                  .isPresent();
            })
        .count();
  }

  private Stream<FakeCalls> fakeCalls() {
    return result == null ? Stream.empty() : result.fakeCalls().stream();
  }
}
