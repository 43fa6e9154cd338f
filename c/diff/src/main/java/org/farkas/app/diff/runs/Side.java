package org.farkas.app.diff.runs;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.app.GenerateOptions;
import org.farkas.app.UnitEngine;
import org.farkas.app.c.ClangEngine;
import org.farkas.app.project.ProjectModules;
import org.farkas.base.Budget;
import org.farkas.criteria.Ledger;
import org.farkas.exec.machine.Machine;
import org.farkas.plan.TestPlanner;
import org.farkas.replay.run.NativeReplay;
import org.farkas.schedule.Progress;
import org.farkas.search.Candidate;
import org.farkas.search.Finding;
import org.farkas.search.Precondition;
import org.farkas.search.StrategyResult;
import org.farkas.search.UnitCode;
import org.farkas.search.UnitTask;
import org.farkas.search.portfolio.Strategy;
import org.farkas.source.FunctionInfo;
import org.farkas.source.SourceModel;
import org.farkas.source.VariableInfo;
import org.farkas.testcase.ContractWalk;
import org.farkas.testcase.InputLayout;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.SeedFit;
import org.farkas.testcase.ShapeGuess;
import org.farkas.testcase.Stop;
import org.farkas.testcase.scenario.Scenario;
import org.farkas.testcase.scenario.ScenarioValue;
import org.jspecify.annotations.NullMarked;

/** One version of a function, on which scenarios run. For one thread. */
@NullMarked
final class Side implements AutoCloseable {

  final SourceModel source;
  final SourceModel other;
  final ChangedTypes types;
  final List<VariableInfo> compared;
  final NativeReplay runner;
  final SideRuns runs;

  /** By the name of an entry, the simplest first. */
  final SequencedMap<String, UnitTask> tasks = new LinkedHashMap<>();

  private final ClangEngine engine;
  private final FunctionInfo function;
  private final GenerateOptions options;
  private final SharedState state;
  private final Machine machine;
  private final Set<InputVector> known = new LinkedHashSet<>();
  private final Map<String, InputLayout> layouts = new HashMap<>();

  /** The new names of its parameters, by its own. */
  private final Map<String, String> renamed = new HashMap<>();

  Side(
      ProjectModules.Open module,
      FunctionInfo function,
      FunctionInfo current,
      SourceModel other,
      SharedState state,
      Budget budget) {
    this.engine = module.engine();
    this.function = function;
    this.other = other;
    this.state = state;
    this.source = engine.source();
    this.types = state.types;
    this.options = module.options().of(function.name());
    this.compared =
        source.variables().stream().filter(it -> state.compared.contains(it.irName())).toList();
    engine.listVariableWrites();
    this.machine = engine.machine();
    machine.takeLikelyResults();
    TestPlanner planner =
        new TestPlanner(
            source,
            options.assertedCalls(engine.program().module(), source),
            engine.program().doubles().stubs());
    this.runs = new SideRuns(this, machine, planner, function.cpp().isPresent());
    Iterator<String> names = Scenario.parameters(current).keySet().iterator();
    Scenario.parameters(function).keySet().forEach(it -> renamed.put(it, names.next()));
    this.runner = engine.runner();
    for (UnitTask each : engine.tasks(task(options.strategy(), Set.of(), budget), runner)) {
      UnitCode code = each.code();
      Set<String> variables = new TreeSet<>(code.variables());
      state.variables.stream().filter(code.module().globals()::containsKey).forEach(variables::add);
      tasks.put(
          code.function().name(),
          each.with(
              new UnitCode(
                  code.module(),
                  source,
                  code.function(),
                  code.functions(),
                  variables,
                  code.options(),
                  code.precondition())));
    }
  }

  private UnitEngine.Task task(Strategy strategy, Set<String> changed, Budget budget) {
    Set<String> scope = new HashSet<>(engine.callees(function.name()));
    scope.retainAll(changed);
    scope.add(function.template().orElse(function.name()));
    scope.add(function.name());
    return new UnitEngine.Task(
            function.name(),
            Ledger.of(source, options.criterion(), scope),
            options.with(strategy),
            budget,
            Progress.NONE)
        .then(UnitEngine.Simplification.later(budget));
  }

