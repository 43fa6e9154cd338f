package org.farkas.jvm.oracle;

import java.lang.reflect.Array;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.farkas.jvm.agent.Messages;
import org.farkas.jvm.classes.MethodFacts;
import org.farkas.jvm.search.Candidate;
import org.farkas.jvm.sequence.Catalog;
import org.farkas.jvm.sequence.JavaType;
import org.farkas.jvm.sequence.Sequence;
import org.farkas.jvm.sequence.Step;
import org.farkas.jvm.sequence.Value;
import org.jspecify.annotations.NullMarked;

/** Rewrites parts of a test that would puzzle a reader, if the test then runs the same code. */
@NullMarked
public final class PlainInputs {
  private final Catalog catalog;
  private final Observation.Runs runs;
  private final Set<String> called;

  public PlainInputs(Catalog catalog, Observation.Runs runs) {
    this.catalog = catalog;
    this.runs = runs;
    this.called =
        catalog.unit().methods().stream()
            .flatMap(each -> each.calls().stream())
            .map(MethodFacts.Call::name)
            .collect(Collectors.toSet());
  }

  /** The plainer test with its run. */
  public Candidate of(Candidate test) {
    Candidate best = withDirectHashCall(test);
    List<Step> fakes =
        best.sequence().steps().stream().filter(each -> each.operation().fakedMethods().size() > 1).toList();
    for (Step fake : fakes) {
      List<Integer> unused = unusedAnswers(fake);
      Optional<Candidate> atOnce = withoutAnswers(best, fake, unused);
      best = atOnce.orElse(best);
      for (int position : atOnce.isPresent() || unused.size() == 1 ? List.<Integer>of() : unused) {
        best = withoutAnswers(best, fake, List.of(position)).orElse(best);
      }
    }
    return best;
  }

  /** A test that ends by filling a hash table is a test of {@code hashCode}. */
  private Candidate withDirectHashCall(Candidate test) {
    Sequence sequence = test.sequence();
    Step last = sequence.steps().getLast();
    if (last.operation().kind() != Messages.Kind.CONTAINER) {
      return test;
    }
    return last.uses()
        .mapToObj(id -> sequence.step(new Value.Reference(id)))
        .flatMap(
            element ->
                catalog.entryPoints().all().stream()
                    .filter(each -> each.name().equals("hashCode") && each.parameters().isEmpty() && each.owner() == element.type().raw())
                    .map(each -> new Step(last.id(), each, JavaType.of(int.class), List.of(element.type()), List.of(element.result()))))
        .flatMap(call -> alike(test, sequence.with(sequence.size() - 1, call)).stream())
        .findFirst()
        .orElse(test);
  }

  /** The positions of the answers to methods that the class under test never calls itself. */
  private List<Integer> unusedAnswers(Step fake) {
    List<Method> answering =
        fake.operation().fakedMethods().stream().filter(each -> each.getReturnType() != void.class).toList();
    int first = fake.operation().parameters().size();
    return IntStream.range(first, fake.arguments().size())
        .filter(i -> !called.contains(answering.get(i - first).getName()))
        .filter(i -> !fake.arguments().get(i).equals(defaultOf(fake.parameters().get(i).raw())))
        .boxed()
        .toList();
  }

  private static Value defaultOf(Class<?> type) {
    return new Value.Literal(type.isPrimitive() ? Array.get(Array.newInstance(type, 1), 0) : null);
  }

  /** The steps that only made those answers go too. */
  private Optional<Candidate> withoutAnswers(Candidate test, Step fake, List<Integer> positions) {
    Sequence sequence = test.sequence();
    if (positions.isEmpty() || sequence.steps().stream().noneMatch(each -> each.id() == fake.id())) {
      return Optional.empty();
    }
    Step plain = sequence.step(fake.result());
    for (int position : positions) {
      plain = plain.with(position, defaultOf(fake.parameters().get(position).raw()));
    }
    Set<Integer> arguments = sequence.steps().stream().flatMapToInt(Step::uses).boxed().collect(Collectors.toSet());
    return alike(
        test, sequence.with(sequence.indexOf(fake.id()), plain).retaining(each -> !arguments.contains(each.id())));
  }

  private Optional<Candidate> alike(Candidate test, Sequence other) {
    Messages.Result before = Objects.requireNonNull(test.result());
    Messages.Result after = runs.run(other, -1);
    return Optional.of(new Candidate(other, after))
        .filter(
            _ ->
                after.end() == before.end()
                    && other.size() - after.completed() == test.sequence().size() - before.completed()
                    && Objects.equals(after.thrown(), before.thrown())
                    && after.probes().equals(before.probes())
                    && after.faults().equals(before.faults()));
  }
}
