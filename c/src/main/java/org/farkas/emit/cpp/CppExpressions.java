package org.farkas.emit.cpp;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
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
    return argument instanceof CppArgument.Elements list ? present(list) : List.of();
  }

  Optional<Recipe> recipe(Instance object) {
    return object.chosen(objects.selector(object.selector()));
  }

  private List<CppArgument> present(CppArgument.Elements list) {
    long size = list.size() < 0 ? list.elements().size() : objects.selector(list.size());
    return list.elements().stream().limit(size).toList();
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
      case CppArgument.Text it -> "%s(%s)".formatted(it.type(), objects.text(it.parameter()));
      case CppArgument.Span it ->
          "%s(%s, std::size_t{%d})"
              .formatted(
                  it.type(),
                  objects.pointer(it.parameter()),
                  it.size() < 0
                      ? it.capacity()
                      : Math.min(it.capacity(), objects.selector(it.size())));
      case CppArgument.Elements it ->
          it.built(present(it).stream().map(each -> expression(each, true, slot)).toList());
      case CppArgument.Callback it -> callback(it, exact);
      case CppArgument.Self it -> Objects.requireNonNull(scope.selves().get(it.instance()));
      case Instance it -> instance(it, exact);
    };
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
    String text =
        switch (passing.use()) {
          case OBJECT -> Objects.requireNonNull(name);
          case MOVED -> "std::move(%s)".formatted(name);
          case ADDRESS -> name == null ? "nullptr" : "&" + name;
        };
    boolean itself = passing.parameterType().equals(object.type() + " &");
    return exact
            && !(itself && recipe(object).filter(it -> it.type().equals(object.type())).isPresent())
        ? "static_cast<%s>(%s)".formatted(passing.parameterType(), text)
        : text;
  }
}
