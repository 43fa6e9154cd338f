package org.farkas.certificate.legacy;

import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.farkas.source.CppArgument;
import org.farkas.source.CppArgument.Instance;
import org.farkas.source.CppArgument.Recipe;
import org.farkas.source.CppCall;
import org.jspecify.annotations.NullMarked;

/** The expressions for the calls and arguments in the text of an entry. */
@NullMarked
final class EntryExpressions {
  private EntryExpressions() {}

  static String text(CppCall call) {
    return call.text(values(call));
  }

  static List<String> values(CppCall call) {
    return call.arguments().stream().map(EntryExpressions::expression).toList();
  }

  static String expression(CppArgument argument) {
    return switch (argument) {
      case CppArgument.Value it -> "((%s)%s)".formatted(it.type(), parameter(it.parameter()));
      case CppArgument.Reference it ->
          "(*(__typeof__(%s) *)%s)".formatted(it.type(), parameter(it.parameter()));
      case CppArgument.Text it ->
          "((%s)(const char *)%s)".formatted(it.type(), parameter(it.parameter()));
      case CppArgument.Length it -> "((%s)%s)".formatted(sized(it.type()), count(it));
      case CppArgument.Listed it -> {
        String first = "(const %s *)%s".formatted(it.element(), parameter(it.parameter()));
        yield "%s(%s, %s%s)"
            .formatted(it.type(), first, it.text() ? "(__SIZE_TYPE__)" : first + " + ", count(it));
      }
      case CppArgument.Shared it -> "(*%s)".formatted(pointer(it.instance()));
      case CppArgument.Callback it ->
          "(%1$s == 1 ? static_cast<%2$s>(nullptr) : static_cast<%2$s>(&%3$s))"
              .formatted(
                  it.selector() < 0 ? "0" : parameter(it.selector()), it.type(), it.stub().owner());
      case CppArgument.Composite it -> choice(it.composed());
      case CppArgument.Self it -> "(*__farkas_self%d)".formatted(it.instance());
      case Instance it -> expression(it);
    };
  }

  private static String sized(String type) {
    return type.replace("std::size_t", "__SIZE_TYPE__");
  }

  /** The number of elements that a selector asks for. */
  private static String count(CppArgument array) {
    int capacity = array.alternatives() - 1;
    return array.selector() < 0
        ? Integer.toString(capacity)
        : "(%1$s < %2$d ? %1$s : %2$d)".formatted(parameter(array.selector()), capacity);
  }

  private static String choice(CppArgument.Composed value) {
    IntFunction<String> form = index -> value.text(index, (part, _) -> expression(part));
    return IntStream.range(0, value.forms().size())
        .filter(index -> index != value.usual())
        .mapToObj(
            index ->
                "%s == %d ? %s : ".formatted(parameter(value.selector()), index, form.apply(index)))
        .collect(Collectors.joining("", "(", form.apply(value.usual()) + ")"));
  }

  static String expression(Instance object) {
    String pointer =
        object.same() < 0
            ? pointer(object.id())
            : "(%s == %d ? %s : %s)"
                .formatted(
                    parameter(object.selector()),
                    Instance.SAME,
                    pointer(object.same()),
                    pointer(object.id()));
    CppArgument.Passing passing = object.passing();
    String value = passing.use() == CppArgument.Use.ADDRESS ? pointer : "*" + pointer;
    return "static_cast<%s>(%s)"
        .formatted(
            passing.parameterType(),
            passing.owner().isEmpty() ? value : "__farkas_owner" + object.id());
  }

  /** Findings show this name. */
  static String slot(Instance object, Recipe recipe) {
    return object.name() + "_" + recipe.construction().choices().getFirst().id();
  }

  static String pointer(int instance) {
    return "__farkas_object" + instance;
  }

  static String parameter(int index) {
    return "__farkas_argument" + index;
  }
}
