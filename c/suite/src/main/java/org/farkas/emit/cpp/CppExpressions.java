package org.farkas.emit.cpp;

import static org.farkas.emit.cpp.tree.Expression.form;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.farkas.emit.cpp.tree.Expression;
import org.farkas.emit.cpp.tree.Expression.Form;
import org.farkas.emit.cpp.tree.Expression.Name;
import org.farkas.emit.cpp.tree.Expression.Text;
import org.farkas.emit.cpp.tree.Statement;
import org.farkas.emit.cpp.tree.Statement.Declaration;
import org.farkas.emit.cpp.values.CppObjects;
import org.farkas.emit.cpp.values.CppValues;
import org.farkas.source.CppArgument;
import org.farkas.source.CppArgument.Instance;
import org.farkas.source.CppArgument.Recipe;
import org.farkas.source.constants.ValueSlot;

/** The expressions for the arguments of one test's calls. */
final class CppExpressions {
  /** Stands for a part in the text that the front end gives a form or a call. */
  static final String HOLE = "\0";

  private static final Expression EMPTY = new Text("\"\"");

  private final CppObjects objects;

  /** The statements of the test so far; expressions may add to them. */
  final List<Statement> lines = new ArrayList<>();

  /** By the id of an instance, its variable. */
  final Map<Integer, Name> variables = new LinkedHashMap<>();

  /** By that id, the expression for the object in its own class. */
  final Map<Integer, Expression> selves = new HashMap<>();

  /** The fakes and callbacks that the test names. */
  final Set<String> doubles = new LinkedHashSet<>();

  CppExpressions(CppObjects objects) {
    this.objects = objects;
  }

  /** The arguments from which the test builds this one, other than those of an object's calls. */
  List<CppArgument> parts(CppArgument argument) {
    return argument.parts(objects.selector(argument.selector()));
  }

  Optional<Recipe> recipe(Instance object) {
    return object.chosen(objects.selector(object.selector()));
  }

  /** The statement that declares a variable with the value of an argument. */
  Statement declaration(String type, String name, CppArgument argument) {
    Expression value = expression(argument, false, ValueSlot.parameter("", 0));
    Expression rest = value.equals(EMPTY) ? new Text("") : form(" = %s", value);
    if (value.startsWith(type + "{") || value.startsWith(type + "(")) {
      List<Expression> pieces = new ArrayList<>(value.pieces());
      pieces.set(0, new Text(pieces.getFirst().text().substring(type.length())));
      rest = value.equals(new Text(type + "()")) ? new Text("{}") : new Form(pieces);
    }
    return new Declaration(new Text(type), name, rest);
  }

  /**
   * The expression for an argument.
   *
   * @param exact whether it must have exactly the parameter's type
   */
  Expression expression(CppArgument argument, boolean exact, ValueSlot slot) {
    return switch (argument) {
      case CppArgument.Value it -> objects.value(it, exact, slot);
      case CppArgument.Reference it -> objects.reference(it, exact);
      case CppArgument.Text it -> string(it.type(), objects.text(it.parameter()), exact);
      case CppArgument.Length it ->
          new Text(CppValues.exactly(it.type(), Integer.toString(count(it)), exact));
      case CppArgument.Listed it -> listed(it, exact, slot);
      case CppArgument.Composite it -> composed(it.composed(), exact, slot);
      case CppArgument.Shared it -> Objects.requireNonNull(variables.get(it.instance()));
      case CppArgument.Callback it -> callback(it, exact);
      case CppArgument.Self it -> Objects.requireNonNull(selves.get(it.instance()));
      case Instance it -> instance(it, exact);
    };
  }

  private int count(CppArgument array) {
    int capacity = array.alternatives() - 1;
    return array.selector() < 0
        ? capacity
        : (int) Math.min(capacity, objects.selector(array.selector()));
  }

  private static Expression string(String type, String literal, boolean exact) {
    return new Text(
        exact ? "%s(%s)".formatted(type, literal.equals("\"\"") ? "" : literal) : literal);
  }

