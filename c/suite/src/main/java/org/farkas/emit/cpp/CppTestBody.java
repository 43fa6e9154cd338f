package org.farkas.emit.cpp;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.farkas.emit.cpp.values.CppObjects;
import org.farkas.emit.cpp.values.CppRecording;
import org.farkas.emit.cpp.values.CppValues;
import org.farkas.emit.request.EmissionTest;
import org.farkas.emit.request.SuiteParts;
import org.farkas.plan.TestPlanner;
import org.farkas.source.CppArgument;
import org.farkas.source.CppEntry;
import org.farkas.source.CppStub;
import org.farkas.source.FunctionInfo;
import org.farkas.source.SourceModel;
import org.farkas.testcase.cpp.CppObstacles;

/** The statements of one test: the calls that its inputs select, and what they yielded. */
public final class CppTestBody {
  /**
   * What the tests of a suite share.
   *
   * @param stubs those that the program may call
   * @param variables those of the stubs
   * @param values spells them with the names that tests may use
   * @param allCalls whether tests count every call of every stub
   */
  public record Context(
      SourceModel source,
      List<CppStub> stubs,
      StubVariables variables,
      CppValues values,
      TestPlanner planner,
      boolean allCalls) {}

  private final EmissionTest test;
  final FunctionInfo function;
  final CppEntry entry;
  private final CppObjects objects;
  private final boolean openEnd;

  private final Optional<CppScenario> scenario;

  public CppTestBody(EmissionTest test, Context context, CppRecording recording) {
    SourceModel source = context.source();
    this.test = test;
    this.function = source.function(test.inputs().layout().function()).orElseThrow();
    this.entry = function.entry().orElseThrow();
    this.objects =
        new CppObjects(
            test.inputs(),
            source,
            context.values(),
            entry.effects().observers().withInitialisers(),
            recording.freedInputs(),
            id ->
                test.skipped().observed().isPresent()
                    && test.accesses().of(id).findAny().isEmpty());

    this.openEnd = source.compilerChoices().openEnds().contains(function.name());
    this.scenario =
        (test.run().returned().isPresent() || CppObstacles.exitCode(test.run()).isPresent())
                && test.finding().isEmpty()
            ? Optional.of(new CppScenario(test, function, context, objects, recording))
            : Optional.empty();
  }

  /** Only a test without an {@link #obstacle} has one. */
  CppScenario scenario() {
    return scenario.orElseThrow();
  }

  public EmissionTest test() {
    return test;
  }

  /** The parameter list of the unit, if that is a {@code main} that may return 0 implicitly. */
  Optional<String> parametersOfOpenMain() {
    if (!openEnd) {
      return Optional.empty();
    }
    return Optional.of(
        entry.unit().arguments().stream()
            .map(each -> ((CppArgument.Value) each).type())
            .collect(Collectors.joining(", ", "(", ")")));
  }

  /** The fakes and callbacks that it needs. */
  Set<String> doubles() {
    return scenario.stream().flatMap(CppScenario::doubles).collect(Collectors.toSet());
  }

  /** The {@link SuiteParts definitions} that it needs. */
  public Set<String> needs() {
    Set<String> parts = new HashSet<>(SuiteParts.usedBy(test));
    doubles().forEach(name -> parts.add(SuiteParts.fake(name)));
    return parts;
  }

  /** Why the test cannot be part of a suite, if that is so. */
  public Optional<String> obstacle() {
    if (test.finding().isPresent()) {
      return Optional.of("it meets a fault or an unsupported construct");
    }
    return CppObstacles.of(test.inputs(), test.run())
        .or(
            () ->
                objects.complete()
                    ? Optional.empty()
                    : Optional.of("it needs a pointer that a test cannot spell"));
  }
}
