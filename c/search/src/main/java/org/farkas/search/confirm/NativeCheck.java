package org.farkas.search.confirm;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.farkas.base.SourceSpan;
import org.farkas.exec.machine.ConcreteRun;
import org.farkas.exec.machine.PathEnd;
import org.farkas.exec.machine.UnfaithfulStub;
import org.farkas.exec.semantics.UndefinedKind;
import org.farkas.model.RunEnd;
import org.farkas.schedule.OptionalStep;
import org.farkas.search.Candidate;
import org.farkas.search.Effort;
import org.farkas.search.UnitTask;
import org.farkas.search.UnknownBytes;
import org.farkas.search.shrink.InputPointer;
import org.farkas.source.cpp.ConsoleInput;
import org.farkas.source.language.Language;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.NativeRun;
import org.farkas.testcase.PointerSlot;
import org.farkas.testcase.SanitizedRun;
import org.farkas.trace.Trace;
import org.jspecify.annotations.NullMarked;

/**
 * Stands in for the machine where it cannot finish a run. The inputs run several times under
 * sanitizers, with other uninitialised memory, addresses, times and random numbers. They are clean
 * if all runs return on the path of the plain native run. Not thread-safe.
 */
@NullMarked
public final class NativeCheck {
  private static final int VARIATIONS = 3;

  /** A branch on a random bit is noticed in all but one of 4,096 cases. */
  private static final int VARIATIONS_OF_ENVIRONMENT = 12;

  private static final int MOST_NULL_POINTERS = 8;

  /** SIGILL: the run has reached a bound of its entry. */
  private static final RunEnd TRAPPED = new RunEnd(RunEnd.Kind.CRASHED, 4);

  private final UnitTask task;
  private boolean needed;

  public NativeCheck(UnitTask task) {
    this.task = task;
  }

  /** Whether a native run has gone on where the machine could not. */
  boolean needed() {
    return needed;
  }

  /** The machine's run, or what the sanitizers say of the whole run if the machine stops early. */
  ConcreteRun continued(InputVector inputs, NativeRun run, ConcreteRun concrete) {
    int predicted = Math.min(concrete.trace().size(), concrete.vouchedWords());
    if (!takesOver(task, concrete.end(), inputs)
        || concrete.completed().isPresent()
        || concrete.trace().commonPrefix(run.trace()) < predicted
        || crashesThere(run, concrete)
        || !canCheck(inputs, run)) {
      return concrete;
    }
    needed = true;
    return OptionalStep.get(
            "the build with sanitizers", task.progress(), () -> checked(inputs, run, concrete))
        .orElse(concrete);
  }

  /** A function or variable without a definition has the address 0, which needs no sanitizer. */
  private static boolean crashesThere(NativeRun run, ConcreteRun concrete) {
    return run.end().kind() == RunEnd.Kind.CRASHED && run.trace().size() == concrete.trace().size();
  }

  /** In C, a run that is too long, or depends on an address or a device, stays with the machine. */
  static boolean takesOver(UnitTask task, PathEnd end, InputVector inputs) {
    return task.source().language().has(Language.Trait.CLASS_LIBRARY)
        ? stopsEarly(end, inputs)
        : end instanceof PathEnd.Unsupported it
            && it.runsNatively()
            && !task.function().type().variadic();
  }

  /** Whether the machine's own limits end a run, and nothing in the run is wrong. */
  public static boolean stopsEarly(PathEnd end, InputVector inputs) {
    return switch (end) {
      case PathEnd.Unsupported unsupported ->
          !unsupported.readsUnwrittenOutput() && !unsupported.readsMissingArgument();
      case PathEnd.Approximate _ -> !hasUnalignedBuffer(inputs);
      case PathEnd.Cut cut ->
          cut.limit() == PathEnd.Limit.INSTRUCTIONS || cut.limit() == PathEnd.Limit.CALL_DEPTH;
      case PathEnd.Returned _,
          PathEnd.Exited _,
          PathEnd.Aborted _,
          PathEnd.Undefined _,
          PathEnd.Bound _ ->
          false;
    };
  }

  /** Native runs align all inputs, and suites do not. */
  private static boolean hasUnalignedBuffer(InputVector inputs) {
    return inputs.layout().objects().stream()
        .anyMatch(
            each ->
                each.origin() instanceof InputObject.Pointee
                    && (!each.terminated() || each.terminatorGuessed())
                    && each.elementType().alignBytes() < Integer.BYTES);
  }

  /** Suites cannot let an allocation fail, and they give {@code std::cin} its text all at once. */
  private static boolean canCheck(InputVector inputs, NativeRun run) {
    return run.end().kind() != RunEnd.Kind.TIMEOUT
        && !run.end().equals(TRAPPED)
        && !run.trace().truncated()
        && inputs.stop().none()
        && inputs.failingAllocations().isEmpty()
        && !readsConsole(inputs, run);
  }

  /** Each extraction from {@code std::cin} changes its forms. */
  private static boolean readsConsole(InputVector inputs, NativeRun run) {
    return inputs.layout().objects().stream()
        .filter(each -> each.variable().equals(Optional.of(ConsoleInput.FORMS)))
        .map(InputObject::id)
        .anyMatch(
            id ->
                id < run.after().size()
                    && !Arrays.equals(
                        run.after().get(id).bytes(), inputs.values().get(id).bytes()));
  }

