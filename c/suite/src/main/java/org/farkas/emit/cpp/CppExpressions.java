package org.farkas.emit.cpp;

import static org.farkas.source.tree.Expression.form;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.farkas.emit.cpp.values.CppObjects;
import org.farkas.emit.cpp.values.CppValues;
import org.farkas.plan.CppCheck;
import org.farkas.source.CType;
import org.farkas.source.CppArgument;
import org.farkas.source.CppArgument.Instance;
import org.farkas.source.CppArgument.Recipe;
import org.farkas.source.CppCall;
import org.farkas.source.CppFunction;
import org.farkas.source.constants.ValueSlot;
import org.farkas.source.cpp.CppDoubles;
import org.farkas.source.cpp.HiddenAccess;
import org.farkas.source.tree.Expression;
import org.farkas.source.tree.Expression.Call;
import org.farkas.source.tree.Expression.Form;
import org.farkas.source.tree.Expression.Index;
import org.farkas.source.tree.Expression.Member;
import org.farkas.source.tree.Expression.Name;
import org.farkas.source.tree.Expression.Pointee;
import org.farkas.source.tree.Expression.Text;
import org.farkas.source.tree.Statement;
import org.farkas.source.tree.Statement.Assignment;
import org.farkas.source.tree.Statement.Declaration;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.calls.SelectedCalls;

/** The expressions for one test's calls and their arguments, and the variables that they name. */
final class CppExpressions {
  /** Stands for a part in the text that the front end gives a form or a call. */
  private static final String HOLE = "\0";

  private static final Expression EMPTY = new Text("\"\"");

  private final CppFunction function;
  private final CppObjects objects;
  private final SelectedCalls selection;

  /** The statements of the test so far; expressions may add to them. */
  final List<Statement> lines = new ArrayList<>();

  /** By the id of an instance, its variable. */
  final Map<Integer, Name> variables = new LinkedHashMap<>();

  /** By that id, the expression for the object in its own class. */
  private final Map<Integer, Expression> selves = new HashMap<>();

  /** By that id, the class whose methods prepare it. */
  final Map<Integer, String> classes = new HashMap<>();

  /** The fakes and callbacks that the test names. */
  final Set<String> doubles = new LinkedHashSet<>();

  CppExpressions(CppFunction function, CppObjects objects, SelectedCalls selection) {
    this.function = function;
    this.selection = selection;
    this.objects = objects;
  }

