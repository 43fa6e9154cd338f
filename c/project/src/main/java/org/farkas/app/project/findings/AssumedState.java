package org.farkas.app.project.findings;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.farkas.exec.machine.Machine;
import org.farkas.exec.machine.PathEnd;
import org.farkas.exec.semantics.UndefinedKind;
import org.farkas.search.Finding;
import org.farkas.search.confirm.Faults;
import org.farkas.source.CType;
import org.farkas.source.SourceModel;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.ObjectValue;
import org.farkas.testcase.PointerSlot;
import org.farkas.testcase.PointerTarget;
import org.farkas.testcase.ScalarCell;
import org.farkas.testcase.SeedFit;
import org.farkas.testcase.calls.PreparedInputs;
import org.farkas.testcase.scenario.Scenario;
import org.jspecify.annotations.NullMarked;

/** Tells whether a fault depends on variables or structures that its test assigns. */
@NullMarked
final class AssumedState {
  static final long MAX_INSTRUCTIONS = 1_000_000;

  private AssumedState() {}

  /**
   * The test is simplified, so a value that is not zero matters. Whether the zeros matter shows
   * when they are replaced by ones.
   */
  static boolean isNeededBy(Finding finding, Set<Integer> ordinary, Machine machine) {
    InputVector inputs = finding.inputs();
    InputVector ones = inputs;
    for (InputObject object : reachable(inputs)) {
      if (isState(object) && !ordinary.contains(object.id())) {
        ObjectValue value = inputs.values().get(object.id());
        if (!isZero(value)) {
          return true;
        }
        byte[] bytes = value.bytes();
        ScalarCell.of(object).forEach(cell -> cell.put(bytes, 1));
        value = new ObjectValue(bytes, value.pointers());
        for (PointerSlot slot : object.slots()) {
          value =
              slot.set(
                  value,
                  slot.choices().stream()
                      .filter(AssumedState::isValid)
                      .findFirst()
                      .orElse(new PointerTarget.Null()));
        }
        ones = ones.withValue(object.id(), value);
      }
    }
    return !ones.equals(inputs) && !repeats(finding, ones, machine);
  }

  /**
   * Whether a buffer also overflows while the variables have their initial values. Other faults may
   * then only mean that the module must be initialised first.
   */
  static boolean overrunsAtStart(Finding finding, SourceModel source, Machine machine) {
    Scenario all =
        finding.kind().equals(UndefinedKind.OUT_OF_BOUNDS.label())
            ? Scenario.of(finding.inputs(), source).orElse(null)
            : null;
    if (all == null || all.variables().isEmpty()) {
      return false;
    }
    try {
      InputVector atStart =
          new Scenario(
                  all.operations(),
                  new LinkedHashMap<>(),
                  all.surroundings(),
                  all.objects(),
                  all.stubs(),
                  all.failingAllocations(),
                  all.stop())
              .inputs(finding.inputs().layout(), source);
      return repeats(finding, atStart, machine)
          && !isNeededBy(
              new Finding(
                  finding.kind(), finding.where(), finding.message(), atStart, finding.run()),
              Set.of(),
              machine);
    } catch (SeedFit.Misfit _) {
      return false;
    }
  }

  /** Whether the machine stops at an unsupported construct before the fault. */
  static boolean isBeyond(Finding finding, Machine machine) {
    return finding.kind().equals(Faults.REPORTED)
        || course(finding.inputs(), machine).end() instanceof PathEnd.Unsupported;
  }

  /** Whether other inputs have the same fault. */
  static boolean repeats(Finding finding, InputVector inputs, Machine machine) {
    PathEnd end = course(inputs, machine).end();
    return end instanceof PathEnd.Aborted aborted
        ? aborted.where().equals(finding.where())
        : end instanceof PathEnd.Undefined fault
            && fault.where().equals(finding.where())
            && fault.kind().label().equals(finding.kind());
  }

  static Machine.Course course(InputVector inputs, Machine machine) {
    return machine.course(inputs, MAX_INSTRUCTIONS);
  }

  private static boolean isZero(ObjectValue value) {
    return value.pointers().values().stream().allMatch(PointerTarget.Null.class::isInstance)
        && IntStream.range(0, value.sizeBytes()).allMatch(i -> value.byteAt(i) == 0);
  }

  private static boolean isValid(PointerTarget target) {
    return target instanceof PointerTarget.Into || target instanceof PointerTarget.Function;
  }

  private static boolean isState(InputObject object) {
    return object.origin() instanceof InputObject.Global
        || object.origin() instanceof InputObject.Fixed
        || (object.elementType() instanceof CType.Record && !object.isBlank());
  }

  /** The objects of the layout that the test sets up. */
  static List<InputObject> reachable(InputVector inputs) {
    Set<Integer> unused = PreparedInputs.unused(inputs);
    Set<Integer> ids = new HashSet<>();
    List<InputObject> found = new ArrayList<>();
    inputs.layout().objects().stream()
        .filter(
            each -> !(each.origin() instanceof InputObject.Pointee) && !unused.contains(each.id()))
        .filter(each -> !(each.origin() instanceof InputObject.InitialVariable))
        .forEach(found::add);
    found.forEach(each -> ids.add(each.id()));
    for (int i = 0; i < found.size(); i++) {
      for (PointerTarget target : inputs.values().get(found.get(i).id()).pointers().values()) {
        if (target instanceof PointerTarget.Into into && ids.add(into.object())) {
          found.add(inputs.object(into.object()));
        }
      }
    }
    return found;
  }
}
