package org.farkas.frontend.clang.cpp;

import java.util.List;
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
      case CppArgument.Span it ->
          "%s((%s *)%s, (__SIZE_TYPE__)(%s))"
              .formatted(
                  it.type(),
                  it.element(),
                  parameter(it.parameter()),
                  it.size() < 0
                      ? it.capacity()
                      : "%1$s < %2$d ? %1$s : %2$d".formatted(parameter(it.size()), it.capacity()));
      case CppArgument.Callback it ->
          "(%1$s == 1 ? static_cast<%2$s>(nullptr) : static_cast<%2$s>(&%3$s))"
              .formatted(parameter(it.selector()), it.type(), it.stub().owner());
      case CppArgument.Elements it -> expression(it);
      case CppArgument.Self it -> "(*__farkas_self%d)".formatted(it.instance());
      case Instance it -> expression(it);
    };
  }

  static String expression(CppArgument.Elements list) {
    List<String> elements = list.elements().stream().map(each -> expression(each)).toList();
    return IntStream.range(0, list.size() < 0 ? 0 : elements.size())
        .mapToObj(
            size ->
                "%s == %d ? %s : "
                    .formatted(parameter(list.size()), size, list.built(elements.subList(0, size))))
        .collect(Collectors.joining("", "(", list.built(elements) + ")"));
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
