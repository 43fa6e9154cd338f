package org.farkas.search.confirm;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.farkas.exec.machine.MutantRuns;
import org.farkas.exec.machine.PathEnd;
import org.farkas.exec.machine.Snapshot;
import org.farkas.exec.observe.Observation;
import org.farkas.model.RunEnd;
import org.farkas.plan.ObservedValue;
import org.farkas.plan.Outcome;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.ObservedCall;
import org.jspecify.annotations.NullMarked;

/** A run in the machine that has ended without a fault, as checks see it. */
@NullMarked
public record MachineOutcome(MutantRuns.Run run) implements Outcome {
  @Override
  public RunEnd end() {
    return switch (run.result().end()) {
      case PathEnd.Returned _ -> RunEnd.RETURNED;
      case PathEnd.Exited it -> new RunEnd(RunEnd.Kind.EXITED, it.code() & 0xff);
      case PathEnd.Cut _ -> RunEnd.STOPPED;
      case PathEnd.Aborted _ -> new RunEnd(RunEnd.Kind.ABORTED, 0);
      case PathEnd.Undefined _, PathEnd.Unsupported _, PathEnd.Bound _, PathEnd.Approximate _ ->
          throw new IllegalStateException("a fault has no checks");
    };
  }

  @Override
  public Optional<ObservedValue> result() {
    return run.result()
        .returned()
        .map(it -> observed(it, details().flatMap(Observation.End::returned)));
  }

  @Override
  public Optional<ObservedValue> object(InputObject object) {
    List<Snapshot> after = run.result().after();
    return object.id() < after.size()
        ? Optional.of(
            observed(after.get(object.id()), details().map(end -> end.objects().get(object.id()))))
        : object.variable().flatMap(this::variable);
  }

  @Override
  public Optional<ObservedValue> variable(String name) {
    return Optional.ofNullable(run.result().variables().get(name))
        .map(it -> observed(it, Optional.empty()));
  }

  private static ObservedValue observed(Snapshot snapshot, Optional<ObservedCall.Contents> detail) {
    return new ObservedValue(snapshot.value(), snapshot.unknownBytes(), detail);
  }

  @Override
  public Set<String> variables() {
    return run.result().variables().keySet();
  }

  @Override
  public Optional<Observation.End> details() {
    return run.end();
  }

  @Override
  public Optional<String> printed() {
    return run.printed();
  }

  @Override
  public Map<String, Integer> callCounts() {
    Map<String, Integer> counts = new TreeMap<>();
    run.calls().forEach(call -> counts.merge(call.function(), 1, Integer::sum));
    return counts;
  }

  @Override
  public Optional<List<String>> callOrder() {
    return Optional.of(run.calls().stream().map(ObservedCall::function).toList());
  }

  @Override
  public List<ObservedCall> callsOf(String stub) {
    return run.calls().stream().filter(call -> call.function().equals(stub)).toList();
  }
}
