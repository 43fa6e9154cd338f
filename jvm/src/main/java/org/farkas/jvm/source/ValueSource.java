package org.farkas.jvm.source;

import java.lang.reflect.Constructor;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.farkas.jvm.agent.Snapshots.Shape;
import org.farkas.jvm.classes.JavaLiterals;
import org.farkas.jvm.oracle.Expected;
import org.farkas.jvm.sequence.Catalog;
import org.jspecify.annotations.NullMarked;

/** Writes an expected value as an expression that is equal to it. */
@NullMarked
public record ValueSource(Catalog catalog, TypeNames types, IntFunction<String> earlier) {
  private static final int MAX_LENGTH = 420;
  private static final int MAX_COMPONENTS = 5;
  private static final int MAX_ENTRIES = 10;

  /** The first release with {@code List.of}. */
  private static final int FACTORY_RELEASE = 9;

  /** By the name of a class, how its text is parsed. */
  private static final Map<Pattern, String> PARSERS =
      Map.of(
          Pattern.compile("java.math.Big(Decimal|Integer)"), "new %s(%s)",
          Pattern.compile("java.time.(Local\\w+|\\w+DateTime|Instant|Duration|Period|YearMonth)"),
              "%s.parse(%s)",
          Pattern.compile("java.util.UUID"), "%s.fromString(%s)",
          Pattern.compile("java.net.URI"), "%s.create(%s)");

  /** Empty if there is no such expression, or only a long one. */
  public Optional<String> of(Expected value) {
    return whole(value).filter(each -> each.length() <= MAX_LENGTH);
  }

  /** The expression, however long it is. For a collection in any order it is a list. */
  public Optional<String> whole(Expected value) {
    return value instanceof Expected.Parts parts && parts.shape() == Shape.ARRAY
        ? catalog
            .visible(parts.type())
            .flatMap(
                type -> initialiser(parts, type).map(each -> "new " + types.of(type) + " " + each))
        : value instanceof Expected.Parts parts && parts.shape() == Shape.BAG
            ? all(parts.parts()).map(this::list)
            : part(value);
  }

  /** JUnit compares arrays inside an array by their elements, but has no tolerance there. */
  private Optional<String> initialiser(Expected.Parts array, Class<?> type) {
    Class<?> component = type.getComponentType();
    List<String> elements = new ArrayList<>();
    for (Expected each : array.parts()) {
      if (each instanceof Expected.Literal literal && component.isPrimitive()) {
        elements.add(JavaLiterals.of(literal.value()).replaceFirst("^\\((byte|short)\\) ", ""));
      } else if (each instanceof Expected.Parts inner
          && inner.shape() == Shape.ARRAY
          && isExact(inner)) {
        (component.isArray() ? initialiser(inner, component) : of(inner)).ifPresent(elements::add);
      } else {
        part(each).ifPresent(elements::add);
      }
    }
    return Optional.of("{" + String.join(", ", elements) + "}")
        .filter(_ -> elements.size() == array.parts().size());
  }

  private static boolean isExact(Expected value) {
    return value
        .all()
        .noneMatch(each -> each instanceof Expected.Literal literal && literal.tolerance() > 0);
  }

  /** An expression for which {@code equals} holds. */
  private Optional<String> part(Expected value) {
    return switch (value) {
      case Expected.Literal literal ->
          Optional.of(JavaLiterals.of(literal.value())).filter(_ -> isExact(value));
      case Expected.Constant(String owner, String name) ->
          catalog.visible(owner).map(each -> types.of(each) + "." + name);
      case Expected.Same(int step) -> Optional.of(earlier.apply(step));
      case Expected.Text(String type, String text) when type.equals(Class.class.getName()) ->
          catalog.visible(text).map(each -> types.of(each) + ".class");
      case Expected.Text(String type, String text) ->
          PARSERS.entrySet().stream()
              .filter(each -> each.getKey().matcher(type).matches())
              .findFirst()
              .map(each -> each.getValue().formatted(types.of(type), JavaLiterals.of(text)));
      case Expected.Parts parts when parts.shape() == Shape.MAP ->
          all(parts.parts().stream()
                  .flatMap(each -> ((Expected.Parts) each).parts().stream())
                  .toList())
              .flatMap(this::map);
      case Expected.Parts parts -> all(parts.parts()).flatMap(each -> composed(parts, each));
      case Expected.Size _, Expected.Present _, Expected.Missing _ -> Optional.empty();
    };
  }

  private Optional<List<String>> all(List<Expected> values) {
    List<String> texts = values.stream().flatMap(each -> part(each).stream()).toList();
    return Optional.of(texts).filter(_ -> texts.size() == values.size());
  }

  private Optional<String> composed(Expected.Parts whole, List<String> parts) {
    return switch (whole.shape()) {
      case LIST -> Optional.of(list(parts));
      case SET ->
          Optional.of(
              hasFactory(parts)
                  ? call(Set.class, "of", parts)
                  : parts.size() <= 1
                      ? call(Collections.class, parts.isEmpty() ? "emptySet" : "singleton", parts)
                      : "new %s<>(%s)".formatted(types.of(HashSet.class), list(parts)));
      case OPTIONAL ->
          catalog
              .visible(whole.type())
              .map(each -> call(each, parts.isEmpty() ? "empty" : "of", parts));
      case RECORD ->
          catalog
              .visible(whole.type())
              .filter(each -> parts.size() <= MAX_COMPONENTS && isPlainRecord(each))
              .map(
                  each ->
                      "new %s%s(%s)"
                          .formatted(
                              types.of(each),
                              each.getTypeParameters().length > 0 ? "<>" : "",
                              String.join(", ", parts)));
      case ARRAY, ORDERED, BAG, MAP -> Optional.empty();
    };
  }

  private String list(List<String> elements) {
    return hasFactory(elements)
        ? call(List.class, "of", elements)
        : elements.size() <= 1
            ? call(Collections.class, elements.isEmpty() ? "emptyList" : "singletonList", elements)
            : call(Arrays.class, "asList", elements);
  }

  private Optional<String> map(List<String> keysAndValues) {
    int size = keysAndValues.size() / 2;
    return hasFactory(keysAndValues) && size <= MAX_ENTRIES
        ? Optional.of(call(Map.class, "of", keysAndValues))
        : size <= 1
            ? Optional.of(
                call(Collections.class, size == 0 ? "emptyMap" : "singletonMap", keysAndValues))
            : Optional.empty();
  }

  private boolean hasFactory(List<String> elements) {
    return catalog.unit().release() >= FACTORY_RELEASE && !elements.contains("null");
  }

  private String call(Class<?> owner, String method, List<String> arguments) {
    return "%s.%s(%s)".formatted(types.of(owner), method, String.join(", ", arguments));
  }

  /** Code of the subject must have no part in the expected value, or it could hide a fault. */
  private boolean isPlainRecord(Class<?> type) {
    int count = type.getRecordComponents().length;
    List<Constructor<?>> constructors =
        Stream.of(type.getDeclaredConstructors())
            .filter(each -> each.getParameterCount() == count)
            .toList();
    return constructors.size() == 1
        && catalog.visibility().allows(constructors.getFirst())
        && catalog.generated().contains(constructors.getFirst())
        && Stream.of(type.getDeclaredMethods())
            .filter(each -> each.getName().equals("equals"))
            .allMatch(catalog.generated()::contains);
  }
}