  private Expression listed(CppArgument.Listed list, boolean exact, ValueSlot slot) {
    int count = count(list);
    if (!list.text()) {
      return Expression.wrapped(
          list.type() + "{",
          Expression.texts(objects.elements(list.parameter(), count, slot)),
          "}");
    }
    byte[] characters = objects.bytes(list.parameter(), count);
    String literal = CppValues.text(characters);
    return CppValues.hasNul(characters)
        ? new Text("%s(%s, %d)".formatted(list.type(), literal, count))
        : string(list.type(), literal, exact);
  }

  /** A form that starts with a part has the type of that part. */
  private Expression composed(CppArgument.Composed value, boolean exact, ValueSlot slot) {
    long selected = objects.selector(value.selector());
    String shape = value.text(selected, (_, _) -> HOLE);
    boolean sum = shape.equals(HOLE + " + " + HOLE);
    boolean open = exact && (shape.equals(HOLE) || sum);
    List<Expression> parts = new ArrayList<>();
    String pattern =
        value.text(
            selected,
            (part, own) -> {
              parts.add(expression(part, own || open, slot));
              return HOLE;
            });
    String last = ", " + HOLE + "}}";
    while (value.type().startsWith("std::array<")
        && pattern.endsWith(last)
        && isZero(parts.getLast())) {
      pattern = pattern.replace(last, "}}");
      parts.removeLast();
    }
    if (!exact
        && pattern.startsWith("(Eigen::")
        && pattern.contains("() << ")
        && parts.stream().allMatch(CppExpressions::isZero)) {
      return new Text(value.type() + "::Zero()");
    } else if (pattern.equals("*" + HOLE) && parts.getFirst().startsWith("&")) {
      return parts.getFirst().pieces().getLast();
    } else if (sum
        && parts.getLast().equals(new Text("0"))
        && !(parts.getFirst() instanceof Form)) {
      return parts.getFirst();
    }
    for (Expression none : List.of(new Text("0"), CppObjects.NULL)) {
      String operand = parts.equals(List.of(none)) ? HOLE : none.text();
      if (!exact
          && pattern.startsWith("static_cast<")
          && pattern.substring(pattern.indexOf('>')).equals(">(%s)".formatted(operand))) {
        return none; // converts by itself
      }
    }
    return form(pattern, HOLE, parts);
  }

  private static boolean isZero(Expression value) {
    return value instanceof Text(String code)
        && code.startsWith("0")
        && CppValues.ZEROS.contains(code);
  }

  private Expression callback(CppArgument.Callback callback, boolean exact) {
    boolean empty = objects.selector(callback.selector()) == 1;
    if (!empty) {
      doubles.add(callback.stub().owner());
    }
    Expression address = empty ? CppObjects.NULL : new Text("&" + callback.stub().owner());
    return exact ? CppValues.cast(callback.type(), address) : address;
  }

  private Expression instance(Instance object, boolean exact) {
    CppArgument.Passing passing = object.passing();
    boolean same = object.same() >= 0 && objects.selector(object.selector()) == Instance.SAME;
    Name name = variables.get(same ? object.same() : object.id());
    if (name == null && !passing.owner().isEmpty()) {
      name = new Name(objects.fresh(object.name()));
      variables.put(object.id(), name);
      lines.add(new Declaration(new Text(passing.owner()), name.name(), new Text("")));
    }
    boolean derived = recipe(object).filter(it -> !it.type().equals(object.type())).isPresent();
    boolean converted = exact && derived && passing.owner().isEmpty();
    boolean constant = exact && passing.parameterType().startsWith("const ");
    Expression value =
        passing.use() != CppArgument.Use.ADDRESS
            ? Objects.requireNonNull(name)
            : name == null ? CppObjects.NULL : form("&%s", name);
    boolean moved = passing.use() == CppArgument.Use.MOVED;
    if (converted || (constant && !moved) || (exact && name == null)) {
      return CppValues.cast(passing.parameterType(), value);
    }
    return moved ? form("std::move(%s)", value) : value;
  }
}
