package org.farkas.emit.cpp;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import org.farkas.source.CppArgument;
import org.farkas.source.CppArgument.Instance;
import org.farkas.source.CppArgument.Recipe;
import org.farkas.source.CppArgument.Step;
import org.farkas.source.CppCall;
import org.farkas.source.CppEntry;
import org.farkas.source.CppFunction;
import org.farkas.source.constants.ValueSlot;
import org.jspecify.annotations.NullMarked;

/** The statements that build the objects of one test, in the order of its entry. */
@NullMarked
final class CppCalls {
  private final CppEntry entry;
  private final String unit;
  private final CppObjects objects;
  private final CppExpressions expressions;
  private final long lastCall;
  private final int thrown;
  private final BiFunction<CppCall, String, String> statement;
  private final List<String> lines = new ArrayList<>();
  private final Map<Integer, String> variables = new LinkedHashMap<>();
  private final Map<Integer, String> selves = new HashMap<>();
  private final Set<String> doubles = new LinkedHashSet<>();
  private final Map<Integer, String> classes = new HashMap<>();

  /** The id of an instance and the name of a member, for each assignment that is left out. */
  private final Set<String> unset = new HashSet<>();

  private Optional<String> throwing = Optional.empty();

  /**
   * Starts with no statement.
   *
   * @param lastCall the id of the last call that the run began
   * @param thrown which exception that call threw; see {@link CppEntry#THROWN}
   * @param statement makes a preparing call, with its text, a statement
   */
  CppCalls(
      CppFunction function,
      CppObjects objects,
      long lastCall,
      int thrown,
      BiFunction<CppCall, String, String> statement) {
    this.statement = statement;
    this.entry = function.entry().orElseThrow();
    this.unit = function.qualifiedName();
    this.objects = objects;
    this.lastCall = lastCall;
    this.thrown = thrown;
    this.expressions =
        new CppExpressions(objects, new CppExpressions.Scope(lines, variables, selves, doubles));
  }

  List<String> lines() {
    return lines;
  }

  /** The fakes and callbacks that the statements name. */
  Set<String> doubles() {
    return doubles;
  }

  /** The call that throws, as an expression of type void. Nothing follows it. */
  Optional<String> throwing() {
    return throwing;
  }

  /** The type of its exception, if the file throws that type. */
  Optional<String> exception() {
    return entry.exceptions().stream().skip(Math.max(0, thrown - 1)).findFirst();
  }

  boolean ended() {
    return throwing.isPresent();
  }

  /** The variable of an instance, if the test has one. */
  Optional<String> variable(Instance instance) {
    return Optional.ofNullable(variables.get(instance.id()));
  }

  /** Its views, without those of members that the entry sets and the test does not. */
  List<CppEntry.View> views(Instance object) {
    return object.views().stream()
        .filter(
            it ->
                !unset.contains(
                    object.id() + " " + it.pattern().replaceFirst("^@\\.(\\w+).*", "$1")))
        .toList();
  }

  /** Whether the call is the one that throws; then this keeps its text. */
  boolean throwsIn(CppCall call, String text) {
    if (thrown == 0 || call.id() != lastCall) {
      return false;
    }
    if (call.id() != entry.unit().id()) {
      variables.values().forEach(each -> lines.add("(void)%s;".formatted(each)));
    }
    throwing = Optional.of((text.endsWith(")") ? "(void)%s" : "(void)(%s)").formatted(text));
    return true;
  }

  void buildArguments(CppCall call) {
    call.inOrder().forEach(this::build);
  }

  private void build(CppArgument argument) {
    expressions.parts(argument).forEach(this::build);
    if (argument instanceof Instance object && !ended()) {
      expressions.recipe(object).ifPresent(recipe -> build(object, recipe));
    }
  }

  private Optional<CppCall> chosen(Step step) {
    return step.chosen(objects.selector(step.selector()))
        .filter(call -> !entry.omitted().contains(call.id()));
  }

  private void build(Instance object, Recipe recipe) {
    CppCall construction =
        chosen(recipe.construction()).orElse(recipe.construction().choices().getFirst());
    List<CppCall> preparation = new ArrayList<>();
    for (CppCall call : recipe.preparation().stream().flatMap(it -> chosen(it).stream()).toList()) {
      // The plan of a stub that throws counts the calls of constructors, too.
      if (entry.idle().contains(call.id()) && thrown == 0) {
        unset.add(object.id() + " " + call.callee().replaceFirst("\\[.*", ""));
      } else {
        preparation.add(call);
      }
    }
    classes.put(object.id(), recipe.fake() ? object.type() : recipe.type());
    buildArguments(construction);
    preparation.forEach(this::buildArguments);
    if (recipe.fake()) {
      doubles.add(recipe.type());
    }
    if (ended() || throwsIn(construction, text(construction))) {
      return;
    }
    declare(object, recipe, construction);
    for (CppCall call : preparation) {
      if (!ended() && !throwsIn(call, text(call))) {
        lines.add(statement.apply(call, text(call)));
      }
    }
  }

  private void declare(Instance object, Recipe recipe, CppCall call) {
    String name = objects.fresh(object.name());
    String owner = object.passing().owner();
    String type = recipe.type();
    String initialiser = call.initialiser(values(call));
    variables.put(object.id(), name);
    if (!owner.isEmpty()) {
      lines.add("%s %s(new %s%s);".formatted(owner, name, type, initialiser));
      selves.put(object.id(), "(*static_cast<%s *>(%s.get()))".formatted(type, name));
      return;
    }
    selves.put(object.id(), name);
    lines.add(
        switch (call.form()) {
          case CONSTRUCTOR, BRACES -> "%s %s%s;".formatted(type, name, initialiser);
          case ACCESSOR -> "%s &%s = %s;".formatted(type, name, text(call));
          case FUNCTION, METHOD, ASSIGNMENT, VALUE -> "auto %s = %s;".formatted(name, text(call));
        });
  }

  String text(CppCall call) {
    return call.text(values(call));
  }

  private List<String> values(CppCall call) {
    List<String> values = new ArrayList<>();
    for (CppArgument each : call.arguments()) {
      boolean receiver = values.isEmpty() && call.hasReceiver();
      boolean exact = call.overloaded() || call.form() == CppCall.Form.VALUE;
      int position = values.size() - (call.hasReceiver() ? 1 : 0);
      values.add(
          expressions.expression(
              each, exact && !receiver, ValueSlot.parameter(callee(call), position)));
    }
    return values;
  }

  /** Its qualified name. An inherited method that prepares an object gets a wrong one. */
  private String callee(CppCall call) {
    if (call.id() == entry.unit().id()) {
      return unit;
    }
    return switch (call.form()) {
      case METHOD ->
          call.arguments().getFirst() instanceof CppArgument.Self(int id)
              ? classes.get(id) + "::" + call.callee()
              : "";
      case CONSTRUCTOR -> call.callee() + "::" + call.callee().replaceFirst(".*::", "");
      case FUNCTION, ACCESSOR -> call.callee().replaceFirst("^::", "");
      case ASSIGNMENT, BRACES, VALUE -> "";
    };
  }
}
