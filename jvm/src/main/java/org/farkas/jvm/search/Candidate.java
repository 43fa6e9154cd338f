package org.farkas.jvm.search;

import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.jvm.agent.Messages;
import org.farkas.jvm.agent.Messages.End;
import org.farkas.jvm.agent.fakes.FakeCalls;
import org.farkas.jvm.sequence.Collaborators;
import org.farkas.jvm.sequence.Sequence;
import org.farkas.jvm.sequence.Step;
import org.farkas.jvm.sequence.Usage;
import org.farkas.jvm.sequence.Value;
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

  /** Whether its run called a fake. */
  public boolean usesFakes() {
    return result != null && !result.fakeCalls().isEmpty();
  }

  /** Whether a further answer, a property or a well-formed text may take its run further. */
  boolean mayLackValues() {
    return usesFakes() || thrown().isPresent();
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

  /** Whether it ends in an exception because a fake answered null, or a collaborator is absent. */
  boolean isMiswired(Collaborators collaborators) {
    return result != null
        && thrown().filter(Messages.Thrown::fromNull).isPresent()
        && (result.fakeCalls().stream().anyMatch(FakeCalls::answeredNull)
            || sequence.steps().stream().anyMatch(step -> lacksCollaborator(step, collaborators)));
  }

  private static boolean lacksCollaborator(Step step, Collaborators collaborators) {
    return IntStream.range(0, step.arguments().size())
        .anyMatch(
            i ->
                step.arguments().get(i).equals(Value.NULL)
                    && collaborators.roleOf(step.parameters().get(i).raw())
                        != Collaborators.Role.DATA);
  }

  private Stream<FakeCalls> fakeCalls() {
    return result == null ? Stream.empty() : result.fakeCalls().stream();
  }
}
