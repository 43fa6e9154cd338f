package org.farkas.jvm.suite;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.criteria.names.Contrast;
import org.farkas.jvm.agent.Messages;
import org.farkas.jvm.oracle.Check;
import org.farkas.jvm.oracle.Observation;
import org.farkas.jvm.oracle.View;
import org.farkas.jvm.search.Candidate;
import org.farkas.jvm.sequence.Operation;
import org.farkas.jvm.sequence.Sequence;
import org.farkas.jvm.sequence.Step;
import org.jspecify.annotations.NullMarked;

/**
 * A test that is ready to be written.
 *
 * @param sequence its steps, followed by the observers that its checks need
 * @param regular the number of steps before the observers
 * @param spare further checks that hold, for mutants that the others do not show
 * @param changes by the key of a circumstance, what becomes of the test without it
 * @param fault whether it belongs to the findings
 * @param erased whether to write raw types, because the compiler refused the generic ones
 */
@NullMarked
record TestCase(
    Candidate run,
    Sequence sequence,
    int regular,
    List<Check> checks,
    Observation.Assertions spare,
    Map<String, Contrast.Change> changes,
    boolean fault,
    boolean erased) {

  /** A test without assertions. */
  static TestCase of(Candidate run, boolean fault) {
    return new TestCase(
        run,
        run.sequence(),
        run.sequence().size(),
        List.of(),
        new Observation.Assertions(run.sequence(), List.of()),
        Map.of(),
        fault,
        false);
  }

  /** The call that the test is about. */
  Step last() {
    return sequence.steps().get(regular - 1);
  }

  /** Whether it expects neither a value nor a failure of its last call. */
  boolean assertsNothing() {
    return checks.isEmpty() && run.thrown().isEmpty() && !run.crashes();
  }

  /** Whether it is a test of {@code hashCode} whose assertion makes the last call. */
  boolean comparesHashes() {
    return last().operation().name().equals("hashCode")
        && written().steps().stream().anyMatch(View::comparesHashes);
  }

  /** The run whose result {@link #passesIn} judges. */
  Messages.Run request(long fuel) {
    return new Messages.Run(sequence.calls(), fuel, regular);
  }

  /** Whether the written test would pass in a run. Only the compiled test can confirm it. */
  boolean passesIn(Messages.Result result) {
    return endsAlike(result)
        && checks.stream()
            .allMatch(each -> each.expected().accepts(each.actualIn(result, regular)));
  }

  /** Whether a run returns or throws as the first one did. */
  boolean endsAlike(Messages.Result result) {
    Candidate again = new Candidate(sequence, result);
    return result.end() == Objects.requireNonNull(run.result()).end()
        && result.completed() == regular - (again.thrown().isPresent() ? 1 : 0)
        && again
            .thrown()
            .map(Messages.Thrown::type)
            .equals(run.thrown().map(Messages.Thrown::type));
  }

  /** The steps that are written: the regular ones, and the observers that the checks need. */
  Sequence written() {
    Set<Integer> ids =
        IntStream.concat(IntStream.range(0, regular), checks.stream().mapToInt(Check::step))
            .mapToObj(index -> sequence.steps().get(index).id())
            .collect(Collectors.toSet());
    return sequence.retaining(each -> ids.contains(each.id()));
  }

  /** The step of a check, and the steps that it needs. */
  List<Step> neededBy(Check check) {
    return sequence.retaining(sequence.steps().get(check.step())::equals).steps();
  }

  /** Whether a check is made on a step, or names its result. */
  boolean isChecked(Step step) {
    int index = sequence.indexOf(step.id());
    return checks.stream().anyMatch(each -> each.step() == index || each.mentions(index));
  }

  TestCase with(Sequence observed, List<Check> others) {
    return new TestCase(run, observed, regular, others, spare, changes, fault, erased);
  }

  TestCase with(Observation.Result observed) {
    Observation.Assertions chosen = observed.chosen();
    return new TestCase(
        run, chosen.sequence(), regular, chosen.checks(), observed.spare(), changes, fault, erased);
  }

  /** The test with one of its spare checks. */
  TestCase with(Check extra) {
    Sequence all = spare.sequence();
    Step observer = all.steps().get(extra.step());
    Sequence longer =
        all.retaining(each -> each.equals(observer) || sequence.steps().contains(each));
    List<Check> more =
        Stream.concat(
                checks.stream().map(each -> each.moved(sequence, longer)),
                Stream.of(extra.moved(all, longer)))
            .distinct()
            .toList();
    return with(longer, more);
  }

  TestCase with(Map<String, Contrast.Change> found) {
    return new TestCase(run, sequence, regular, checks, spare, found, fault, erased);
  }

  TestCase without(Check check) {
    return with(sequence, checks.stream().filter(each -> !each.equals(check)).toList());
  }

  TestCase withRawTypes() {
    return new TestCase(run, sequence, regular, checks, spare, changes, fault, true);
  }

  /** The exceptions that its statements declare, except the one in {@code assertThrows}. */
  Stream<Class<?>> declaredExceptions(boolean lambdas) {
    return written().steps().stream()
        .filter(step -> step.id() != last().id() || run.thrown().isEmpty() || !lambdas)
        .flatMap(
            step ->
                View.of(step).isEmpty() || View.FUTURE_VALUE.is(step) || View.FILE_TEXT.is(step)
                    ? step.declaredExceptions()
                    : ofVerification(step));
  }

  private Stream<Class<?>> ofVerification(Step view) {
    return Stream.of(view)
        .filter(View.CALLS::is)
        .map(each -> sequence.objectOf(each).operation())
        .filter(Operation::isMock)
        .flatMap(mock -> mock.fakedMethod(View.calledMethod(view)).stream())
        .flatMap(method -> Stream.of(method.getExceptionTypes()));
  }
}
