package org.farkas.app.diff.runs;

import java.util.BitSet;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.farkas.app.diff.runs.Behaviour.Ending;
import org.farkas.app.search.UnitSearches;
import org.farkas.exec.machine.ConcreteRun;
import org.farkas.exec.machine.Machine;
import org.farkas.exec.machine.MutantRuns;
import org.farkas.exec.machine.PathEnd;
import org.farkas.exec.semantics.UndefinedKind;
import org.farkas.model.RunEnd;
import org.farkas.plan.Outcome;
import org.farkas.plan.StubRole;
import org.farkas.plan.TestPlan;
import org.farkas.plan.TestPlanner;
import org.farkas.search.UnknownBytes;
import org.farkas.search.confirm.MachineOutcome;
import org.farkas.search.confirm.RunComparison;
import org.farkas.source.CType;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.NativeRun;
import org.farkas.testcase.ObservedCall;
import org.farkas.testcase.SanitizedRun;
import org.farkas.trace.Trace;
import org.jspecify.annotations.NullMarked;

/** Finds out what one version does on some inputs. */
@NullMarked
record SideRuns(Side side, Machine machine, TestPlanner planner, boolean cpp) {
  private static final long MAX_INSTRUCTIONS = 400_000;
  static final long SHORT_MILLIS = 50;
  private static final UnknownBytes ALL_KNOWN = new UnknownBytes(new BitSet(), Map.of(), Map.of());

  /** An optimised or refactored version may do without these, and still counts as the same. */
  private static final Set<UndefinedKind> ARITHMETIC =
      EnumSet.of(
          UndefinedKind.SIGNED_OVERFLOW,
          UndefinedKind.UNSIGNED_OVERFLOW,
          UndefinedKind.SHIFT_AMOUNT,
          UndefinedKind.FLOAT_TO_INTEGER,
          UndefinedKind.FOLDED_OPERATION,
          UndefinedKind.DIVISION_OVERFLOW,
          UndefinedKind.POINTER_ARITHMETIC,
          UndefinedKind.POINTER_COMPARISON,
          UndefinedKind.MISALIGNED_ACCESS,
          UndefinedKind.INDETERMINATE_VALUE);

  /**
   * Runs inputs natively, and in the machine, which knows what is undefined. Empty if that says
   * nothing certain.
   *
   * @param patient whether a long run is made natively too
   */
  Optional<Behaviour> run(InputVector inputs, boolean patient) {
    MutantRuns.Original seen =
        new MutantRuns(machine).original(inputs, MAX_INSTRUCTIONS, _ -> true);
    ConcreteRun predicted = seen.run().result();
    if (predicted.unfaithful().isPresent()
        || predicted.completed().isPresent()
        || readsHiddenMember(inputs, seen)) {
      return Optional.empty();
    }
    if (predicted.end() instanceof PathEnd.Cut && cpp) {
      NativeRun run = side.runner.run(inputs, SHORT_MILLIS);
      if (run.end().equals(RunEnd.RETURNED)) {
        return sanitized(inputs, run);
      }
    }
    if (predicted.end() instanceof PathEnd.Cut) {
      NativeRun run =
          patient
              ? side.runner.run(inputs, UnitSearches.TEST_TIMEOUT_MILLIS)
              : new NativeRun(
                  RunEnd.TIMEOUT,
                  Trace.EMPTY,
                  Optional.empty(),
                  List.of(),
                  new TreeMap<>(),
                  new TreeMap<>(),
                  0);
      return run.end().equals(RunEnd.TIMEOUT)
          ? ended(inputs, run, Ending.ENDLESS, "no return within a second")
          : Optional.empty();
    }
    NativeRun run =
        side.runner.run(
            inputs,
            predicted.end() instanceof PathEnd.Returned
                ? UnitSearches.TEST_TIMEOUT_MILLIS
                : SHORT_MILLIS);
    if (run.trace().commonPrefix(predicted.trace())
            < Math.min(
                predicted.trace().size(),
                run.trace().truncated() ? run.trace().size() : Integer.MAX_VALUE)
        || !RunComparison.agree(predicted.end(), run.end())) {
      return Optional.empty();
    }
    return switch (predicted.end()) {
      case PathEnd.Undefined it ->
          ended(
              inputs,
              run,
              ARITHMETIC.contains(it.kind()) ? Ending.UNDEFINED : Ending.CRASHES,
              it.kind().label() + " at line " + it.where().line());
      case PathEnd.Exited _ ->
          ended(inputs, run, Ending.EXITS, "exit(%d)".formatted(run.end().code()));
      case PathEnd.Aborted _ -> ended(inputs, run, Ending.EXITS, "an abort");
      case PathEnd.Returned _ -> {
        Outcome outcome = new MachineOutcome(seen.run());
        TestPlan plan = planner.plan(inputs, outcome);
        yield returned(
            inputs,
            run,
            UnknownBytes.of(predicted),
            new CheckedValues(side, inputs, run, outcome).of(plan),
            seen.run().calls().stream()
                .map(ObservedCall::function)
                .filter(it -> plan.roleOf(it) == StubRole.COMMAND)
                .toList());
      }
      default -> run.end().equals(RunEnd.TIMEOUT) ? Optional.empty() : sanitized(inputs, run);
    };
  }

