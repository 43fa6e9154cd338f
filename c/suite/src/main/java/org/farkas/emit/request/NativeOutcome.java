package org.farkas.emit.request;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.farkas.exec.observe.Observation;
import org.farkas.model.RunEnd;
import org.farkas.plan.ObservedValue;
import org.farkas.plan.Outcome;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.ObjectValue;
import org.farkas.testcase.ObservedCall;
import org.jspecify.annotations.NullMarked;

/**
 * The native run of a test, completed by what the machine has seen of it.
 *
 * @param withSetUp whether the stub calls of the test's set-up count
 */
@NullMarked
public record NativeOutcome(EmissionTest test, boolean withSetUp) implements Outcome {
  @Override
  public RunEnd end() {
    return test.run().end();
  }

  @Override
  public Optional<ObservedValue> result() {
    return test.run().returned().map(test.skipped().ofReturned()::applied);
  }

  @Override
  public Optional<ObservedValue> object(InputObject object) {
    List<ObjectValue> after = test.run().after();
    return object.id() < after.size()
        ? Optional.of(test.skipped().ofObject(object.id()).applied(after.get(object.id())))
        : object.variable().flatMap(this::variable);
  }

  @Override
  public Optional<ObservedValue> variable(String name) {
    return Optional.ofNullable(test.run().variables().get(name))
        .map(test.skipped().ofVariable(name)::applied);
  }

  @Override
  public Set<String> variables() {
    return test.run().variables().keySet();
  }

  @Override
  public Optional<Observation.End> details() {
    return test.skipped().observed();
  }

  @Override
  public Optional<String> printed() {
    return details().flatMap(Observation.End::printed);
  }

  @Override
  public Map<String, Integer> callCounts() {
    Map<String, Integer> counts = new TreeMap<>(test.run().stubCalls());
    // Only the machine counts the calls of weak functions.
    test.calls()
        .forEach(it -> counts.computeIfAbsent(it.function(), stub -> test.callsOf(stub).size()));
    counts.replaceAll((stub, count) -> count - test.callsOf(stub).size() + callsOf(stub).size());
    counts.values().removeIf(count -> count == 0);
    return counts;
  }

  @Override
  public Optional<List<String>> callOrder() {
    return details()
        .map(
            _ ->
                test.calls().stream()
                    .filter(it -> withSetUp || !it.setUp())
                    .map(ObservedCall::function)
                    .toList());
  }

  @Override
  public List<ObservedCall> callsOf(String stub) {
    return test.callsOf(stub).stream().filter(call -> withSetUp || !call.setUp()).toList();
  }
}
