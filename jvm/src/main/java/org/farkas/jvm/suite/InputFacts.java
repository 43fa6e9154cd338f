package org.farkas.jvm.suite;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.criteria.names.Circumstance;
import org.farkas.criteria.names.Circumstance.Kind;
import org.farkas.criteria.names.Wording;
import org.farkas.jvm.agent.Messages;
import org.farkas.jvm.agent.fakes.PartKind;
import org.farkas.jvm.names.NamedConstants;
import org.farkas.jvm.names.ParameterNames;
import org.farkas.jvm.names.Words;
import org.farkas.jvm.sequence.ArgumentPlace;
import org.farkas.jvm.sequence.Catalog;
import org.farkas.jvm.sequence.Part;
import org.farkas.jvm.sequence.Sequence;
import org.farkas.jvm.sequence.Step;
import org.farkas.jvm.sequence.Value;
import org.jspecify.annotations.NullMarked;

/** Puts the inputs of a test into words, for its name. */
@NullMarked
record InputFacts(Catalog catalog, ParameterNames parameters, NamedConstants constants) {
  /** In place of the position of an argument: the whole step. */
  static final int WHOLE = -1;

  private static final Pattern NEEDS_SUBJECT =
      Pattern.compile("null|empty|blank|true|false|large|negative|present|of size .*");

  /** A circumstance with its place in the test. */
  record Fact(Circumstance words, ArgumentPlace place) {}

  /**
   * By their keys: the arguments of the last call, the unusual ones first; the answers of fakes;
   * earlier calls; the values of the set-up; and the types that tell overloads apart.
   */
  Map<String, Fact> of(Sequence test) {
    Map<String, Fact> facts = new LinkedHashMap<>();
    int end = test.size() - 1;
    Step last = test.steps().getLast();
    List<Integer> earlier = IntStream.range(0, end).boxed().toList().reversed();
    Stream.of(
            places(test, end)
                .map(it -> argument(test, it))
                .sorted(Comparator.comparing(it -> !it.words.value().matches("null|empty|blank"))),
            earlier.stream()
                .flatMap(it -> places(test, it))
                .flatMap(it -> answer(test, it).stream()),
            earlier.stream().flatMap(it -> earlierCall(test, it).stream()),
            earlier.stream()
                .flatMap(it -> places(test, it))
                .filter(it -> !isSharedByUnequalObjects(test, it))
                .flatMap(it -> state(test, it).stream()),
            places(test, end)
                .map(
                    it ->
                        new Fact(
                            new Circumstance(
                                Kind.ARGUMENT,
                                "type " + it.position(),
                                "",
                                Words.type(last.parameters().get(it.position()).raw())),
                            new ArgumentPlace(end, WHOLE))))
        .flatMap(it -> it)
        .forEach(it -> facts.putIfAbsent(it.words.key(), it));
    return facts;
  }

  private static Stream<ArgumentPlace> places(Sequence test, int index) {
    Step step = test.steps().get(index);
    return IntStream.range(step.operation().needsObject() ? 1 : 0, step.arguments().size())
        .mapToObj(it -> new ArgumentPlace(index, it));
  }

  /** What two objects have in common is not the reason why {@code equals} tells them apart. */
  private static boolean isSharedByUnequalObjects(Sequence test, ArgumentPlace place) {
    Step last = test.steps().getLast();
    if (!last.operation().name().equals("equals")
        || last.arguments().size() != 2
        || !(last.arguments().getFirst() instanceof Value.Reference receiver)
        || !(last.arguments().getLast() instanceof Value.Reference argument)
        || !last.arguments().contains(test.steps().get(place.step()).result())) {
      return false;
    }
    List<Value> one = test.step(receiver).arguments();
    List<Value> other = test.step(argument).arguments();
    return test.step(receiver).operation().equals(test.step(argument).operation())
        && one.size() == other.size()
        && !one.equals(other)
        && one.get(place.position()).equals(other.get(place.position()));
  }

  private Fact argument(Sequence test, ArgumentPlace place) {
    Step call = test.steps().get(place.step());
    Optional<String> constant = constant(test, place);
    Optional<String> value = constant.or(() -> value(test, place));
    boolean alone =
        constant.isPresent()
            || (places(test, place.step()).count() == 1
                && value.filter(it -> !NEEDS_SUBJECT.matcher(it).matches()).isPresent());
    String name =
        parameters
            .of(call, place.position())
            .filter(_ -> value.isPresent())
            .map(Words::variable)
            .orElse(typeAt(test, place));
    return new Fact(
        new Circumstance(
            Kind.ARGUMENT,
            "argument " + place.position(),
            alone ? "" : name,
            value.orElse(Wording.VALID),
            call.arguments().get(place.position()) instanceof Value.Literal(String text)
                ? text
                : ""),
        place);
  }

