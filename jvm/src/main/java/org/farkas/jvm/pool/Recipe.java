package org.farkas.jvm.pool;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.farkas.jvm.agent.Messages;
import org.farkas.jvm.agent.fakes.AnswerKey;
import org.farkas.jvm.sequence.Catalog;
import org.farkas.jvm.sequence.Operation;
import org.farkas.jvm.sequence.Part;
import org.farkas.jvm.sequence.Sequence;
import org.farkas.jvm.sequence.Step;
import org.jspecify.annotations.NullMarked;

/**
 * The steps that have built an object in some run.
 *
 * @param id of the step that gives the object; later steps change it
 */
@NullMarked
public record Recipe(int id, Sequence steps) {
  /** How a test has built an object: with the calls that change it, or any of its ingredients. */
  public static Recipe of(Sequence test, Step made) {
    Set<Integer> needed = new HashSet<>(Set.of(made.id()));
    for (Step step : test.steps().reversed()) {
      if (needed.contains(step.id())
          || (step.modifiesReceiver() && needed.contains(test.objectOf(step).id()))) {
        needed.add(step.id());
        step.uses().forEach(needed::add);
      }
    }
    return new Recipe(made.id(), test.retaining(it -> needed.contains(it.id())));
  }

  public Step made() {
    return steps.step(id);
  }

  /**
   * High for a short recipe that ends in a factory, parser or builder, and uses only public code.
   */
  public double merit() {
    boolean open =
        steps.steps().stream()
            .flatMap(it -> Stream.ofNullable(it.operation().member()))
            .allMatch(it -> Modifier.isPublic(it.getModifiers()));
    Operation maker = made().operation();
    boolean getter = maker.hasReceiver() && maker.name().startsWith("get");
    double directness = getter ? 0.2 : maker.kind() == Messages.Kind.METHOD ? 2 : 1;
    return (open ? 4 : 1) * directness / Math.sqrt(steps.weight());
  }

  /**
   * The same with the operations of another class on the same class path; empty if its tests cannot
   * write a step. Parts that they cannot write are left out.
   */
  public Optional<Recipe> in(Catalog catalog) {
    List<Step> copies = new ArrayList<>();
    for (Step step : steps.steps()) {
      Optional<Step> copy =
          operationIn(catalog, step.operation()).map(it -> copy(step, it, catalog));
      if (copy.isEmpty()
          || !catalog.visibility().allows(step.type())
          || !copy.get().parameters().stream().allMatch(catalog.visibility()::allows)) {
        return Optional.empty();
      }
      copies.add(copy.get());
    }
    return Optional.of(new Recipe(id, new Sequence(copies)));
  }

  private static Optional<Operation> operationIn(Catalog catalog, Operation foreign) {
    Class<?> owner = foreign.owner();
    if (foreign.hasElements() || foreign.kind() == Messages.Kind.CLASS) {
      return Optional.of(catalog.operations().making(foreign.kind(), owner));
    }
    return (foreign.kind() == Messages.Kind.FAKE
            ? catalog.fakesOf(owner)
            : catalog.operations().of(owner))
        .stream()
            .filter(
                it ->
                    it.kind() == foreign.kind()
                        && it.style() == foreign.style()
                        && Objects.equals(it.member(), foreign.member()))
            .findFirst();
  }

  private static Step copy(Step step, Operation operation, Catalog catalog) {
    Step copy =
        new Step(
            step.id(), operation, step.type(), step.parameters(), step.arguments(), step.parts());
    for (int i = step.parts().size() - 1; i >= 0; i--) {
      copy = canWrite(step.parts().get(i), operation, catalog) ? copy : copy.withoutPart(i);
    }
    return copy;
  }

  private static boolean canWrite(Part part, Operation operation, Catalog catalog) {
    if (part.kind().isAnswer()) {
      AnswerKey key = part.key();
      return operation.fakedMethods().contains(part.method())
          && part.callback() == null
          && (key == null || catalog.visible(key.namedClass()).isPresent());
    }
    Class<?> type = operation.result();
    return catalog.settables().injectedInto(type).contains(part)
        || catalog.settables().propertiesOf(type).contains(part)
        || (part.member() instanceof Method && catalog.visibility().allows(part.member()));
  }
}
