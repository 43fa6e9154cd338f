package org.farkas.app.project.kept;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.farkas.app.committed.ApiChanges;
import org.farkas.app.committed.Signature;
import org.farkas.app.committed.SuiteRecord;
import org.farkas.app.project.store.ProjectLayout;
import org.farkas.app.project.store.StoredEntries;
import org.farkas.base.Budget;
import org.farkas.base.Category;
import org.farkas.base.DebugLog;
import org.farkas.base.DiagnosticException;
import org.farkas.replay.store.CompactScenario;
import org.farkas.replay.store.StoredTest;
import org.farkas.search.Candidate;
import org.farkas.search.StrategyResult;
import org.farkas.source.SourceModel;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.SeedFit;
import org.farkas.testcase.scenario.Scenario;
import org.jspecify.annotations.NullMarked;

/** Runs the committed scenarios of a module on the code as it is now. Safe for several threads. */
@NullMarked
final class ScenarioRuns {
  /** By the name of a test, its run if nothing goes wrong in it. */
  final Map<String, Candidate> clean = new ConcurrentHashMap<>();

  /** The tests whose inputs now cause a fault, which their text may not notice. */
  final Set<String> faulting = ConcurrentHashMap.newKeySet();

  /** By function, the inputs of those tests, and the stored ones that no test has. */
  final Map<String, List<InputVector>> others = new ConcurrentHashMap<>();

  private final ModuleCode code;
  private final Declarations declarations;
  private final Budget whole;

  ScenarioRuns(ModuleCode code, Declarations declarations, Budget whole) {
    this.code = code;
    this.declarations = declarations;
    this.whole = whole;
  }

  /** A section with today's signature, and with its scenarios in today's names. */
  SuiteRecord.Section followed(SuiteRecord.Section old) {
    Signature function =
        declarations
            .changes
            .function(old.function().name())
            .map(ApiChanges.Match::now)
            .orElse(old.function());
    String unit = declarations.called(function.name());
    List<SuiteRecord.Entry> entries =
        old.entries().stream()
            .map(
                entry ->
                    CompactScenario.read(entry.scenario(), unit)
                        .map(declarations::followed)
                        .map(
                            it ->
                                new SuiteRecord.Entry(
                                    entry.name(),
                                    entry.id(),
                                    entry.stamp(),
                                    CompactScenario.write(it, unit)))
                        .orElse(entry))
            .toList();
    return new SuiteRecord.Section(function, old.facts(), entries);
  }

  Optional<Scenario> scenario(SuiteRecord.Section section, SuiteRecord.Entry entry) {
    return CompactScenario.read(entry.scenario(), declarations.called(section.function().name()));
  }

  void run(SuiteRecord.Section section) {
    if (section.entries().isEmpty() || !declarations.functions.contains(section.function())) {
      return;
    }
    String function = section.function().name();
    try {
      Map<String, InputVector> tests = inputs(section);
      List<Candidate> runs =
          code.confirm(function, tests.values().stream().distinct().toList(), whole).candidates();
      tests.forEach(
          (name, inputs) ->
              runs.stream()
                  .filter(
                      it ->
                          it.clean()
                              && it.inputs().equals(inputs.with(it.inputs().layout().stubs())))
                  .findFirst()
                  .ifPresentOrElse(
                      run -> clean.put(name, run), () -> runAlone(function, name, inputs)));
    } catch (DiagnosticException e) {
      if (e.diagnostic().category() == Category.RESOURCES || whole.cancelled()) {
        throw e;
      }
      DebugLog.failure("the scenarios of " + function, e); // its search reports the cause
    }
  }

  /** A run may adapt the plans of stubs to the calls that the code makes now. */
  private void runAlone(String function, String name, InputVector inputs) {
    StrategyResult alone = code.confirm(function, List.of(inputs), whole);
    Optional<Candidate> run = alone.candidates().stream().filter(Candidate::clean).findFirst();
    if (run.isPresent()) {
      clean.put(name, run.get());
    } else if (!(alone.candidates().isEmpty()
        && alone.findings().isEmpty()
        && alone.requiredPreconditions().isEmpty())) {
      faulting.add(name);
      others.computeIfAbsent(function, _ -> new ArrayList<>()).add(inputs);
    }
  }

  /** Cached inputs are preferred, because searches can vary more of them. */
  private Map<String, InputVector> inputs(SuiteRecord.Section section) {
    String function = section.function().name();
    Map<String, StoredTest> cached = new HashMap<>();
    StoredEntries.read(
            code.layout().resolve(ProjectLayout.function(code.source().name(), function)))
        .ifPresent(
            suite ->
                suite
                    .tests()
                    .forEach(
                        test -> {
                          cached.put(test.id(), test);
                          test.scenario().ifPresent(it -> cached.put(it.id(), test));
                        }));
    SourceModel source = code.engine().source();
    Map<String, InputVector> tests = new LinkedHashMap<>();
    for (SuiteRecord.Entry entry : section.entries()) {
      Optional<Scenario> scenario = scenario(section, entry);
      Optional<String> id = scenario.map(Scenario::id);
      Optional<InputVector> inputs =
          Optional.ofNullable(cached.get(id.orElse(entry.name())))
              .flatMap(it -> it.fitted(source).inputs())
              .filter(
                  it ->
                      id.isEmpty()
                          || Scenario.of(it, source)
                              .filter(
                                  now ->
                                      now.operations().equals(scenario.orElseThrow().operations()))
                              .isPresent())
              .or(() -> scenario.flatMap(it -> fitted(it, function, entry.name())));
      if (entry.name().isEmpty()) {
        inputs.ifPresent(others.computeIfAbsent(function, _ -> new ArrayList<>())::add);
      } else {
        inputs.ifPresent(it -> tests.put(entry.name(), it));
      }
    }
    return tests;
  }

  private Optional<InputVector> fitted(Scenario scenario, String function, String test) {
    SeedFit.Fitted fitted = code.engine().inputsOf(scenario, function, code.options(function));
    if (fitted.inputs().isEmpty()) {
      DebugLog.log("the scenario of %s %s does not fit: %s", function, test, fitted.reason());
    }
    return fitted.inputs();
  }
}
