package org.farkas.harness;

import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.farkas.source.CallHistory;
import org.farkas.source.CppArgument;
import org.farkas.source.CppArgument.Instance;
import org.farkas.source.CppArgument.Recipe;
import org.farkas.source.CppArgument.Step;
import org.farkas.source.CppCall;
import org.farkas.source.CppEntry;
import org.farkas.source.observers.ObserverText;
import org.jspecify.annotations.NullMarked;

/** Writes the statements that build the arguments of a call, in the order of an emitted test. */
@NullMarked
record SetUp(
    CppEntry entry, EntryFrame frame, CallExpressions expressions, ObjectLifetimes lifetimes) {
  void buildArguments(CppCall call) {
    boolean optional = frame.harness.observers.isPresent() && entry.idle().contains(call.id());
    if (optional) {
      frame.line("if (!" + ObserverText.step("0", true) + ") {");
    }
    call.inOrder().forEach(this::build);
    if (optional) {
      frame.line("}");
    }
  }

  private void build(CppArgument argument) {
    switch (argument) {
      case CppArgument.Text it ->
          frame.bound(
              "!" + frame.input(it.parameter()),
              "another std::string or string_view with a NUL character in it",
              "nullptr");
      case CppArgument.Length it ->
          beyond(it.selector(), "an array with more than " + it.capacity() + " elements");
      case CppArgument.Callback it -> beyond(it.selector(), "a callback that is not a stub");
      case CppArgument.Composite it -> parts(it.composed());
      case Instance it -> outline(it, () -> instance(it));
      default -> {}
    }
  }

  /** Destroys the objects of the unit's arguments. */
  void destroyArguments() {
    entry.unit().inOrder().reversed().forEach(this::destroy);
  }

  private void destroy(CppArgument argument) {
    if (argument.instances().allMatch(each -> each.beyond().isEmpty())) {
      lifetimes.destroy(argument);
    } else {
      frame.builder(false, () -> lifetimes.destroy(argument));
    }
  }

  /** Proofs pass through an object without a bound, so the entry builds that itself. */
  private void outline(Instance object, Runnable statements) {
    if (object.beyond().isEmpty() && frame.scope().kind == Closure.Kind.ENTRY) {
      statements.run();
    } else {
      frame.builder(true, statements);
    }
  }

  private void parts(CppArgument.Composed value) {
    if (!value.beyond().isEmpty()) {
      beyond(value.selector(), value.beyond());
    }
    for (int i = 0; i < value.parts().size(); i++) {
      if (!(value.parts().get(i) instanceof CppArgument.Value)) {
        frame.line(value.forms().size() == 1 ? "{" : "if (" + isUsed(value, i) + ") {");
        build(value.parts().get(i));
        frame.line("}");
      }
    }
  }

  /** The condition that the chosen form has a part. */
  private String isUsed(CppArgument.Composed value, int part) {
    int forms = value.forms().size();
    return IntStream.rangeClosed(0, forms)
        .filter(form -> value.used(form).contains(part))
        .mapToObj(
            form ->
                "(" + frame.input(value.selector()) + (form < forms ? " == " : " >= ") + form + ")")
        .collect(Collectors.joining(" | "));
  }

  private void beyond(int selector, String reason) {
    if (selector >= 0) {
      frame.bound(is(selector, FileHarness.BEYOND), reason, "nullptr");
    }
  }

  private String is(int selector, int value) {
    return frame.input(selector) + " == " + value;
  }

  private void instance(Instance object) {
    int selector = object.selector();
    if (!object.passing().owner().isEmpty()) {
      lifetimes.buildOwner(object);
    }
    if (!object.beyond().isEmpty()) { // the constructors may all fail
      frame.bound(is(selector, FileHarness.BEYOND + 1), object.beyond(), "nullptr");
    }
    if (object.passing().nullable()) {
      frame.line("if (" + is(selector, Instance.NULL) + ") {} else");
    }
    if (object.same() >= 0) {
      frame.line("if (" + is(selector, Instance.SAME) + ") {} else");
    }
    for (int i = object.recipes().size() - 1; i > 0; i--) {
      frame.line("if (" + is(selector, i) + ") {");
      recipe(object, object.recipes().get(i));
      frame.line("} else");
    }
    frame.line("{");
    object.recipes().stream().findFirst().ifPresent(first -> recipe(object, first));
    frame.line("}");
    if (!object.beyond().isEmpty()) {
      frame.bound(
          is(selector, FileHarness.BEYOND), object.beyond(), expressions.address(object.id()));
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
        history(step)
            .ifPresentOrElse(
                HistoryLoops::buildArguments, () -> choose(step, false, this::buildArguments));
      }
    }
    Optional<ObjectLifetimes.Storage> storage = lifetimes.reserve(object, recipe);
    choose(
        construction,
        true,
        call -> {
          begin(frame.scope().id(call.id()));
          lifetimes.construct(object, recipe, call, storage);
        });
    String address =
        recipe.type().equals(object.type())
            ? expressions.self(object.id())
            : lifetimes.address(
                object.type(),
                () -> CallExpressions.typed(recipe.type(), expressions.self(object.id())));
    frame.line(expressions.address(object.id()) + " = " + address + ";");
    for (Step step : recipe.preparation()) {
      history(step)
          .ifPresentOrElse(HistoryLoops::makeCalls, () -> choose(step, false, this::prepare));
    }
  }

  private Optional<HistoryLoops> history(Step step) {
    return CallHistory.of(step, frame::typeOf)
        .map(history -> new HistoryLoops(this, frame, history));
  }

  /** Notes the {@link CppEntry#STEP} of the call that follows. */
  void begin(String step) {
    begin(step, false);
  }

  private void begin(String step, boolean idle) {
    String noted = frame.output(CppEntry.STEP) + " = " + step;
    if (frame.harness.observers.isEmpty()) {
      frame.line(noted + ";");
    } else {
      String hook = ObserverText.step(noted, idle);
      frame.line(idle ? "if (!" + hook + ")" : hook + ";");
    }
  }

  private void prepare(CppCall call) {
    begin(frame.scope().id(call.id()), entry.idle().contains(call.id()));
    frame.line(
        resultOf(call).map(it -> frame.output(it) + " = ").orElse("") + preparation(call) + ";");
  }

  /** The member of the entry's result that gets the value of a preparing call. */
  Optional<String> resultOf(CppCall call) {
    return Optional.ofNullable(entry.earlier().get(call.id())).map(CppEntry.View::member);
  }

  /** The expression for a call that prepares an object. It has a value if tests compare one. */
  String preparation(CppCall call) {
    return frame.thunk(
        resultOf(call).map(it -> FileHarness.abi(frame.outputType(it))).orElse("void"),
        () -> expressions.text(call));
  }

  private static boolean needsStatements(Step step) {
    return step.choices().stream().anyMatch(SetUp::needsStatements);
  }

  static boolean needsStatements(CppCall call) {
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
    boolean selects = step.selector() >= 0;
    if (selects) {
      frame.line("switch (" + frame.input(step.selector()) + ") {");
    }
    for (int i = 0; i < step.choices().size(); i++) {
      CppCall call = step.choices().get(i);
      if (selects) {
        frame.line(
            step.usual()
                ? "case " + Step.SKIP + ": break; default: {"
                : required && i == 0 ? "default: {" : "case " + (i + 1) + ": {");
      }
      if (entry.omitted().contains(call.id())) {
        if (required) {
          frame.bound("true", "a constructor that tests cannot call", "nullptr");
        }
      } else if (required && step.choices().size() == 1) {
        writer.accept(call);
      } else {
        frame.blaming(call, () -> writer.accept(call));
      }
      if (selects) {
        frame.line("} break;");
      }
    }
    if (selects) {
      frame.line("}");
    }
  }
}