  /** The test for inputs whose run is clean, without a run in the machine. */
  public Optional<Candidate> confirmed(InputVector inputs) {
    NativeRun run = task.runner().run(inputs, task.testTimeoutMillis());
    // No sanitizer notices the read of a variable argument that was not passed.
    if (!canCheck(inputs, run)
        || task.function().cpp().filter(it -> it.signature().contains("...)")).isPresent()) {
      return Optional.empty();
    }
    PathEnd start = new PathEnd.Unsupported("", SourceSpan.UNKNOWN);
    ConcreteRun checked = checked(inputs, run, ended(start, Trace.EMPTY, run, Optional.empty()));
    return Optional.of(checked)
        .filter(each -> each.end() instanceof PathEnd.Returned)
        .map(UnknownBytes::of)
        .map(unknown -> new Candidate(-1, inputs, run, unknown, run.trace(), Optional.empty()))
        .map(test -> test.withNativeOnly(true));
  }

  /** The fault that a sanitizer reports for some inputs, if any. */
  public Optional<PathEnd> fault(InputVector inputs) {
    PathEnd none = new PathEnd.Returned();
    return sanitized(inputs, 0)
        .flatMap(SanitizedRun::problem)
        .map(problem -> SanitizerFaults.end(problem, _ -> none))
        .filter(end -> !end.equals(none));
  }

  private ConcreteRun checked(InputVector inputs, NativeRun run, ConcreteRun concrete) {
    List<NativeRun> others = new ArrayList<>();
    int variations = VARIATIONS;
    while (others.size() < variations) {
      Optional<SanitizedRun> next = sanitized(inputs, others.size());
      if (next.isEmpty()) {
        return concrete;
      }
      NativeRun other = next.get().run();
      if (next.get().problem().isPresent()) {
        PathEnd end =
            SanitizerFaults.end(next.get().problem().get(), why -> explained(concrete.end(), why));
        Trace shared = run.trace().prefix(run.trace().commonPrefix(other.trace()));
        return stopsEarly(end, inputs) || shared.size() < concrete.trace().size()
            ? ended(end, concrete.trace(), run, concrete.unfaithful())
            : ended(withNullInput(inputs, end), shared, run, concrete.unfaithful());
      }
      Optional<String> obstacle = obstacle(run, other);
      if (obstacle.isPresent()) {
        PathEnd end = explained(concrete.end(), obstacle.get());
        return ended(end, concrete.trace(), run, concrete.unfaithful());
      }
      others.add(other);
      variations = next.get().readsEnvironment() ? VARIATIONS_OF_ENVIRONMENT : variations;
    }
    return StableResults.of(run, others, concrete.unfaithful());
  }

  private Optional<SanitizedRun> sanitized(InputVector inputs, int variation) {
    task.budget().spend(2 * Effort.NATIVE_RUN_NANOS);
    return task.runner().runSanitized(inputs, variation, task.testTimeoutMillis());
  }

  private static Optional<String> obstacle(NativeRun plain, NativeRun sanitized) {
    if (!plain.end().equals(RunEnd.RETURNED) || !sanitized.end().equals(RunEnd.RETURNED)) {
      return Optional.of("does not return");
    }
    return plain.trace().equals(sanitized.trace())
            && plain.stubCalls().equals(sanitized.stubCalls())
        ? Optional.empty()
        : Optional.of("depends on time, random numbers, addresses or uninitialised memory");
  }

  private static PathEnd explained(PathEnd end, String obstacle) {
    return end instanceof PathEnd.Unsupported(String reason, SourceSpan where, _)
        ? new PathEnd.Unsupported(reason + "; the native run " + obstacle, where)
        : end;
  }

  /** A null pointer is a guess about the inputs if the fault goes away when it is not null. */
  private PathEnd withNullInput(InputVector inputs, PathEnd end) {
    if (!(end instanceof PathEnd.Undefined fault)
        || fault.kind() != UndefinedKind.NULL_DEREFERENCE) {
      return end;
    }
    return InputPointer.of(inputs)
        .filter(each -> each.isNull(inputs))
        .map(InputPointer::slot)
        .filter(PointerSlot::nullGuessed)
        .map(PointerSlot::path)
        .limit(MOST_NULL_POINTERS)
        .filter(
            path ->
                NullRepairs.withPointer(inputs, path)
                    .filter(valid -> !fault(valid).equals(Optional.of(end)))
                    .isPresent())
        .findFirst()
        .<PathEnd>map(
            path ->
                new PathEnd.Undefined(
                    fault.kind(),
                    fault.where(),
                    PathEnd.Undefined.nullMessage(path),
                    Optional.of(path)))
        .orElse(end);
  }

  private static ConcreteRun ended(
      PathEnd end, Trace trace, NativeRun run, Optional<UnfaithfulStub> unfaithful) {
    return new ConcreteRun(
        end,
        trace,
        Optional.empty(),
        List.of(),
        new TreeMap<>(),
        run.stubCalls(),
        trace.size(),
        0,
        Optional.empty(),
        unfaithful);
  }
}
