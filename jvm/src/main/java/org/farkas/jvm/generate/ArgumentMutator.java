package org.farkas.jvm.generate;

import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import org.farkas.jvm.agent.Messages;
import org.farkas.jvm.agent.fakes.PartKind;
import org.farkas.jvm.sequence.ArgumentPlace;
import org.farkas.jvm.sequence.Catalog;
import org.farkas.jvm.sequence.JavaType;
import org.farkas.jvm.sequence.Sequence;
import org.farkas.jvm.sequence.Step;
import org.farkas.jvm.sequence.Value;
import org.farkas.jvm.sequence.Visibility;
import org.jspecify.annotations.NullMarked;

/** Changes one argument of a test: a literal, an object, or the elements of a container. */
@NullMarked
final class ArgumentMutator {
  private static final int MAX_ELEMENTS = 160;

  private final Catalog catalog;
  private final GuidedChoices choices;
  private final RandomGenerator random;

  ArgumentMutator(Catalog catalog, GuidedChoices choices) {
    this.catalog = catalog;
    this.choices = choices;
    this.random = choices.random();
  }

  private SequenceBuilder builder(Sequence test, int position) {
    return new SequenceBuilder(catalog, choices, test, position);
  }

  /** The last call is the one that is closest to the goal. */
  private ArgumentPlace choose(Sequence test, List<ArgumentPlace> places) {
    return choices.weighted(
        places, each -> each.step() == test.size() - 1 ? 3 : isWiring(test, each) ? 0.2 : 1);
  }

  /** A new collaborator would lose all the answers of the old one. */
  private boolean isWiring(Sequence test, ArgumentPlace place) {
    return catalog
        .collaborators()
        .includes(test.steps().get(place.step()).parameters().get(place.position()).raw());
  }

  Sequence varyLiteral(Sequence test) {
    List<ArgumentPlace> places = ArgumentPlace.ofLiterals(test);
    if (places.isEmpty()) {
      return test;
    }
    ArgumentPlace place = choose(test, places);
    return place.with(test, choices.literals().vary(place.literal(test)));
  }

  Sequence towards(Sequence test, Messages.Comparison hint) {
    return switch (catalog.unit().faultOn(hint.edge()).orElse(null)) {
      case NULL, CALL -> replaceArgument(test, true);
      case CAST -> replaceArgument(test, false);
      case INDEX ->
          follow(
              test,
              choices.chance(0.6)
                  ? hint
                  : new Messages.Comparison(hint.edge(), hint.distance(), hint.left(), -1L));
      case null, default -> follow(test, hint);
    };
  }

  private Sequence follow(Sequence test, Messages.Comparison hint) {
    List<ArgumentPlace> places = ArgumentPlace.ofLiterals(test);
    if (hint.left() == null || hint.right() == null || places.isEmpty()) {
      return test;
    }
    boolean swap = choices.chance(0.3);
    Object from = swap ? hint.right() : hint.left();
    Object to = swap ? hint.left() : hint.right();
    int offset = choices.chance(0.5) ? 0 : random.nextBoolean() ? 1 : -1;
    List<Sequence> matches = new ArrayList<>();
    for (ArgumentPlace place : choices.chance(0.75) ? places : List.<ArgumentPlace>of()) {
      OperandHints.matching(place.literal(test), from, to, offset, choices)
          .ifPresent(value -> matches.add(place.with(test, value)));
    }
    if (!matches.isEmpty()) {
      return choices.any(matches);
    }
    ArgumentPlace place = choose(test, places);
    return OperandHints.shifted(place.literal(test), from, to, offset)
        .map(value -> place.with(test, value))
        .orElse(test);
  }

  Sequence replaceArgument(Sequence test, boolean byNull) {
    List<ArgumentPlace> places = ArgumentPlace.all(test);
    if (places.isEmpty()) {
      return test;
    }
    ArgumentPlace place = choose(test, places);
    Step step = test.steps().get(place.step());
    SequenceBuilder builder = builder(test, place.step());
    JavaType type = step.parameters().get(place.position());
    boolean receiver = place.position() == 0 && step.operation().needsObject();
    Value value =
        receiver
            ? builder
                .instance(
                    !step.operation().hasReceiver() || type.raw() == step.operation().owner()
                        ? type
                        : JavaType.of(step.operation().owner()),
                    0)
                .filter(each -> !builder.isStandIn(each))
                .<Value>map(Step::result)
                .orElse(Value.NULL)
            : !type.raw().isPrimitive()
                    && !Visibility.isJdk(step.operation().owner())
                    && step.partAt(place.position()).isEmpty()
                    && !catalog.collaborators().isRequired(type.raw())
                    && (byNull || choices.chance(0.1))
                ? Value.NULL
                : builder.argument(step, place.position(), 0);
    boolean throwing =
        step.partAt(place.position()).filter(each -> each.kind() == PartKind.THROW).isPresent();
    return (receiver || throwing) && value.equals(Value.NULL)
        ? test
        : withoutOrphans(
            builder.replacingNext(step.with(place.position(), value)),
            step.arguments().get(place.position()));
  }

  /**
   * Removes the step that made a former argument, and those before it, if nothing uses them now.
   */
  static Sequence withoutOrphans(Sequence test, Value former) {
    if (!(former instanceof Value.Reference(int id))
        || test.steps().stream().noneMatch(step -> step.id() == id)
        || test.passes(former)) {
      return test;
    }
    Step orphan = test.step(id);
    Sequence rest = test.without(test.indexOf(id));
    for (Value each : orphan.arguments()) {
      rest = withoutOrphans(rest, each);
    }
    return rest;
  }

  /** Adds an element to an array or container, or removes one. */
  Sequence resize(Sequence test) {
    List<Step> filled =
        test.steps().stream()
            .filter(step -> step.operation().hasElements() && !step.arguments().isEmpty())
            .toList();
    if (filled.isEmpty()) {
      return test;
    }
    Step step = choices.any(filled);
    int index = test.indexOf(step.id());
    int width = step.elementWidth();
    int at = random.nextInt(step.arguments().size() / width);
    if (choices.chance(0.4)) {
      return test.with(index, step.withoutElements(at, at + 1));
    }
    SequenceBuilder builder = builder(test, index);
    List<JavaType> types = new ArrayList<>(step.parameters());
    List<Value> values = new ArrayList<>(step.arguments());
    boolean copy = choices.chance(0.3);
    for (int i = (choices.chance(0.8) ? 1 : random.nextInt(2, 10)) * width; i > 0; i--) {
      JavaType type = types.get(types.size() % width);
      values.add(
          copy
              ? values.get(at * width + types.size() % width)
              : builder.argument(step.operation(), -1, type, 1));
      types.add(type);
    }
    return values.size() > MAX_ELEMENTS
        ? test
        : builder.replacingNext(new Step(step.id(), step.operation(), step.type(), types, values));
  }
}