  /** The statement that declares a variable with the value of an argument. */
  private Statement declaration(String type, String name, CppArgument argument) {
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
  private Expression expression(CppArgument argument, boolean exact, ValueSlot slot) {
    return switch (argument) {
      case CppArgument.Value it -> plain(it, exact, slot);
      case CppArgument.Reference it -> objects.reference(it, exact);
      case CppArgument.Text it -> string(it.type(), objects.text(it.parameter()), exact);
      case CppArgument.Length it ->
          new Text(CppValues.exactly(it.type(), Integer.toString(selection.count(it)), exact));
      case CppArgument.Listed it -> listed(it, exact, slot);
      case CppArgument.Composite it -> composed(it.composed(), exact, slot);
      case CppArgument.Shared it -> Objects.requireNonNull(variables.get(it.instance()));
      case CppArgument.Callback it -> callback(it, exact);
      case CppArgument.Self it -> Objects.requireNonNull(selves.get(it.instance()));
      case Instance it -> instance(it, exact);
    };
  }

  private static Expression string(String type, String literal, boolean exact) {
    return new Text(
        exact ? "%s(%s)".formatted(type, literal.equals("\"\"") ? "" : literal) : literal);
  }

  private Expression listed(CppArgument.Listed list, boolean exact, ValueSlot slot) {
    int count = selection.count(list);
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
    long selected = selection.value(value);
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
    } else if (pattern.equals("*" + HOLE)
        && parts.getFirst() instanceof Form address
        && address.equals(form("&%s", address.pieces().getLast()))) {
      return address.pieces().getLast();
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
        && CppCheck.ZEROS.contains(code);
  }

  private Expression callback(CppArgument.Callback callback, boolean exact) {
    boolean empty = selection.isEmpty(callback);
    if (!empty) {
      doubles.add(callback.stub().owner());
    }
    Expression address = empty ? CppObjects.NULL : form("&%s", new Text(callback.stub().owner()));
    return exact ? CppValues.cast(callback.type(), address) : address;
  }

  private Expression instance(Instance object, boolean exact) {
    CppArgument.Passing passing = object.passing();
    Name name = variables.get(selection.passed(object));
    if (name == null && !passing.owner().isEmpty()) {
      name = new Name(objects.fresh(object.name(), object.type()));
      variables.put(object.id(), name);
      lines.add(new Declaration(new Text(passing.owner()), name.name(), new Text("")));
    }
    boolean derived =
        selection.recipe(object).filter(it -> !it.type().equals(object.type())).isPresent();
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

  void declare(Instance object, Recipe recipe, CppCall call) {
    if (object.type().equals(CppCall.NO_OBJECT)) {
      return;
    }
    Name name = new Name(objects.fresh(object.name(), object.type()));
    String owner = object.passing().owner();
    Text type = new Text(recipe.type());
    List<Expression> values = values(call);
    Expression source = expression(call);
    CppCall.Yield yields = call.form().yields();
    variables.put(object.id(), name);
    selves.put(object.id(), name);
    if (!owner.isEmpty()) {
      Expression rest =
          yields == CppCall.Yield.OWNER
              ? form(" = %s", source)
              : form("(new %s%s)", type, filled(call::initialiser, values));
      lines.add(new Declaration(new Text(owner), name.name(), rest));
      selves.put(
          object.id(),
          new Pointee(
              recipe.type().equals(object.type())
                  ? name
                  : form("static_cast<%s *>(%s.get())", type, name)));
      return;
    }
    if (yields == CppCall.Yield.OWNER) {
      String holder = objects.fresh(name.name() + "_ptr");
      lines.add(new Declaration(new Text("auto"), holder, form(" = %s", source)));
      source = new Name(holder);
    }
    lines.add(
        switch (call.form()) {
          case CONSTRUCTOR ->
              new Declaration(type, name.name(), filled(call::initialiser, unambiguous(values)));
          case BRACES -> new Declaration(type, name.name(), filled(call::initialiser, values));
          case VALUE -> declaration(recipe.type(), name.name(), call.arguments().getFirst());
          default ->
              new Declaration(
                  yields == CppCall.Yield.OBJECT ? new Text("auto") : form("%s &", type),
                  name.name(),
                  form(
                      yields == CppCall.Yield.OBJECT || yields == CppCall.Yield.REFERENCE
                          ? " = %s"
                          : " = *%s",
                      source));
        });
  }

  /** Without further parentheses, {@code Name object(std::string());} declares a function. */
  private static List<Expression> unambiguous(List<Expression> values) {
    List<Expression> safe = new ArrayList<>(values);
    if (!values.isEmpty()
        && values.stream()
            .allMatch(
                it ->
                    it instanceof Text(String code)
                        && code.endsWith(code.contains(">") ? ">()" : "()"))) {
      safe.set(0, form("(%s)", values.getFirst()));
    }
    return safe;
  }

  Expression expression(CppCall call) {
    if (HiddenAccess.isGenerated(call.callee())) {
      doubles.add(call.callee());
    }
    return expression(call, values(call));
  }

  static Expression expression(CppCall call, List<Expression> values) {
    if (call.form() == CppCall.Form.CALLBACK) {
      return new Call(new Text(call.callee()), values.subList(1, values.size()));
    }
    return call.hasReceiver() && call.form() != CppCall.Form.HIDDEN && !assigns(call)
        ? new Call(target(call, values), values.subList(1, values.size()))
        : filled(call::text, values);
  }

  private static boolean assigns(CppCall call) {
    return call.form() == CppCall.Form.ASSIGNMENT || call.form() == CppCall.Form.UNION_ASSIGNMENT;
  }

  /** The method that a call names, or the member or element to which it assigns. */
  private static Expression target(CppCall call, List<Expression> values) {
    String callee = call.callee();
    Expression object =
        call.receiver().isEmpty()
            ? values.getFirst()
            : CppValues.cast(call.receiver() + " &", values.getFirst());
    return callee.startsWith("[")
        ? new Index(object, callee.substring(1, callee.length() - 1))
        : new Member(object, callee);
  }

  /** The text that the front end gives a call, as a form over its arguments. */
  private static Expression filled(Function<List<String>, String> text, List<Expression> values) {
    return form(text.apply(Collections.nCopies(values.size(), HOLE)), HOLE, values);
  }

  private List<Expression> values(CppCall call) {
    return IntStream.range(0, call.arguments().size()).mapToObj(i -> value(call, i)).toList();
  }

  Expression value(CppCall call, int index) {
    boolean receiver = index == 0 && call.hasReceiver();
    if (receiver && call.form() == CppCall.Form.CALLBACK) {
      doubles.addAll(List.of(call.callee(), CppDoubles.CALLBACKS));
      return new Text("");
    }
    boolean exact = call.overloaded() || call.form() == CppCall.Form.VALUE;
    return expression(call.arguments().get(index), exact && !receiver, slot(call, index));
  }

  ValueSlot slot(CppCall call, int index) {
    return ValueSlot.parameter(callee(call), index - (call.hasReceiver() ? 1 : 0));
  }

  /** Its qualified name. An inherited method that prepares an object gets a wrong one. */
  private String callee(CppCall call) {
    if (call.id() == function.entry().orElseThrow().unit().id()) {
      return function.qualifiedName();
    }
    return switch (call.form()) {
      case METHOD ->
          call.arguments().getFirst() instanceof CppArgument.Self(int id)
              ? classes.get(id) + "::" + call.callee()
              : "";
      case CONSTRUCTOR ->
          call.callee() + "::" + call.callee().substring(call.callee().lastIndexOf(':') + 1);
      case FUNCTION, ACCESSOR, POINTER_FUNCTION, OWNER_FUNCTION ->
          call.callee().substring(call.callee().startsWith("::") ? 2 : 0);
      default -> "";
    };
  }

  /** The statement of a call that sets a member; empty for any other call. */
  Optional<Statement> assignment(CppCall call) {
    List<Expression> values = values(call);
    return assigns(call)
        ? Optional.of(new Assignment(target(call, values), values.getLast()))
        : Optional.empty();
  }

  /**
   * The expression for a plain argument.
   *
   * @param exact whether it must have exactly the parameter's type
   */
  private Expression plain(CppArgument.Value argument, boolean exact, ValueSlot slot) {
    InputObject object = objects.parameter(argument.parameter());
    objects.passedAs(object.id(), slot);
    Expression value = objects.expression(object.id());
    boolean typed =
        object.elementType() instanceof CType.Enumeration
            || object.elementType() instanceof CType.Record
            || (object.elementType() instanceof CType.Pointer pointer
                && !value.equals(CppObjects.NULL)
                && !pointer.pointeeConst()
                && !argument.type().matches("(const|volatile|void) .*"));
    if (value instanceof Text(String literal)) {
      return new Text(CppValues.exactly(argument.type(), literal, exact && !typed));
    }
    return exact && !typed ? CppValues.cast(argument.type(), value) : value;
  }
}
