package org.farkas.strategy.strengthen;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.farkas.base.Budget;
import org.farkas.base.reduce.Reducer;
import org.farkas.search.shrink.InputCell;
import org.farkas.search.shrink.UnplannedObjects;
import org.farkas.source.CType;
import org.farkas.source.CppStub;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.ScalarCell;
import org.farkas.testcase.StubCall;
import org.jspecify.annotations.NullMarked;

/**
 * Removes what a C++ test plans for its stubs without need: outputs, and members of results, that
 * change nothing which it covers, asserts or kills. Each takes a line or two.
 */
@NullMarked
final class StubPlanReduction {
  /**
   * A part of a plan.
   *
   * @param cell the member of a result that becomes zero; empty for an output that is not written
   */
  private record Part(int object, Optional<ScalarCell> cell) {}

  private final Judge judge;
  private final Suite suite;
  private final Suite.Test test;
  private final Budget budget;
  private final InputVector inputs;

  StubPlanReduction(Judge judge, Suite suite, Suite.Test test, Budget budget) {
    this.judge = judge;
    this.suite = suite;
    this.test = test;
    this.budget = budget;
    this.inputs = test.baseline.inputs;
  }

  /** Kills take many runs to check, so each part is checked for them only if all together fail. */
  void run() {
    List<Part> idle = removable(parts(), this::isAlike);
    if (!idle.isEmpty() && !replace(idle)) {
      List<Part> fewer = removable(idle, each -> isAlike(each) && suite.keeps(test, each));
      if (!fewer.isEmpty()) {
        replace(fewer);
      }
    }
  }

  private boolean replace(List<Part> removed) {
    return suite.replace(test, UnplannedObjects.removed(without(removed)));
  }

  private List<Part> parts() {
    List<Part> parts = new ArrayList<>();
    for (StubCall call : inputs.stubCalls()) {
      if (call.function().startsWith(CppStub.PREFIX)) {
        call.result().ifPresent(id -> parts.addAll(members(id)));
        call.outputs().tailMap(0).values().stream()
            .filter(id -> inputs.object(id).slots().isEmpty())
            .forEach(id -> parts.add(new Part(id, Optional.empty())));
      }
    }
    return parts;
  }

  private List<Part> members(int id) {
    InputObject object = inputs.object(id);
    return (object.elementType() instanceof CType.Record
            ? ScalarCell.of(object)
            : List.<ScalarCell>of())
        .stream()
            .filter(cell -> cell.bitWidth() <= Long.SIZE && cell.get(inputs.values().get(id)) != 0)
            .map(cell -> new Part(id, Optional.of(cell)))
            .toList();
  }

  /** Those of the parts that can go. */
  private List<Part> removable(List<Part> parts, Predicate<InputVector> holds) {
    List<Part> removed = new ArrayList<>();
    Reducer.inHalves(
        parts,
        more ->
            budget.exhausted()
                || (holds.test(without(Stream.concat(removed.stream(), more.stream()).toList()))
                    && removed.addAll(more)));
    return removed;
  }

  private boolean isAlike(InputVector other) {
    return judge.baseline(other).filter(run -> judge.assertSame(test.baseline, run)).isPresent()
        && test.entry.course(other).filter(test.course::equals).isPresent();
  }

  /** The objects keep their ids, so that runs can be compared. */
  private InputVector without(List<Part> parts) {
    InputVector result = inputs;
    Set<Integer> outputs = new HashSet<>();
    for (Part part : parts) {
      if (part.cell().isPresent()) {
        result = new InputCell(part.object(), part.cell().get()).with(result, 0);
      } else {
        outputs.add(part.object());
      }
    }
    List<StubCall> calls = new ArrayList<>();
    for (StubCall call : inputs.stubCalls()) {
      SortedMap<Integer, Integer> rest = new TreeMap<>(call.outputs());
      rest.values().removeAll(outputs);
      calls.add(new StubCall(call.function(), call.call(), call.result(), rest));
    }
    return result.withStubCalls(calls);
  }
}
