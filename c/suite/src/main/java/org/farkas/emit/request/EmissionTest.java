package org.farkas.emit.request;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.farkas.exec.observe.Accesses;
import org.farkas.exec.observe.Observation;
import org.farkas.model.RunEnd;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.NativeRun;
import org.farkas.testcase.ObservedCall;

/**
 * One test to be written.
 *
 * @param id short and unique in the suite, such as {@code 7}; becomes part of a C name
 * @param title what the test shows, one line
 * @param run what the real program did on the inputs; its values become the expectations
 * @param skipped bytes of the results that mean nothing
 * @param comments what the test is there for, one line each
 * @param oracle what an oracle says of the run, if there is one
 * @param finding what goes wrong in the run, if the test shows a finding
 * @param calls of functions without source in the run, in their order, as far as they are known
 */
public record EmissionTest(
    String id,
    String title,
    InputVector inputs,
    NativeRun run,
    SkippedBytes skipped,
    List<String> comments,
    Optional<OracleCheck> oracle,
    Optional<String> finding,
    List<ObservedCall> calls) {
  public EmissionTest {
    comments = List.copyOf(comments);
    calls = List.copyOf(calls);
  }

  /** A test whose results all mean something. */
  public static EmissionTest of(
      String id, String title, InputVector inputs, NativeRun run, List<String> comments) {
    return new EmissionTest(
        id,
        title,
        inputs,
        run,
        SkippedBytes.NONE,
        comments,
        Optional.empty(),
        Optional.empty(),
        List.of());
  }

  /** Why no program can run the test, if that is so. */
  public Optional<String> obstacle() {
    if (inputs.kind().readsVolatile()) {
      return Optional.of(
          "it needs volatile objects that change between reads; run it with 'farkas replay'");
    }
    return run.end().kind() == RunEnd.Kind.TIMEOUT ? Optional.of("it timed out") : Optional.empty();
  }

  /** The same test as one that shows a finding. */
  public EmissionTest showing(String what) {
    return new EmissionTest(
        id, title, inputs, run, skipped, comments, oracle, Optional.of(what), calls);
  }

  /** The same test with a number for its name, so that a program can hold several forms of it. */
  public EmissionTest numbered(int number) {
    String name = Integer.toString(number);
    return new EmissionTest(name, name, inputs, run, skipped, comments, oracle, finding, calls);
  }

  /** The same test with more comments. */
  public EmissionTest commented(List<String> more) {
    List<String> all = Stream.concat(comments.stream(), more.stream()).toList();
    return new EmissionTest(id, title, inputs, run, skipped, all, oracle, finding, calls);
  }

  /** The same test with results that are not compared. */
  public EmissionTest skipping(SkippedBytes bytes) {
    return new EmissionTest(id, title, inputs, run, bytes, comments, oracle, finding, calls);
  }

  /** The same test with a verdict that is asked for again. */
  public EmissionTest judged(OracleCheck check) {
    return new EmissionTest(
        id, title, inputs, run, skipped, comments, Optional.of(check), finding, calls);
  }

  /** The same test with the calls of its run. */
  public EmissionTest observing(List<ObservedCall> seen) {
    return new EmissionTest(id, title, inputs, run, skipped, comments, oracle, finding, seen);
  }

  /** The same test with all that the machine has seen of its run. */
  public EmissionTest observing(Observation seen) {
    boolean returns = finding.isEmpty() && run.end().kind() == RunEnd.Kind.RETURNED;
    return observing(seen.calls()).skipping(skipped.observing(seen.end().filter(_ -> returns)));
  }

  /** Whether the test asserts something that only the machine has seen. */
  public boolean isObserved() {
    return skipped.observed().isPresent()
        || calls.stream().anyMatch(call -> !call.values().isEmpty());
  }

  /** The same test without that. */
  public EmissionTest unobserved() {
    return observing(calls.stream().map(ObservedCall::withoutArguments).toList())
        .skipping(skipped.observing(Optional.empty()));
  }

  public Accesses accesses() {
    return skipped.observed().map(Observation.End::accesses).orElse(Accesses.NONE);
  }

  /** The calls of one function, in their order. */
  public List<ObservedCall> callsOf(String function) {
    return calls.stream().filter(call -> call.function().equals(function)).toList();
  }
}