  /** Where the machine stops, the sanitizers look for faults. */
  Optional<Behaviour> sanitized(InputVector inputs, NativeRun run) {
    return side.runner
        .runSanitized(inputs, 0, UnitSearches.TEST_TIMEOUT_MILLIS)
        .filter(it -> !it.readsEnvironment())
        .flatMap(
            checked -> {
              if (checked.problem().isEmpty()) {
                return cpp
                        && run.end().equals(RunEnd.RETURNED)
                        && run.trace().equals(checked.run().trace())
                    ? returned(inputs, run, ALL_KNOWN, new LinkedHashMap<>(), List.of())
                    : Optional.empty();
              }
              SanitizedRun.Problem problem = checked.problem().get();
              String name =
                  problem
                      .kind()
                      .name()
                      .toLowerCase(Locale.ROOT)
                      .replace('_', ' ')
                      .replace("beyond", "access beyond an");
              return problem.kind().compareTo(SanitizedRun.Kind.ASSERTION) >= 0
                  ? Optional.empty()
                  : ended(
                      inputs,
                      run,
                      problem.kind().compareTo(SanitizedRun.Kind.NULL_POINTER) <= 0
                          ? Ending.CRASHES
                          : Ending.UNDEFINED,
                      name + " at line " + problem.where().line());
            })
        .map(Behaviour::ofSanitizers);
  }

  private static Optional<Behaviour> ended(
      InputVector inputs, NativeRun run, Ending ending, String text) {
    return Optional.of(
        new Behaviour(inputs, run, ALL_KNOWN, ending, text, Map.of(), List.of(), false));
  }

  private Optional<Behaviour> returned(
      InputVector inputs,
      NativeRun run,
      UnknownBytes unknown,
      Map<String, Behaviour.Fact> facts,
      List<String> commands) {
    Optional<String> thrown = Optional.empty();
    if (cpp) {
      CppFacts objects =
          new CppFacts(side.source.function(inputs.layout().function()).orElseThrow(), inputs, run);
      thrown = objects.thrown();
      objects.observed(side.runner.recorder(), !side.hidesData()).forEach(facts::putIfAbsent);
    }
    return Optional.of(
        new Behaviour(
            inputs,
            run,
            unknown,
            thrown.isPresent() ? Ending.THROWS : Ending.RETURNS,
            thrown.orElse("a normal return"),
            facts,
            commands,
            false));
  }

  /** No scenario can give such a member the value that corresponds to the other version's state. */
  private boolean readsHiddenMember(InputVector inputs, MutantRuns.Original run) {
    return side.types.hidesAny()
        && IntStream.range(0, Math.min(inputs.objectCount(), run.readFirst().size()))
            .mapToObj(inputs::object)
            .anyMatch(
                it ->
                    switch (it.origin()) {
                      case InputObject.InitialVariable _ -> false;
                      case InputObject.Parameter _ ->
                          LongStream.range(0, it.sizeBytes())
                              .anyMatch(at -> isHidden(it.elementType(), at));
                      default ->
                          !it.isBlank()
                              && run.readFirst().get(it.id()).stream()
                                  .anyMatch(at -> isHidden(CheckedValues.typeOf(it), at));
                    });
  }

  private boolean isHidden(CType type, long at) {
    return switch (type) {
      case CType.Array it -> isHidden(it.element(), at % Math.max(1, it.element().sizeBytes()));
      case CType.Record it ->
          it.fields().stream()
              .anyMatch(
                  field -> {
                    long inside = at - field.offsetBits() / Byte.SIZE;
                    return inside >= 0
                        && inside < field.type().sizeBytes()
                        && (side.types.hides(field) || isHidden(field.type(), inside));
                  });
      default -> false;
    };
  }
}
