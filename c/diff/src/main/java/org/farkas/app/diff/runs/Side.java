package org.farkas.app.diff.runs;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.farkas.app.GenerateOptions;
import org.farkas.app.UnitEngine;
import org.farkas.app.c.ClangEngine;
import org.farkas.app.diff.runs.Behaviour.Ending;
import org.farkas.app.project.ProjectModules;
import org.farkas.app.search.UnitSearches;
import org.farkas.base.Budget;
import org.farkas.criteria.Ledger;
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
import org.farkas.replay.run.NativeReplay;
import org.farkas.schedule.Progress;
import org.farkas.search.Candidate;
import org.farkas.search.Finding;
import org.farkas.search.Precondition;
import org.farkas.search.StrategyResult;
import org.farkas.search.UnitCode;
import org.farkas.search.UnitTask;
import org.farkas.search.UnknownBytes;
import org.farkas.search.confirm.MachineOutcome;
import org.farkas.search.confirm.RunComparison;
import org.farkas.search.portfolio.Strategy;
import org.farkas.source.CType;
import org.farkas.source.FunctionInfo;
import org.farkas.source.SourceModel;
import org.farkas.source.VariableInfo;
import org.farkas.testcase.ContractWalk;
import org.farkas.testcase.InputLayout;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.NativeRun;
import org.farkas.testcase.ObservedCall;
import org.farkas.testcase.SanitizedRun;
import org.farkas.testcase.SeedFit;
import org.farkas.testcase.ShapeGuess;
import org.farkas.testcase.Stop;
import org.farkas.testcase.scenario.Scenario;
import org.farkas.testcase.scenario.ScenarioValue;
import org.farkas.trace.Trace;
import org.jspecify.annotations.NullMarked;

/** One version of a function, on which scenarios run. For one thread. */
@NullMarked
final class Side implements AutoCloseable {
  private static final long MAX_INSTRUCTIONS = 400_000;
  private static final long SHORT_MILLIS = 50;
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

  final SourceModel source;
  final SourceModel other;
  final ChangedTypes types;
  final List<VariableInfo> compared;
  final NativeReplay runner;

  /** By the name of an entry, the simplest first. */
  final SequencedMap<String, UnitTask> tasks = new LinkedHashMap<>();

  private final ClangEngine engine;
  private final FunctionInfo function;
  private final GenerateOptions options;
  private final SharedState state;
  private final Machine machine;
  private final TestPlanner planner;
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
    this.machine = engine.machine();
    machine.takeLikelyResults();
    this.planner =
        new TestPlanner(
            source,
            options.assertedCalls(engine.program().module(), source),
            engine.program().doubles().stubs());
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
    return Scenario.of(inputs, source).map(it -> adapted(it, renamed));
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
                      ContractWalk.keeps(it, task.options())
                          && Precondition.meant(task, machine, it));
        }
      } catch (SeedFit.Misfit _) {
        // A later entry may make its calls.
      }
    }
    return Optional.empty();
  }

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
    if (predicted.end() instanceof PathEnd.Cut && function.cpp().isPresent()) {
      NativeRun run = runner.run(inputs, SHORT_MILLIS);
      if (run.end().equals(RunEnd.RETURNED)) {
        return sanitized(inputs, run);
      }
    }
    if (predicted.end() instanceof PathEnd.Cut) {
      NativeRun run =
          patient
              ? runner.run(inputs, UnitSearches.TEST_TIMEOUT_MILLIS)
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
        runner.run(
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
            new CheckedValues(this, inputs, run, outcome).of(plan),
            seen.run().calls().stream()
                .map(ObservedCall::function)
                .filter(it -> plan.roleOf(it) == StubRole.COMMAND)
                .toList());
      }
      default -> run.end().equals(RunEnd.TIMEOUT) ? Optional.empty() : sanitized(inputs, run);
    };
  }

  /** Where the machine stops, the sanitizers look for faults. */
  private Optional<Behaviour> sanitized(InputVector inputs, NativeRun run) {
    return runner
        .runSanitized(inputs, 0, UnitSearches.TEST_TIMEOUT_MILLIS)
        .filter(it -> !it.readsEnvironment())
        .flatMap(
            checked -> {
              if (checked.problem().isEmpty()) {
                return function.cpp().isPresent()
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
            });
  }

  private static Optional<Behaviour> ended(
      InputVector inputs, NativeRun run, Ending ending, String text) {
    return Optional.of(new Behaviour(inputs, run, ALL_KNOWN, ending, text, Map.of(), List.of()));
  }

  private Optional<Behaviour> returned(
      InputVector inputs,
      NativeRun run,
      UnknownBytes unknown,
      Map<String, Behaviour.Fact> facts,
      List<String> commands) {
    Optional<String> thrown = Optional.empty();
    if (function.cpp().isPresent()) {
      CppFacts objects =
          new CppFacts(source.function(inputs.layout().function()).orElseThrow(), inputs, run);
      thrown = objects.thrown();
      objects.observed(runner.recorder(), !state.differs).forEach(facts::putIfAbsent);
    }
    return Optional.of(
        new Behaviour(
            inputs,
            run,
            unknown,
            thrown.isPresent() ? Ending.THROWS : Ending.RETURNS,
            thrown.orElse("a normal return"),
            facts,
            commands));
  }

  /** No scenario can give such a member the value that corresponds to the other version's state. */
  private boolean readsHiddenMember(InputVector inputs, MutantRuns.Original run) {
    return types.hidesAny()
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
                        && (types.hides(field) || isHidden(field.type(), inside));
                  });
      default -> false;
    };
  }

  @Override
  public void close() {
    runner.close();
  }
}
