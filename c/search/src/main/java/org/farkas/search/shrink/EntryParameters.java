package org.farkas.search.shrink;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;
import org.farkas.source.CType;
import org.farkas.source.CppArgument;
import org.farkas.source.CppArgument.Instance;
import org.farkas.source.CppArgument.Recipe;
import org.farkas.source.CppArgument.Step;
import org.farkas.source.CppCall;
import org.farkas.source.CppStub;
import org.farkas.source.SourceModel;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.calls.InputRole;
import org.farkas.testcase.calls.SelectedCalls;
import org.jspecify.annotations.NullMarked;

/**
 * The parameters of a C++ entry that one test uses, by the ids of their objects. Most parameters
 * belong to calls that its selectors do not choose.
 */
@NullMarked
public final class EntryParameters {

  private final InputVector inputs;
  private final Optional<SelectedCalls> selection;

  /** By the index of a parameter, the id of its object. */
  private final Map<Integer, Integer> objects = new HashMap<>();

  private final List<Integer> used = new ArrayList<>();

  private final Map<Integer, List<Long>> choices = new HashMap<>();

  /** The selectors and lengths that the entry reads, also those without a choice. */
  private final Map<Integer, InputRole> roles = new HashMap<>();

  private final List<Step> pointless = new ArrayList<>();
  private final Set<Integer> outputs = new HashSet<>();

  /** Inputs of other entries than those of C++ have no selectors. */
  public EntryParameters(SourceModel source, InputVector inputs) {
    this.inputs = inputs;
    this.selection = SelectedCalls.of(source, inputs);
    for (InputObject each : inputs.layout().objects()) {
      if (each.origin() instanceof InputObject.Parameter(int index)) {
        objects.put(index, each.id());
      }
    }
    selection.ifPresent(it -> add(it.entry().unit()));
  }

  /** Whether the inputs are those of a C++ entry. */
  public boolean isEntry() {
    return selection.isPresent();
  }

  /** The values, and the selectors that have a choice. The unit's own arguments are first. */
  public List<Integer> used() {
    return used;
  }

  /** The values that a used selector can take; empty for any other object. */
  public List<Long> choices(int id) {
    return choices.getOrDefault(id, List.of());
  }

  /** The role of a number. Entries build the results of stubs from selectors too. */
  public InputRole role(InputCell cell) {
    InputObject object = inputs.object(cell.object());
    if (object.origin() instanceof InputObject.StubResult result) {
      boolean built =
          CppStub.makesChoice(result.function()) || !(object.elementType() instanceof CType.Int);
      return built && cell.cell().type().equals(CppArgument.SELECTOR)
          ? InputRole.SELECTOR
          : InputRole.VALUE;
    }
    return roles.getOrDefault(object.id(), InputRole.of(object));
  }

  /** Whether an input is a value that the test shows: no selector or unused parameter. */
  public boolean isArgument(InputObject object) {
    return switch (object.origin()) {
      case InputObject.Pointee pointee -> isArgument(inputs.object(pointee.owner()));
      case InputObject.Parameter _ when isEntry() ->
          used.contains(object.id()) && !choices.containsKey(object.id());
      default -> true;
    };
  }

  /** Whether it is a parameter that the test does not use, or belongs to one. */
  boolean isIdle(InputObject object) {
    return switch (object.origin()) {
      case InputObject.Pointee pointee -> isIdle(inputs.object(pointee.owner()));
      case InputObject.Parameter _ ->
          isEntry() && !used.contains(object.id()) && !roles.containsKey(object.id());
      default -> false;
    };
  }

  /** The steps with calls such as {@code init()} that go to a fake, or repeat the unit. */
  List<Step> pointlessCalls() {
    return pointless;
  }

  private void add(CppCall call) {
    call.inOrder().forEach(this::add);
  }

  private void add(CppArgument argument) {
    switch (argument) {
      case Instance it -> {
        List<Long> values = upTo(it.recipes().size() - 1);
        if (it.passing().nullable()) {
          values.add((long) Instance.NULL);
        }
        note(it.selector(), values);
        selected().recipe(it).ifPresent(this::add);
      }
      default -> {
        use(argument.parameter());
        note(argument.selector(), upTo(argument.alternatives() - 1));
        selected().parts(argument).forEach(this::add);
        if (argument instanceof CppArgument.Length || argument instanceof CppArgument.Listed) {
          roles.replace(objects.get(argument.selector()), InputRole.LENGTH);
        }
      }
    }
  }

  private void add(Recipe recipe) {
    Step construction = recipe.construction();
    List<Long> constructors = upTo(construction.choices().size());
    constructors.remove(1); // 0 means the first, too
    note(construction.selector(), constructors);
    add(selected().construction(recipe));
    for (Step step : recipe.preparation()) {
      note(step.selector(), step.usual() ? List.of() : upTo(step.choices().size()));
      Optional<CppCall> call = selected().call(step);
      int before = used.size();
      call.ifPresent(this::add);
      if (call.filter(it -> it.form() == CppCall.Form.ASSIGNMENT).isPresent() && isOutput(recipe)) {
        outputs.addAll(used.subList(before, used.size()));
      }
      String unit = selected().entry().unit().callee();
      if (step.usual()
          && step.selector() >= 0
          && call.filter(it -> recipe.fake() || it.callee().equals(unit)).isPresent()) {
        pointless.add(step);
      }
    }
  }

  private boolean isOutput(Recipe recipe) {
    CppCall unit = selected().entry().unit();
    return unit.arguments().stream()
        .skip(unit.hasReceiver() ? 1 : 0)
        .anyMatch(
            each ->
                each instanceof Instance it
                    && it.recipes().contains(recipe)
                    && it.passing().parameterType().matches("(?!const ).*[^&][&*]"));
  }

  /** Whether an object is a member of an argument that the unit may fill. */
  public boolean belongsToOutput(int id) {
    return outputs.contains(id);
  }

  private void use(int parameter) {
    Optional.ofNullable(objects.get(parameter))
        .filter(id -> !used.contains(id))
        .ifPresent(used::add);
  }

  private SelectedCalls selected() {
    return selection.orElseThrow();
  }

  /** Notes a selector and its values. One without a choice does not count as used. */
  private void note(int selector, List<Long> values) {
    Integer object = objects.get(selector);
    if (object == null) {
      return;
    }
    roles.put(object, InputRole.SELECTOR);
    if (values.size() > 1 && choices.put(object, values) == null) {
      used.add(object);
    }
  }

  private static List<Long> upTo(int last) {
    return new ArrayList<>(LongStream.rangeClosed(0, last).boxed().toList());
  }
}