  /**
   * The inputs with which a search covers the function and its changed callees, or finds faults.
   */
  List<InputVector> covering(Strategy strategy, Set<String> changed, Budget budget) {
    StrategyResult found =
        engine.search(task(strategy, changed, budget).with(List.copyOf(known))).result();
    found.candidates().forEach(it -> known.add(it.inputs()));
    return Stream.concat(
            found.findings().stream().map(Finding::inputs),
            found.candidates().stream().map(Candidate::inputs))
        .toList();
  }

  UnitTask taskOf(InputVector inputs) {
    return tasks.getOrDefault(inputs.layout().function(), tasks.firstEntry().getValue());
  }

  boolean hidesData() {
    return state.differs;
  }

  /** Whether only calls can make its state. */
  boolean needsSetUp() {
    return hidesData() || function.cpp().isPresent();
  }

  /** The path of an object, as the new version calls it. */
  String shown(String path) {
    String first = path.replace("*", "").split("\\W", 2)[0];
    return path.replaceFirst(first, Matcher.quoteReplacement(renamed.getOrDefault(first, first)));
  }

  /**
   * With the new names of the parameters, and without the variables that keep their initial values.
   */
  Optional<Scenario> scenario(InputVector inputs) {
    return Scenario.of(inputs, source).filter(this::endsInFunction).map(it -> adapted(it, renamed));
  }

  /** A random sequence may make no call of it. */
  private boolean endsInFunction(Scenario scenario) {
    return !scenario.operations().isEmpty()
        && (function.cpp().isPresent()
            || scenario.operations().getLast().name().equals(function.name()));
  }

  private Scenario adapted(Scenario scenario, Map<String, String> names) {
    SequencedMap<String, ScenarioValue> variables = new LinkedHashMap<>(scenario.variables());
    variables.keySet().removeAll(state.initial);
    List<Scenario.Operation> steps = new ArrayList<>();
    for (Scenario.Operation each : scenario.operations()) {
      boolean unit = each.name().equals(scenario.operations().getLast().name());
      SequencedMap<String, ScenarioValue> arguments = new LinkedHashMap<>();
      each.arguments()
          .forEach(
              (name, value) -> arguments.put(unit ? names.getOrDefault(name, name) : name, value));
      steps.add(
          new Scenario.Operation(
              each.form(), each.name(), arguments, each.result(), each.times(), each.overload()));
    }
    return new Scenario(
        steps,
        variables,
        scenario.surroundings(),
        scenario.objects(),
        scenario.stubs().stream().filter(this::isCalled).toList(),
        scenario.failingAllocations(),
        Stop.NONE);
  }

  /** A C program has no stub for a function that it only declares. */
  private boolean isCalled(Scenario.StubAnswer answer) {
    return source.function(answer.function()).isEmpty()
        || function.cpp().isPresent()
        || machine.module().functions().containsKey(answer.function());
  }

  /** Empty if no entry can run the scenario, or the user's contract excludes it. */
  Optional<InputVector> inputs(Scenario shared) {
    Scenario scenario =
        adapted(
            shared,
            renamed.entrySet().stream()
                .collect(Collectors.toMap(Map.Entry::getValue, Map.Entry::getKey)));
    for (UnitTask task : tasks.values()) {
      InputLayout layout =
          layouts.computeIfAbsent(task.function().name(), _ -> task.layout(ShapeGuess.FIRST));
      try {
        Scenario own = scenario.restrictedTo(layout, source);
        boolean unset =
            compared.stream()
                .anyMatch(
                    it ->
                        scenario.variables().containsKey(it.name())
                            && !own.variables().containsKey(it.name())
                            && it.defined());
        if (!unset) {
          return Optional.of(own.inputs(layout, source))
              .filter(
                  it ->
                      !types.hasUnnamedNumber(it)
                          && ContractWalk.keeps(it, task.options())
                          && Precondition.meant(task, machine, it));
        }
      } catch (SeedFit.Misfit _) {
        // A later entry may make its calls.
      }
    }
    return Optional.empty();
  }

  @Override
  public void close() {
    runner.close();
  }
}
