package org.farkas.testcase.calls;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.farkas.source.CppArgument;
import org.farkas.source.CppArgument.Instance;
import org.farkas.source.CppArgument.Recipe;
import org.farkas.source.CppArgument.Step;
import org.farkas.source.CppCall;
import org.farkas.source.CppEntry;
import org.farkas.source.FunctionInfo;
import org.farkas.source.SourceModel;
import org.farkas.source.cpp.HiddenAccess;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.InputVector;
import org.jspecify.annotations.NullMarked;

/**
 * The objects and calls that the inputs of a C++ test select in its {@link CppEntry}. No other
 * class decodes the selectors of an entry.
 */
@NullMarked
public record SelectedCalls(CppEntry entry, InputVector inputs) {
  /** Empty for the inputs of a function without an entry, such as one of C. */
  public static Optional<SelectedCalls> of(SourceModel source, InputVector inputs) {
    return source
        .function(inputs.layout().function())
        .flatMap(FunctionInfo::entry)
        .map(entry -> new SelectedCalls(entry, inputs));
  }

  /** The value of an argument's selector; 0 if it has none. */
  public long value(CppArgument argument) {
    return value(argument.selector());
  }

  /** The arguments from which the test builds this one. */
  public List<CppArgument> parts(CppArgument argument) {
    return argument.parts(value(argument));
  }

  /** The number of elements that an array gets. */
  public int count(CppArgument array) {
    int capacity = array.alternatives() - 1;
    return array.selector() < 0 ? capacity : (int) Math.min(capacity, value(array));
  }

  /** Whether the test passes no function. */
  public boolean isEmpty(CppArgument.Callback callback) {
    return value(callback) == 1;
  }

  /** Whether the test chooses a null pointer instead of an object. */
  public boolean isNull(Instance object) {
    return object.passing().nullable() && value(object) == Instance.NULL;
  }

  /** The id of the instance that the test passes for this one. */
  public int passed(Instance object) {
    return object.same() >= 0 && value(object) == Instance.SAME ? object.same() : object.id();
  }

  /** How the test builds an object; empty if it passes null or another object. */
  public Optional<Recipe> recipe(Instance object) {
    long index = value(object);
    return isNull(object) || passed(object) != object.id()
        ? Optional.empty()
        : object.recipes().stream().skip(index < object.recipes().size() ? index : 0).findFirst();
  }

  /** The call that constructs the object of a recipe. */
  public CppCall construction(Recipe recipe) {
    return call(recipe.construction()).orElse(recipe.construction().choices().getFirst());
  }

  /** The calls that follow that construction. */
  public List<CppCall> preparation(Recipe recipe) {
    return recipe.preparation().stream().flatMap(step -> call(step).stream()).toList();
  }

  /** The call that a step makes. It makes none that the compiler has refused. */
  public Optional<CppCall> call(Step step) {
    long value = value(step.selector());
    long number = step.selector() < 0 || (step.usual() && value != Step.SKIP) ? 1 : value;
    return number >= 1 && number <= step.choices().size()
        ? Optional.of(step.choices().get((int) number - 1))
            .filter(call -> !entry.omitted().contains(call.id()))
        : Optional.empty();
  }

  /** The steps with which the test changes its finished objects before the unit gets them. */
  public List<Step> earlierSteps() {
    return steps(entry.unit()).filter(Step::isEarlier).toList();
  }

  /** The steps whose calls prepare the arguments of a call. */
  private Stream<Step> steps(CppCall call) {
    return call.inOrder().stream().flatMap(this::steps);
  }

  private Stream<Step> steps(CppArgument argument) {
    return argument instanceof Instance object
        ? recipe(object).stream().flatMap(this::steps)
        : parts(argument).stream().flatMap(this::steps);
  }

  private Stream<Step> steps(Recipe recipe) {
    List<Step> all = new ArrayList<>(steps(construction(recipe)).toList());
    for (Step step : recipe.preparation()) {
      call(step).ifPresent(call -> Stream.concat(steps(call), Stream.of(step)).forEach(all::add));
    }
    return all.stream();
  }

  /** Whether the test sets private members, as {@code --private-access} allows. */
  public boolean setsPrivateMembers() {
    return inputs.layout().objects().stream()
        .filter(each -> each.name().endsWith(HiddenAccess.SELECTOR))
        .anyMatch(
            each -> each.origin() instanceof InputObject.Parameter(int index) && value(index) == 1);
  }

  /** Whether it does that, or calls a private method. */
  public boolean needsPrivateAccess() {
    return setsPrivateMembers() || HiddenAccess.isPrivate(entry.unit().callee());
  }

  /** The same with another call for a step. The calls count from 1. */
  public SelectedCalls with(Step step, int call) {
    int id = inputs.parameter(step.selector()).id();
    return new SelectedCalls(
        entry, inputs.withValue(id, inputs.values().get(id).withBits(0, Byte.SIZE, call)));
  }

  /** The same without the call of a step that has a selector. */
  public SelectedCalls without(Step step) {
    return with(step, step.usual() ? Step.SKIP : 0);
  }

  private long value(int selector) {
    return selector < 0
        ? 0
        : inputs.values().get(inputs.parameter(selector).id()).bits(0, Byte.SIZE);
  }
}
