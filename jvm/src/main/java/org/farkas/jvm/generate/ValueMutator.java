package org.farkas.jvm.generate;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.farkas.jvm.agent.Messages;
import org.farkas.jvm.agent.Messages.Kind;
import org.farkas.jvm.sequence.Catalog;
import org.farkas.jvm.sequence.JavaType;
import org.farkas.jvm.sequence.JdkTypes;
import org.farkas.jvm.sequence.Operation;
import org.farkas.jvm.sequence.Sequence;
import org.farkas.jvm.sequence.Step;
import org.farkas.jvm.sequence.Value;
import org.farkas.jvm.sequence.Visibility;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Gives a test the values that chance does not find: matching keys, and well-formed texts. */
@NullMarked
record ValueMutator(Catalog catalog, GuidedChoices choices) {
  /** By the type and message of a parser's exception, texts that it may accept. */
  private static final List<Map.Entry<Pattern, List<String>>> FORMATS =
      List.of(
          Map.entry(Pattern.compile("UUID"), List.of("123e4567-e89b-12d3-a456-426614174000")),
          Map.entry(Pattern.compile("NumberFormatException"), List.of("0", "1", "5", "42", "1000")),
          Map.entry(
              Pattern.compile("Json|JSON|\\.jackson\\."),
              List.of("{}", "[]", "{\"key\":\"value\"}", "{\"key\":1}", "[\"a\"]", "[{}]")),
          Map.entry(
              Pattern.compile("DateTimeParse|text\\.ParseException"),
              List.of(
                  "2020-02-29",
                  "2020-02-29T12:30:45",
                  "2020-02-29T12:30:45Z",
                  "2020-02-29 12:30",
                  "2020-02-29 12:30:45",
                  "12:30",
                  "PT1H")),
          Map.entry(Pattern.compile("URISyntax|MalformedURL"), List.of("https://example.com/a")),
          Map.entry(Pattern.compile("base64"), List.of("YWxpY2U6c2VjcmV0")));

  /** An argument of a step. */
  private record Place(Step step, int position) {
    Value value() {
      return step.arguments().get(position);
    }
  }

  private static List<Place> places(Sequence test) {
    return test.steps().stream()
        .filter(step -> JdkTypes.texts(step.operation().owner()).isEmpty())
        .flatMap(
            step ->
                IntStream.range(step.operation().needsObject() ? 1 : 0, step.arguments().size())
                    .mapToObj(i -> new Place(step, i)))
        .toList();
  }

  /** The test with a well-formed text for one that a parser has rejected; else the same. */
  Sequence reformatted(Sequence test, Messages.@Nullable Thrown thrown) {
    if (thrown == null) {
      return test;
    }
    List<String> texts =
        FORMATS.stream()
            .filter(each -> each.getKey().matcher(thrown.type() + " " + thrown.message()).find())
            .map(Map.Entry::getValue)
            .findFirst()
            .orElse(List.of());
    List<Place> strings =
        texts.isEmpty()
            ? List.of()
            : places(test).stream()
                .filter(each -> each.value() instanceof Value.Literal(String _))
                .toList();
    if (strings.isEmpty()) {
      return test;
    }
    Place place =
        choices.weighted(
            strings,
            each ->
                each.value() instanceof Value.Literal(String text)
                        && thrown.message().contains('"' + text + '"')
                    ? 50
                    : 1);
    return test.with(
        test.indexOf(place.step.id()),
        place.step.with(place.position, new Value.Literal(choices.any(texts))));
  }

  /**
   * The test with another of its objects, or a property of one, as an argument: an order gets the
   * id of the user who asks for it. The object moves up if it is made later.
   */
  Sequence linked(Sequence test) {
    List<Step> objects =
        test.prefix(test.size() - 1).steps().stream()
            .filter(
                each ->
                    each.operation().kind() == Kind.CONSTRUCTOR
                        && !Visibility.isJdk(each.type().raw()))
            .toList();
    List<Place> places = objects.isEmpty() ? List.of() : places(test);
    if (places.isEmpty()) {
      return test;
    }
    Step object = choices.any(objects);
    Place place = choices.any(places);
    List<Step> needed = test.retaining(object::equals).steps();
    JavaType type = place.step.parameters().get(place.position);
    List<Operation> getters =
        catalog.operations().of(object.type().raw()).stream()
            .filter(
                each ->
                    each.hasReceiver()
                        && each.parameters().isEmpty()
                        && JdkTypes.boxed(each.result()) == JdkTypes.boxed(type.raw()))
            .filter(
                each ->
                    each.member() instanceof Method getter
                        && choices.usage().orElseThrow().calls(each.owner(), getter))
            .toList();
    boolean itself = type.raw() != Object.class && object.type().fits(type);
    if (needed.contains(place.step) || (!itself && getters.isEmpty())) {
      return test;
    }
    List<Step> steps = new ArrayList<>(test.steps());
    List<Step> later =
        needed.stream()
            .filter(each -> test.indexOf(each.id()) > test.indexOf(place.step.id()))
            .toList();
    steps.removeAll(later);
    steps.addAll(steps.indexOf(place.step), later);
    SequenceBuilder builder =
        new SequenceBuilder(catalog, choices, new Sequence(steps), steps.indexOf(place.step));
    Optional<Step> source =
        itself ? Optional.of(object) : builder.callOn(object, choices.any(getters));
    return source
        .map(each -> builder.sequence().withPruned(place.step.with(place.position, each.result())))
        .orElse(test);
  }
}
