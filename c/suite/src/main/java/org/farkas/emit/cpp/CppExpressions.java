package org.farkas.emit.cpp;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.farkas.emit.cpp.values.CppObjects;
import org.farkas.emit.cpp.values.CppValues;
import org.farkas.source.CppArgument;
import org.farkas.source.CppArgument.Instance;
import org.farkas.source.CppArgument.Recipe;
import org.farkas.source.constants.ValueSlot;
import org.jspecify.annotations.NullMarked;

/** The expressions for the arguments of one test's calls. */
@NullMarked
final class CppExpressions {
  private final CppObjects objects;
  private final Scope scope;

  /**
   * What the test has declared so far; expressions may add to it.
   *
   * @param variables by the id of an instance
   * @param selves by that id, the expression for the object in its own class
   * @param doubles the fakes and callbacks that the test names
   */
  record Scope(
      List<String> lines,
      Map<Integer, String> variables,
      Map<Integer, String> selves,
      Set<String> doubles) {}

  CppExpressions(CppObjects objects, Scope scope) {
    this.objects = objects;
    this.scope = scope;
  }

  /** The arguments from which the test builds this one, other than those of an object's calls. */
  List<CppArgument> parts(CppArgument argument) {
    return argument.parts(objects.selector(argument.selector()));
  }

  Optional<Recipe> recipe(Instance object) {
    return object.chosen(objects.selector(object.selector()));
  }

  /** The statement that declares a variable with the value of an argument. */
  String declaration(String type, String name, CppArgument argument) {
    String value = expression(argument, false, ValueSlot.parameter("", 0));
    String start = type + (type.endsWith("*") ? "" : " ") + name;
    if (value.startsWith(type + "{") || value.startsWith(type + "(")) {
      String initialiser = value.substring(type.length());
      return start + (initialiser.matches("\\(\\)|\\{}") ? "{}" : initialiser) + ";";
    }
    return value.equals("\"\"") ? start + ";" : "%s = %s;".formatted(start, value);
  }

  /**
   * The expression for an argument.
   *
   * @param exact whether it must have exactly the parameter's type
   */
  String expression(CppArgument argument, boolean exact, ValueSlot slot) {
    return switch (argument) {
      case CppArgument.Value it -> objects.value(it, exact, slot);
      case CppArgument.Reference it -> objects.reference(it, exact);
      case CppArgument.Text it -> string(it.type(), objects.text(it.parameter()), exact);
      case CppArgument.Length it ->
          CppValues.exactly(it.type(), Integer.toString(count(it)), exact);
      case CppArgument.Listed it -> listed(it, exact, slot);
      case CppArgument.Composite it -> composed(it.composed(), exact, slot);
      case CppArgument.Shared it -> Objects.requireNonNull(scope.variables().get(it.instance()));
      case CppArgument.Callback it -> callback(it, exact);
      case CppArgument.Self it -> Objects.requireNonNull(scope.selves().get(it.instance()));
      case Instance it -> instance(it, exact);
    };
  }

  private int count(CppArgument array) {
    int capacity = array.alternatives() - 1;
    return array.selector() < 0
        ? capacity
        : (int) Math.min(capacity, objects.selector(array.selector()));
  }

  private static String string(String type, String literal, boolean exact) {
    return exact ? "%s(%s)".formatted(type, literal.equals("\"\"") ? "" : literal) : literal;
  }

  private String listed(CppArgument.Listed list, boolean exact, ValueSlot slot) {
    int count = count(list);
    if (!list.text()) {
      return CppValues.wrapped(
          list.type() + "{", objects.elements(list.parameter(), count, slot), "}");
    }
    byte[] characters = objects.bytes(list.parameter(), count);
    String literal = CppValues.text(characters);
    return CppValues.hasNul(characters)
        ? "%s(%s, %d)".formatted(list.type(), literal, count)
        : string(list.type(), literal, exact);
  }

  /** A form that starts with a part has the type of that part. */
  private String composed(CppArgument.Composed value, boolean exact, ValueSlot slot) {
    long selected = objects.selector(value.selector());
    boolean open = exact && value.form(selected).matches("\\$\\d+( \\+.*)?");
    String text = value.text(selected, (part, own) -> expression(part, own || open, slot));
    if (value.type().startsWith("std::array<")) {
      return text.replaceFirst("(?:, 0u?|, 0\\.0f?)++}}$", "}}");
    }
    if (!exact
        && text.matches("\\(Eigen::[^(]+\\(\\) << (0(\\.0f?)?(, )?)++\\)\\.finished\\(\\)")) {
      return value.type() + "::Zero()";
    }
    text = text.replaceFirst("^\\*&(\\w+)$", "$1").replaceFirst("^(\\w+) \\+ 0$", "$1");
    return exact ? text : text.replaceFirst("^static_cast<[\\w:* ]+>\\((0|nullptr)\\)$", "$1");
  }

  private String callback(CppArgument.Callback callback, boolean exact) {
    boolean empty = objects.selector(callback.selector()) == 1;
    if (!empty) {
      scope.doubles().add(callback.stub().owner());
    }
    String text = empty ? "nullptr" : "&" + callback.stub().owner();
    return exact ? "static_cast<%s>(%s)".formatted(callback.type(), text) : text;
  }

  private String instance(Instance object, boolean exact) {
    CppArgument.Passing passing = object.passing();
    boolean same = object.same() >= 0 && objects.selector(object.selector()) == Instance.SAME;
    String name = scope.variables().get(same ? object.same() : object.id());
    if (name == null && !passing.owner().isEmpty()) {
      name = objects.fresh(object.name());
      scope.variables().put(object.id(), name);
      scope.lines().add("%s %s;".formatted(passing.owner(), name));
    }
    boolean derived = recipe(object).filter(it -> !it.type().equals(object.type())).isPresent();
    boolean converted = exact && derived && passing.owner().isEmpty();
    String cast = "static_cast<%s>(%%s)".formatted(passing.parameterType().replace("%", "%%"));
    boolean constant = exact && passing.parameterType().startsWith("const ");
    return switch (passing.use()) {
      case OBJECT -> converted || constant ? cast.formatted(name) : Objects.requireNonNull(name);
      case MOVED -> (converted ? cast : "std::move(%s)").formatted(name);
      case ADDRESS -> {
        String address = name == null ? "nullptr" : "&" + name;
        yield converted || constant || (exact && name == null) ? cast.formatted(address) : address;
      }
    };
  }
}
