package org.farkas.jvm.oracle;

import java.lang.reflect.Array;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.farkas.jvm.agent.Messages;
import org.farkas.jvm.search.Candidate;
import org.farkas.jvm.sequence.Catalog;
import org.farkas.jvm.sequence.JavaType;
import org.farkas.jvm.sequence.Sequence;
import org.farkas.jvm.sequence.Step;
import org.farkas.jvm.sequence.Value;
import org.farkas.jvm.sequence.Visibility;
import org.jspecify.annotations.NullMarked;

/** Rewrites parts of a test that would puzzle a reader, if the test then runs the same code. */
@NullMarked
public record PlainInputs(Catalog catalog, Observation.Runs runs) {
  /** For classes of {@code java.time}, what stands for {@code MIN} and for {@code MAX}. */
  private static final Map<String, List<String>> DATES =
      Map.of(
          "java.time.LocalDate", List.of("2001-02-03", "2100-11-12"),
          "java.time.LocalDateTime", List.of("2001-02-03T04:05", "2100-11-12T13:14"),
          "java.time.OffsetDateTime", List.of("2001-02-03T04:05Z", "2100-11-12T13:14Z"),
          "java.time.Instant", List.of("2001-02-03T04:05:06Z", "2100-11-12T13:14:15Z"));

  /** The plainer test with its run. */
  public Candidate of(Candidate test) {
    Candidate best = withOrdinaryDates(withDirectHashCall(test));
    for (Step step : best.sequence().prefix(best.sequence().size() - 1).steps().reversed()) {
      List<Integer> idle =
          step.operation().kind() == Messages.Kind.CONSTRUCTOR
              ? hollowArguments(step, test.sequence())
              : List.of();
      Optional<Candidate> atOnce = without(best, step, idle);
      best = atOnce.orElse(best);
      for (int position : atOnce.isPresent() || idle.size() == 1 ? List.<Integer>of() : idle) {
        best = without(best, step, List.of(position)).orElse(best);
      }
    }
    return best;
  }

  private Candidate withOrdinaryDates(Candidate test) {
    Sequence ordinary =
        new Sequence(test.sequence().steps().stream().map(this::ordinaryDate).toList());
    return ordinary.equals(test.sequence()) ? test : alike(test, ordinary).orElse(test);
  }

  private Step ordinaryDate(Step step) {
    Class<?> owner = step.operation().owner();
    List<String> texts = DATES.get(owner.getName());
    int index = List.of("MIN", "MAX").indexOf(step.operation().name());
    return texts == null || index < 0
        ? step
        : catalog.operations().of(owner).stream()
            .filter(each -> each.name().equals("parse") && each.parameters().size() == 1)
            .map(
                each ->
                    new Step(
                        step.id(),
                        each,
                        step.type(),
                        List.of(JavaType.of(CharSequence.class)),
                        List.of(new Value.Literal(texts.get(index)))))
            .findFirst()
            .orElse(step);
  }

  /** A test that ends by filling a hash table is a test of {@code hashCode}. */
  private Candidate withDirectHashCall(Candidate test) {
    Sequence sequence = test.sequence();
    Step last = sequence.steps().getLast();
    if (last.operation().kind() != Messages.Kind.CONTAINER) {
      return test;
    }
    return last.uses()
        .mapToObj(id -> sequence.step(id))
        .flatMap(
            element ->
                catalog.entryPoints().all().stream()
                    .filter(
                        each ->
                            each.name().equals("hashCode")
                                && each.parameters().isEmpty()
                                && each.owner() == element.type().raw())
                    .map(
                        each ->
                            new Step(
                                last.id(),
                                each,
                                JavaType.of(int.class),
                                List.of(element.type()),
                                List.of(element.result()))))
        .flatMap(call -> alike(test, sequence.with(sequence.size() - 1, call)).stream())
        .findFirst()
        .orElse(test);
  }

  /**
   * The positions of the collaborators that hold no data, and that no method of the unit returns.
   */
  private List<Integer> hollowArguments(Step constructor, Sequence test) {
    return IntStream.range(constructor.operation().needsObject() ? 1 : 0, constructor.positionOf(0))
        .filter(
            i ->
                constructor.arguments().get(i) instanceof Value.Reference used
                    && isHollow(test.step(used), test))
        .filter(
            i ->
                catalog.entryPoints().all().stream()
                    .noneMatch(
                        each ->
                            each.hasReceiver()
                                && each.result()
                                    .isAssignableFrom(constructor.parameters().get(i).raw())))
        .boxed()
        .toList();
  }

  private static boolean isHollow(Step step, Sequence test) {
    return step.operation().kind() == Messages.Kind.CONSTRUCTOR
        && step.parts().isEmpty()
        && !Visibility.isJdk(step.type().raw())
        && test.steps().stream()
            .noneMatch(
                user ->
                    user.operation().kind() != Messages.Kind.CONSTRUCTOR
                        && user.arguments().contains(step.result()))
        && step.arguments().stream()
            .allMatch(
                each ->
                    each instanceof Value.Reference used
                        ? isHollow(test.step(used), test)
                        : each.equals(Value.NULL));
  }

  private static Value defaultOf(Class<?> type) {
    return new Value.Literal(type.isPrimitive() ? Array.get(Array.newInstance(type, 1), 0) : null);
  }

  /** The test with null, zero or false for some arguments, and without the steps that made them. */
  private Optional<Candidate> without(Candidate test, Step step, List<Integer> positions) {
    Sequence sequence = test.sequence();
    if (positions.isEmpty()
        || sequence.steps().stream().noneMatch(each -> each.id() == step.id())) {
      return Optional.empty();
    }
    Step plain = sequence.step(step.result());
    for (int position : positions) {
      plain = plain.with(position, defaultOf(step.parameters().get(position).raw()));
    }
    Set<Integer> arguments =
        sequence.steps().stream().flatMapToInt(Step::uses).boxed().collect(Collectors.toSet());
    return alike(
        test,
        sequence
            .with(sequence.indexOf(step.id()), plain)
            .retaining(each -> !arguments.contains(each.id())));
  }

  private Optional<Candidate> alike(Candidate test, Sequence other) {
    Messages.Result before = Objects.requireNonNull(test.result());
    Messages.Result after = runs.run(other, -1);
    return Optional.of(new Candidate(other, after))
        .filter(
            _ ->
                after.end() == before.end()
                    && other.size() - after.completed()
                        == test.sequence().size() - before.completed()
                    && Objects.equals(after.thrown(), before.thrown())
                    && after.probes().equals(before.probes())
                    && after.faults().equals(before.faults()));
  }
}
