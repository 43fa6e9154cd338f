package org.farkas.jvm.generate;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.jvm.classes.ClassUnit;
import org.jspecify.annotations.NullMarked;

/** Makes XML, JSON and properties from the names that the code asks for. */
@NullMarked
public final class Documents {
  /** An attribute, an element without children, or a member of JSON without members. */
  private static final Pattern LEAF =
      Pattern.compile(
          " [\\w.-]+='[^']*'|<[\\w.-]+/>|<([\\w.-]+)>[^<]*</\\1>|,\"[^\"]*\":([^,{}]+|\\{})|(?<=\\{)\"[^\"]*\":([^,{}]+|\\{}),?");

  private static final Pattern NAME = Pattern.compile("[A-Za-z_][\\w.-]*");
  private static final int MAX_DEPTH = 2;
  private static final int MAX_ATTRIBUTES = 10;

  private enum Format {
    XML(
        "(org\\.(w3c\\.dom|xml\\.sax|dom4j|jdom2?)|(javax|jakarta)\\.xml\\.(parsers|stream|xpath|bind))\\..*"),
    JSON(
        "(com\\.fasterxml\\.jackson|tools\\.jackson|com\\.google\\.gson|org\\.json|(javax|jakarta)\\.json)\\..*"),
    PROPERTIES("java\\.util\\.Properties\\.load");

    final Pattern calls;

    Format(String calls) {
      this.calls = Pattern.compile(calls);
    }
  }

  private final Choices choices;
  private final List<Format> formats;
  private final List<String> ofConstructors;

  Documents(ClassUnit unit, Choices choices) {
    this.choices = choices;
    this.ofConstructors =
        unit.methods().stream()
            .filter(it -> it.name().equals("<init>"))
            .flatMap(it -> it.constants().stream())
            .map(String::valueOf)
            .toList();
    this.formats =
        Stream.of(Format.values())
            .filter(
                format ->
                    unit.methods().stream()
                        .flatMap(it -> it.calls().stream())
                        .anyMatch(
                            it -> format.calls.matcher(it.owner() + "." + it.name()).matches()))
            .toList();
  }

  /** At times a document, if the class reads some. */
  Optional<String> next(List<String> constants) {
    if (formats.isEmpty() || !choices.chance(0.4)) {
      return Optional.empty();
    }
    List<String> names = names(constants);
    return Optional.of(
        switch (choices.any(formats)) {
          case XML -> xml(choices.any(names), names, 0, 3);
          case JSON -> json(names, 0);
          case PROPERTIES ->
              some(names, 8).map(it -> it + "=" + text(names) + "\n").collect(Collectors.joining());
        });
  }

  /** An element whose attributes also have the names that constructors ask for. */
  String xml(List<String> constants) {
    List<String> names = names(Stream.concat(ofConstructors.stream(), constants.stream()).toList());
    return xml(choices.any(names), names, 0, MAX_ATTRIBUTES);
  }

  private static List<String> names(List<String> constants) {
    return Stream.concat(
            Stream.of("item"), constants.stream().flatMap(it -> Stream.of(it.split("[/@]", -1))))
        .filter(NAME.asMatchPredicate())
        .distinct()
        .toList();
  }

  /** Removes whole parts of a document while {@code works} accepts it. False for another text. */
  public static boolean shrink(String text, Predicate<Object> works) {
    if (!text.matches("<\\w.*>|\\{\".*}")) {
      return false;
    }
    for (MatchResult part : LEAF.matcher(text).results().toList().reversed()) {
      String less = text.substring(0, part.start()) + text.substring(part.end());
      if (works.test(less)) {
        var _ = shrink(less, works);
        break;
      }
    }
    return true;
  }

  private Stream<String> some(List<String> names, int most) {
    return Stream.generate(() -> choices.any(names))
        .limit(choices.random().nextInt(most + 1))
        .distinct();
  }

  private String text(List<String> names) {
    return choices.chance(0.6) ? choices.any(names) : scalar();
  }

  private String scalar() {
    return String.valueOf(choices.literal(choices.chance(0.3) ? boolean.class : int.class));
  }

  private String xml(String name, List<String> names, int depth, int most) {
    String attributes =
        some(names, most)
            .map(it -> " %s='%s'".formatted(it, text(names)))
            .collect(Collectors.joining());
    String children =
        some(names, depth < MAX_DEPTH ? 3 - depth : 0)
            .map(
                it -> xml(it, names, depth + 1, (most + 1) / 2).repeat(choices.chance(0.3) ? 2 : 1))
            .collect(Collectors.joining());
    return children.isEmpty() && choices.chance(0.5)
        ? "<" + name + attributes + "/>"
        : "<%1$s%2$s>%3$s</%1$s>"
            .formatted(name, attributes, children.isEmpty() ? text(names) : children);
  }

  private String json(List<String> names, int depth) {
    return some(names, 8 >> depth)
        .map(it -> '"' + it + "\":" + value(names, depth))
        .collect(Collectors.joining(",", "{", "}"));
  }

  private String value(List<String> names, int depth) {
    return switch (choices.random().nextInt(depth < MAX_DEPTH ? 7 : 5)) {
      case 0, 1 -> scalar();
      case 5 -> json(names, depth + 1);
      case 6 -> "[" + value(names, depth + 1) + "]";
      default -> '"' + text(names) + '"';
    };
  }
}