  private Optional<Fact> answer(Sequence test, ArgumentPlace place) {
    return test.steps()
        .get(place.step())
        .partAt(place.position())
        .filter(it -> it.kind() == PartKind.RETURN || it.kind() == PartKind.THROW)
        .map(
            part -> {
              String method = part.member().getName();
              return new Fact(
                  part.kind() == PartKind.THROW
                      ? new Circumstance(Kind.FAILURE, "answer " + method, method, "")
                      : new Circumstance(
                          Kind.ANSWER,
                          "answer " + method,
                          method,
                          constant(test, place)
                              .or(() -> value(test, place))
                              .map(it -> it.replaceFirst("^of (?=size)", ""))
                              .orElseGet(() -> typeAt(test, place))),
                  place);
            });
  }

  private Optional<Fact> earlierCall(Sequence test, int index) {
    return Optional.of(test.steps().get(index).operation())
        .filter(it -> it.hasReceiver() && catalog.isUnderTest(it.owner()))
        .map(it -> new Fact(Circumstance.earlierCall(it.name()), new ArgumentPlace(index, WHOLE)));
  }

  private Optional<Fact> state(Sequence test, ArgumentPlace place) {
    Step step = test.steps().get(place.step());
    if (step.partAt(place.position()).map(Part::kind).filter(PartKind::isAnswer).isPresent()) {
      return Optional.empty();
    }
    String key = step.operation().owner().getName() + step.operation().name();
    Optional<String> name =
        step.operation().hasElements()
            ? Optional.of("element " + (place.position() + 1))
            : parameters.of(step, place.position());
    return constant(test, place)
        .or(() -> value(test, place))
        .map(
            value ->
                new Fact(
                    new Circumstance(
                        Kind.STATE,
                        key + name.orElse("" + place.position()),
                        name.orElse(Words.type(step.type().raw())),
                        value),
                    place));
  }

  private static String typeAt(Sequence test, ArgumentPlace place) {
    Step step = test.steps().get(place.step());
    return Words.type(
        step.arguments().get(place.position()) instanceof Value.Reference used
            ? test.step(used).type().raw()
            : step.parameters().get(place.position()).raw());
  }

  private Optional<String> constant(Sequence test, ArgumentPlace place) {
    Step call = test.steps().get(place.step());
    return switch (call.arguments().get(place.position())) {
      case Value.Reference used ->
          Optional.of(test.step(used))
              .filter(Inlining::isConstant)
              .map(Step::operation)
              .map(
                  each ->
                      each.kind() == Messages.Kind.CLASS
                          ? Words.type(each.owner()) + "Class"
                          : Words.capital(each.name()));
      case Value.Literal(Object value) ->
          parameters
              .of(call, place.position())
              .flatMap(
                  name ->
                      Optional.ofNullable(value)
                          .flatMap(each -> constants.forArgument(call.operation(), name, each)))
              .map(
                  each ->
                      Words.capital(each.name())
                          + List.of("MinusOne", "", "PlusOne").get(each.offset() + 1));
    };
  }

  /** A literal, or the size of a collection. */
  private Optional<String> value(Sequence test, ArgumentPlace place) {
    Step step = test.steps().get(place.step());
    return switch (step.arguments().get(place.position())) {
      case Value.Literal(Integer code)
          when code >= ' '
              && code <= '~'
              && parameters.of(step, place.position()).filter(Words::isCharacter).isPresent() ->
          Optional.of(Words.value((char) code.intValue()));
      case Value.Literal(Object value) -> Optional.of(Words.value(value));
      case Value.Reference used when test.step(used).operation().owner() == Optional.class ->
          Optional.of(test.step(used).arguments().isEmpty() ? Circumstance.EMPTY : "present");
      case Value.Reference used ->
          Optional.of(test.step(used))
              .filter(it -> it.operation().hasElements())
              .map(it -> it.arguments().size() / it.elementWidth())
              .map(size -> size == 0 ? Circumstance.EMPTY : "of size " + size);
    };
  }
}
