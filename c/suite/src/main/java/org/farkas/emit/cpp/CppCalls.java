package org.farkas.emit.cpp;

import static org.farkas.source.tree.Expression.form;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import org.farkas.emit.cpp.values.CppObjects;
import org.farkas.source.CppArgument;
import org.farkas.source.CppArgument.Instance;
import org.farkas.source.CppArgument.Recipe;
import org.farkas.source.CppCall;
import org.farkas.source.CppEntry;
import org.farkas.source.CppFunction;
import org.farkas.source.tree.Expression;
import org.farkas.source.tree.Expression.Member;
import org.farkas.source.tree.Expression.Name;
import org.farkas.source.tree.Statement;
import org.farkas.source.tree.Statement.Evaluation;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.ObjectValue;
import org.farkas.testcase.calls.SelectedCalls;

/** The statements that build the objects of one test, in the order of its entry. */
final class CppCalls {
  private final CppEntry entry;
  private final SelectedCalls selection;
  private final CppObjects objects;
  final CppExpressions expressions;
  private final long lastCall;

  private final int thrown;
  private final BiFunction<CppCall, Expression, Statement> statement;
  final List<Statement> lines;

  /** The id of an instance and the name of a member, for each assignment that is left out. */
  private final Set<String> unset = new HashSet<>();

  /** The id of the last call that has constructed an object. */
  int lastConstruction;

  /** The call that throws. Nothing follows it. */
  Optional<Expression> throwing = Optional.empty();

  /**
   * Starts with no statement.
   *
   * @param lastCall the last call that the run began; see {@link CppEntry#STEP}
   * @param thrown which exception that call threw; see {@link CppEntry#THROWN}
   * @param statement makes a statement of a preparing call and its expression
   */
  CppCalls(
      CppFunction function,
      CppObjects objects,
      long lastCall,
      int thrown,
      BiFunction<CppCall, Expression, Statement> statement) {
    this.statement = statement;
    this.entry = function.entry().orElseThrow();
    this.selection = new SelectedCalls(entry, objects.inputs());
    this.objects = objects;
    this.lastCall = lastCall;
    this.thrown = thrown;
    this.expressions = new CppExpressions(function, objects, selection);
    this.lines = expressions.lines;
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
    return Optional.ofNullable(expressions.variables.get(instance.id())).map(Name::name);
  }

  /** Its views, without those of members that the entry sets and the test does not. */
  List<CppEntry.View> views(Instance object) {
    return object.views().stream()
        .filter(it -> !unset.contains(member(object, it.path())))
        .toList();
  }

  /** The id of an instance, and its member in which a path lies. */
  private static String member(Instance object, Expression path) {
    List<Expression> steps = path.nodes();
    return object.id()
        + " "
        + (steps.size() > 1 && steps.get(1) instanceof Member it ? it.name() : "");
  }

  /** Whether the call is the one that throws; then this keeps its expression. */
  boolean throwsIn(CppCall call, Expression value) {
    if (thrown == 0 || call.id() != lastCall) {
      return false;
    }
    if (call.id() != entry.unit().id()) {
      expressions.variables.values().forEach(each -> lines.add(new Evaluation(each, true)));
    }
    throwing = Optional.of(value.text().endsWith(")") ? value : form("(%s)", value));
    return true;
  }

  void buildArguments(CppCall call) {
    call.inOrder().forEach(this::build);
  }

  private void build(CppArgument argument) {
    selection.parts(argument).forEach(this::build);
    if (argument instanceof Instance object && !ended()) {
      selection.recipe(object).ifPresent(recipe -> build(object, recipe));
    }
  }

  private void build(Instance object, Recipe recipe) {
    CppCall construction = selection.construction(recipe);
    List<CppCall> preparation = new ArrayList<>();
    for (CppCall call : selection.preparation(recipe)) {
      // The plan of a stub that throws counts the calls of constructors, too.
      if (entry.idle().contains(call.id()) && thrown == 0) {
        unset.add(member(object, new Member(CppEntry.View.WHOLE, call.callee())));
      } else if (!isBlank(construction, preparation) || !repeatsZero(recipe, call)) {
        preparation.add(call);
      }
    }
    expressions.classes.put(object.id(), recipe.fake() ? object.type() : recipe.type());
    buildArguments(construction);
    preparation.forEach(this::buildArguments);
    if (recipe.fake()) {
      expressions.doubles.add(recipe.type());
    }
    if (ended() || throwsIn(construction, expressions.expression(construction))) {
      return;
    }
    expressions.declare(object, recipe, construction);
    lastConstruction = construction.id();
    for (CppCall call : preparation) {
      if (!ended() && !throwsIn(call, expressions.expression(call))) {
        lines.add(
            expressions
                .assignment(call)
                .orElseGet(() -> statement.apply(call, expressions.expression(call))));
      }
    }
  }

  /** Whether no code has touched a new object. */
  private static boolean isBlank(CppCall construction, List<CppCall> preparation) {
    return Set.of(CppCall.Form.CONSTRUCTOR, CppCall.Form.BRACES).contains(construction.form())
        && construction.arguments().isEmpty()
        && preparation.stream().allMatch(it -> it.form() == CppCall.Form.ASSIGNMENT);
  }

  private boolean repeatsZero(Recipe recipe, CppCall call) {
    return call.form() == CppCall.Form.ASSIGNMENT
        && entry
            .effects()
            .observers()
            .zeroed()
            .contains(recipe.type().replaceFirst("^::", "") + "::" + call.callee())
        && isZero(call.arguments().getLast());
  }

  private boolean isZero(CppArgument argument) {
    if (argument instanceof CppArgument.Value value) {
      InputObject number = objects.parameter(value.parameter());
      return objects
          .inputs()
          .values()
          .get(number.id())
          .equals(ObjectValue.zero(number.sizeBytes()));
    }
    List<CppArgument> parts = selection.parts(argument);
    return !parts.isEmpty() && parts.stream().allMatch(this::isZero);
  }
}
