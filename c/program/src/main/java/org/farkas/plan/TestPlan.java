package org.farkas.plan;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.scenario.Scenario;

/**
 * A test before it is printed: its inputs with the plans of its stubs, and its checks. The printers
 * write these checks, and strengthening tries them on the runs of mutants.
 *
 * @param checks the {@linkplain StubRole#COMMAND commands} that have none must not be called
 */
public record TestPlan(InputVector inputs, List<Check> checks, TestPlanner planner) {
  /**
   * The checks of its C++ objects. Only a recording observes these, so {@link #failsIn} predicts
   * them by {@link Check.Variable}.
   *
   * @param watched the topics that the function's tests change
   * @param early whether it is one of the first tests of its function. Only these compare the
   *     private members that no test changes, because the others would repeat them.
   */
  public List<CppCheck> parts(RecordedObjects objects, Set<String> watched, boolean early) {
    boolean hasOutput =
        checks(Check.State.class)
            .anyMatch(it -> !it.expected().value().equals(inputs.values().get(it.object().id())));
    return planner.objectParts(inputs, hasOutput).chosen(objects, watched, early);
  }

  /** For a C++ test that has no other check: the unit leaves its object as it is. */
  public List<CppCheck> unchangedParts(RecordedObjects objects) {
    return ObjectParts.lastResort(objects);
  }

  /** The calls, values and stub plans by name; empty if the source lacks the test's entry. */
  public Optional<Scenario> scenario() {
    return Scenario.of(inputs, planner.source());
  }

  /** Stays the same when the expected values change; see {@link Scenario#id}. */
  public Optional<String> id() {
    return scenario().map(Scenario::id);
  }

  /** The checks of one kind, in their order. */
  public <T extends Check> Stream<T> checks(Class<T> kind) {
    return checks.stream().filter(kind::isInstance).map(kind::cast);
  }

  /** The expected contents of the objects that the test checks, by their ids. */
  public Map<Integer, ObservedValue> states() {
    return checks(Check.State.class)
        .collect(Collectors.toMap(each -> each.object().id(), Check.State::expected));
  }

  public StubRole roleOf(String stub) {
    return planner.roleOf(stub, inputs);
  }

  /** Whether the test fails if its inputs give this run. */
  public boolean failsIn(Outcome run) {
    return checks.stream().anyMatch(each -> each.failsIn(run))
        || (checksCalls() && run.callCounts().keySet().stream().anyMatch(this::isUnexpected));
  }

  private boolean checksCalls() {
    return checks(Check.Ends.class).allMatch(each -> TestPlanner.goesOnAfter(each.end()));
  }

  private boolean isUnexpected(String stub) {
    return checks(Check.Command.class).noneMatch(each -> each.stub().equals(stub))
        && roleOf(stub) == StubRole.COMMAND;
  }
}
