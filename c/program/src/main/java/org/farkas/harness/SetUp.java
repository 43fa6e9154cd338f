package org.farkas.harness;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.farkas.harness.script.Action;
import org.farkas.harness.script.Operand;
import org.farkas.source.CppArgument;
import org.farkas.source.CppArgument.Instance;
import org.farkas.source.CppArgument.Recipe;
import org.farkas.source.CppArgument.Step;
import org.farkas.source.CppCall;
import org.farkas.source.CppEntry;
import org.jspecify.annotations.NullMarked;

/** Writes the actions that build the arguments of a call, in the order of an emitted test. */
@NullMarked
record SetUp(
    CppEntry entry, ScriptFrame frame, CallExpressions expressions, ObjectLifetimes lifetimes) {
  void buildArguments(CppCall call) {
    unlessIdle(call, () -> call.inOrder().forEach(this::build));
  }

  private void unlessIdle(CppCall call, Runnable writer) {
    List<Action> actions = frame.block(writer);
    if (entry.idle().contains(call.id()) && !actions.isEmpty()) {
      frame.add(new Action.Idle(actions));
    } else {
      actions.forEach(frame::add);
    }
  }

  private void build(CppArgument argument) {
    switch (argument) {
      case CppArgument.Text it ->
          frame.bound(
              frame.parameter(it.parameter()),
              0,
              "another std::string or string_view with a NUL character in it");
      case CppArgument.Length it ->
          beyond(it.selector(), "an array with more than " + it.capacity() + " elements");
      case CppArgument.Callback it -> beyond(it.selector(), "a callback that is not a stub");
      case CppArgument.Composite it -> parts(it.composed());
      case Instance it -> frame.routine(() -> instance(it));
      default -> {}
    }
  }

  /** Destroys the objects of the unit's arguments. */
  void destroyArguments() {
    entry.unit().inOrder().reversed().forEach(each -> frame.routine(() -> lifetimes.destroy(each)));
  }

  private void parts(CppArgument.Composed value) {
    if (!value.beyond().isEmpty()) {
      beyond(value.selector(), value.beyond());
    }
    for (int i = 0; i < value.parts().size(); i++) {
      CppArgument part = value.parts().get(i);
      List<Action> actions = frame.block(() -> build(part));
      if (!actions.isEmpty()) {
        ifUsed(value, i, actions);
      }
    }
  }

  /** Adds actions for the case that the chosen form has a part. */
  private void ifUsed(CppArgument.Composed value, int part, List<Action> actions) {
    int forms = value.forms().size();
    boolean usually = forms == 1 || value.used(forms).contains(part);
    List<Integer> others =
        IntStream.range(0, forms == 1 ? 0 : forms)
            .filter(form -> value.used(form).contains(part) != usually)
            .boxed()
            .toList();
    select(
        value.selector(),
        others.isEmpty()
            ? List.of()
            : List.of(new Action.Case(others, usually ? List.of() : actions)),
        usually ? actions : List.of());
  }

  private void select(int selector, List<Action.Case> cases, List<Action> otherwise) {
    if (cases.isEmpty()) {
      otherwise.forEach(frame::add);
    } else {
      frame.add(new Action.Choose(frame.parameter(selector), cases, otherwise));
    }
  }

  private void beyond(int selector, String reason) {
    if (selector >= 0) {
      frame.bound(frame.parameter(selector), FileHarness.BEYOND, reason);
    }
  }

  private void instance(Instance object) {
    int selector = object.selector();
    if (!object.passing().owner().isEmpty()) {
      lifetimes.buildOwner(object);
    }
    if (!object.beyond().isEmpty()) { // the constructors may all fail
      frame.bound(frame.parameter(selector), FileHarness.BEYOND + 1, object.beyond());
    }
    List<Action.Case> cases = new ArrayList<>();
    if (object.passing().nullable()) {
      cases.add(new Action.Case(List.of(Instance.NULL), List.of()));
    }
    if (object.same() >= 0) {
      cases.add(new Action.Case(List.of(Instance.SAME), List.of()));
    }
    for (int i = object.recipes().size() - 1; i > 0; i--) {
      Recipe other = object.recipes().get(i);
      cases.add(new Action.Case(List.of(i), frame.block(() -> recipe(object, other))));
    }
    select(
        selector,
        cases,
        frame.block(() -> object.recipes().stream().limit(1).forEach(it -> recipe(object, it))));
    if (!object.beyond().isEmpty()) {
      beyond(selector, object.beyond());
    }
  }

  private void recipe(Instance object, Recipe recipe) {
    expressions.declareSelf(object, recipe);
    Step construction = recipe.construction();
    if (needsStatements(construction)) {
      choose(construction, true, this::buildArguments);
    }
    for (Step step : recipe.preparation()) {
      if (needsStatements(step)) {
        choose(step, false, this::buildArguments);
      }
    }
    Optional<ObjectLifetimes.Storage> storage = lifetimes.reserve(object, recipe);
    choose(
        construction,
        true,
        call -> {
          begin(call);
          lifetimes.construct(object, recipe, call, storage);
        });
    Operand.Slot slot = expressions.slot(object.id());
    if (recipe.type().equals(object.type())) {
      frame.add(new Action.Copy(expressions.selfSlot(object.id()), slot));
    } else {
      lifetimes.keep(
          slot,
          object.type(),
          () -> CallExpressions.typed(recipe.type(), expressions.self(object.id())));
    }
    for (Step step : recipe.preparation()) {
      choose(step, false, this::prepare);
    }
  }

  /** Notes the {@link CppEntry#STEP} of the call that follows. */
  void begin(CppCall call) {
    frame.add(new Action.Begin(frame.addressOf(CppEntry.STEP), frame.id(call.id())));
  }

  private void prepare(CppCall call) {
    begin(call);
    Supplier<String> statement =
        () ->
            resultOf(call).map(it -> frame.output(it) + " = ").orElse("") + preparation(call) + ";";
    unlessIdle(call, () -> frame.call(statement));
  }

  /** The member of the entry's result that gets the value of a preparing call. */
  private Optional<String> resultOf(CppCall call) {
    return Optional.ofNullable(entry.earlier().get(call.id())).map(CppEntry.View::member);
  }

  /** The expression for a call that prepares an object. It has a value if tests compare one. */
  private String preparation(CppCall call) {
    String type = resultOf(call).map(it -> FileHarness.abi(frame.member(it).type())).orElse("void");
    return "(" + type + ")(" + expressions.text(call) + ")";
  }

  private static boolean needsStatements(Step step) {
    return step.choices().stream().anyMatch(SetUp::needsStatements);
  }

  private static boolean needsStatements(CppCall call) {
    return !call.arguments().stream()
        .allMatch(
            each ->
                each instanceof CppArgument.Value
                    || each instanceof CppArgument.Reference
                    || each instanceof CppArgument.Self);
  }

  /**
   * Writes something for the call that a step selects.
   *
   * @param required whether the first call is the default
   */
  private void choose(Step step, boolean required, Consumer<CppCall> writer) {
    List<Action.Case> cases = new ArrayList<>();
    List<Action> otherwise = new ArrayList<>();
    if (step.selector() >= 0 && step.usual()) {
      cases.add(new Action.Case(List.of(Step.SKIP), List.of()));
    }
    for (int i = 0; i < step.choices().size(); i++) {
      CppCall call = step.choices().get(i);
      Runnable own = () -> writer.accept(call);
      List<Action> actions;
      if (entry.omitted().contains(call.id())) {
        actions =
            required
                ? List.of(new Action.Bound("a constructor that tests cannot call"))
                : List.of();
      } else {
        actions =
            frame.block(
                required && step.choices().size() == 1 ? own : () -> frame.blaming(call, own));
      }
      if (step.selector() < 0 || step.usual() || (required && i == 0)) {
        otherwise.addAll(actions);
      } else {
        cases.add(new Action.Case(List.of(i + 1), actions));
      }
    }
    select(step.selector(), cases, otherwise);
  }
}
