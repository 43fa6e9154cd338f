package org.farkas.app.search;

import java.util.Collection;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.farkas.app.GenerateOptions;
import org.farkas.base.DiagnosticException;
import org.farkas.cfg.CallGraph;
import org.farkas.cfg.ModuleSlicer;
import org.farkas.cfg.WrittenVariables;
import org.farkas.exec.library.MathRanges;
import org.farkas.frontend.clang.Program;
import org.farkas.ir.Module;
import org.farkas.ir.NotNull;
import org.farkas.search.Precondition;
import org.farkas.search.UnitCode;
import org.farkas.source.CallSequence;
import org.farkas.source.EntryKind;
import org.farkas.source.FunctionInfo;
import org.farkas.source.RepeatedCalls;
import org.farkas.source.SourceModel;
import org.farkas.source.VolatileReads;
import org.farkas.source.entries.Preparation;
import org.farkas.source.language.Language;
import org.farkas.testcase.LayoutBuilder;
import org.farkas.testcase.Played;
import org.farkas.testcase.ShapeGuess;
import org.farkas.testcase.ShapeOptions;

/** What is run for the units of a program: a function itself, or a sequence of its calls. */
public final class RunUnits {
  private final Program program;
  private final CallGraph calls;
  private final WrittenVariables written;
  private final Set<String> withStoredLambdas;
  private final ModuleSlicer slicer;
  private final Module clamped;
  private final IdentityHashMap<Module, ModuleSlicer> slicers = new IdentityHashMap<>();

  private final Map<String, Boolean> anyStates = new ConcurrentHashMap<>();
  private final Map<String, UnitReach> reaches = new ConcurrentHashMap<>();

  public RunUnits(Program program, CallGraph calls) {
    this.program = program;
    this.calls = calls;
    this.withStoredLambdas = StoredLambdas.owners(program, calls);
    this.written = WrittenVariables.of(program.module());
    this.slicer = slicer(program.module(), calls);
    this.clamped = MathRanges.applied(program.module());
    slicers.put(program.module(), slicer);
  }

  private ModuleSlicer slicer(Module module, CallGraph graph) {
    // The machine enters library models by itself, so only the user's functions are left out.
    Set<String> kept = new HashSet<>(module.functions().keySet());
    program.source().functions().stream()
        .filter(each -> each.defined() && !each.addressTaken())
        .map(FunctionInfo::name)
        .forEach(kept::remove);
    kept.removeIf(name -> name.startsWith("_Z")); // the bodies of C++ functions
    program.source().sequences().stream()
        .map(FunctionInfo::name)
        .filter(entry -> EntryKind.of(entry).isPrepared())
        .forEach(kept::remove);
    return new ModuleSlicer(module, graph, kept);
  }

  /** The part of another build of the program, such as that with mutants, for some entries. */
  Module slice(Module build, Collection<String> entries) {
    ModuleSlicer parts;
    synchronized (slicers) {
      parts = slicers.computeIfAbsent(build, _ -> slicer(build, CallGraph.of(build)));
    }
    return slice(parts, build, entries);
  }

  /** Large slices of C++ are replaced by the whole module, whose analyses are cached. */
  private Module slice(ModuleSlicer parts, Module whole, Collection<String> entries) {
    return source().language().has(Language.Trait.CLASS_LIBRARY) && parts.keepsMost()
        ? whole
        : parts.slice(entries);
  }

  /**
   * The part of the program that a search of this unit needs.
   *
   * @param ranges whether results are clamped to their {@link MathRanges}
   */
  Module module(UnitCode unit, boolean ranges) {
    return slice(
        ranges ? clamped : program.module(),
        Stream.concat(
                Stream.of(unit.function().name()),
                unit.precondition().map(Precondition::name).stream())
            .toList());
  }

  /**
   * So many calls of a function.
   *
   * @param reads whether what it reads of volatile objects is given values, see {@link
   *     VolatileReads}
   * @param shapes of the parameters of one call
   * @param precondition of one call
   */
  public UnitCode of(
      String function,
      int number,
      boolean reads,
      ShapeOptions shapes,
      Optional<String> precondition) {
    FunctionInfo unit = source().function(function).orElseThrow();
    if (!unit.callable() && hasAnyState(function)) {
      return anyState(function).orElseThrow();
    }
    return of(
        unit, reads ? withValues(entry(unit, number)) : entry(unit, number), shapes, precondition);
  }

  /**
   * Repeated calls of a function; empty if the program has no such entry, or they change nothing.
   */
  Optional<UnitCode> repeated(String function, ShapeOptions shapes, Optional<String> precondition) {
    return source()
        .function(RepeatedCalls.nameOf(function))
        .filter(
            _ ->
                precondition.stream()
                    .allMatch(
                        name ->
                            source()
                                .function(CallSequence.nameOfAll(name, RepeatedCalls.STEPS))
                                .isPresent()))
        .filter(
            _ ->
                source().variables().stream()
                    .anyMatch(
                        each ->
                            !each.constant()
                                && reach(function).variables().contains(each.irName())
                                && (each.enclosingFunction().isPresent()
                                    || !shapes.globalsAreInputs())))
        .map(entry -> of(source().function(function).orElseThrow(), entry, shapes, precondition));
  }

  private UnitCode of(
      FunctionInfo unit, FunctionInfo entry, ShapeOptions shapes, Optional<String> precondition) {
    int number = EntryKind.of(entry.name()).calls();
    Optional<Precondition> meant =
        precondition
            .map(name -> Precondition.checked(source(), unit, name))
            .map(each -> ofEachCall(each, number));
    UnitReach reach = reach(entry.name());
    Set<String> variables = new LinkedHashSet<>(reach.variables());
    meant.ifPresent(each -> variables.addAll(reach(each.name()).variables()));
    if (!EntryKind.of(entry.name()).readsVolatile()) {
      variables.remove(VolatileReads.VALUES);
    }
    ShapeOptions promised =
        shapes.withNotNull(NotNull.parameters(program.module().functions().get(unit.name())));
    return new UnitCode(
        program.module(),
        source(),
        entry,
        reach.functions(),
        variables,
        promised.inEachCall(unit, number),
        meant);
  }

  /** A prepared entry. It checks the unit's precondition itself. */
  public UnitCode of(Preparation preparation, boolean reads, ShapeOptions shapes) {
    FunctionInfo plain = source().function(preparation.entry().name()).orElseThrow();
    FunctionInfo entry = reads ? withValues(plain) : plain;
    UnitReach reach = reach(entry.name());
    Set<String> variables = new LinkedHashSet<>(reach.variables());
    source().variables().stream()
        .filter(
            each ->
                PreparedUnits.assigns(preparation, each) || !reads && VolatileReads.isArray(each))
        .forEach(each -> variables.remove(each.irName()));
    ShapeOptions promised =
        shapes.withNotNull(
            NotNull.parameters(program.module().functions().get(preparation.entry().unit())));
    return new UnitCode(
        program.module(),
        source(),
        entry,
        reach.functions(),
        variables,
        PreparedUnits.shapes(preparation, promised),
        Optional.empty());
  }

  /** All entries through which tests run a function, the simplest first. */
  public Stream<UnitCode> entries(
      String function, ShapeOptions shapes, Optional<String> precondition) {
    FunctionInfo unit = source().function(function).orElseThrow();
    return Stream.concat(
            Stream.of(unit),
            source().sequences().stream()
                .filter(
                    it ->
                        it.name().contains(function)
                            && EntryKind.of(it.name()).unit().equals(function)
                            && EntryKind.of(it.name()).isAdded()))
        .flatMap(
            entry -> {
              EntryKind kind = EntryKind.of(entry.name());
              return kind.isPrepared()
                  ? kind
                      .prepared()
                      .flatMap(it -> Preparation.of(it, source()))
                      .map(it -> of(it, kind.readsVolatile(), shapes))
                      .stream()
                  : Stream.of(of(unit, entry, shapes, precondition.filter(_ -> kind.calls() == 1)));
            });
  }

  /** Why the runs of a function prove nothing of its targets, if that is so. */
  public Optional<String> proofObstacle(String function) {
    if (program.module().isOutline()) {
      return Optional.of("Farkas cannot analyse its file");
    }
    return Optional.of("its function stores a lambda, which other code may call later")
        .filter(_ -> withStoredLambdas.contains(function));
  }

  public boolean hasAnyState(String function) {
    return !program.module().isOutline()
        && anyStates.computeIfAbsent(function, _ -> AnyStateCode.exists(program, function));
  }

  /** The body of a C++ function, for any values of its objects' members. */
  public Optional<UnitCode> anyState(String function) {
    if (!hasAnyState(function)) {
      return Optional.empty();
    }
    String body = AnyStateCode.symbol(program, function);
    return Optional.of(
        AnyStateCode.of(program, function, slicer.slice(List.of(body)), reach(body)));
  }

  SourceModel source() {
    return program.source();
  }

  private UnitReach reach(String function) {
    return reaches.computeIfAbsent(
        function, _ -> UnitReach.of(function, program.module(), calls, written, source()));
  }

  /** The function that calls a unit so often. */
  private FunctionInfo entry(FunctionInfo unit, int number) {
    return source()
        .function(CallSequence.nameOf(unit.name(), number))
        .orElseThrow(
            () -> unnamedType(unit, "calls-not-possible", "calls", "build a sequence of calls"));
  }

  /** What runs a function, or a sequence of its calls, with values for volatile objects. */
  private FunctionInfo withValues(FunctionInfo run) {
    return source()
        .function(VolatileReads.nameOf(run.name()))
        .orElseThrow(
            () ->
                unnamedType(
                    run,
                    "volatile-reads-not-possible",
                    "volatile-reads",
                    "supply values for its volatile reads"));
  }

  private static DiagnosticException unnamedType(
      FunctionInfo run, String code, String option, String what) {
    return DiagnosticException.unsupported(
        code,
        run.where(),
        "'%s' has a parameter or return type without a usable name, so Farkas cannot %s"
            .formatted(EntryKind.of(run.name()).unit(), what),
        "remove --%s for this function".formatted(option));
  }

  public Played playable(String function, GenerateOptions options) {
    return new PlayedSurroundings(
            of(function, 1, false, options.shapes(), Optional.empty()), options)
        .find();
  }

  /** How many reads of volatile objects have values of their own in runs of a function's entry. */
  public int volatileReads(String function) {
    return reach(function).variables().contains(VolatileReads.VALUES)
        ? VolatileReads.of(VolatileReads.nameOf(function), source())
        : 0;
  }

  /**
   * A precondition for a sequence of calls. What it says of a later call it must say of the start
   * already, so it may look at nothing that calls change.
   */
  private Precondition ofEachCall(Precondition precondition, int number) {
    Set<String> variables = new LinkedHashSet<>(reach(precondition.name()).variables());
    variables.remove(VolatileReads.VALUES);
    if (number > 1 && !variables.isEmpty()) {
      throw DiagnosticException.user(
          "bad-precondition",
          "'%s' reads variables that the calls may change: %s"
              .formatted(precondition.name(), String.join(", ", variables)),
          "with --calls, a precondition may read only its parameters");
    }
    return precondition.ofEach(source(), number);
  }

  /** What a unit keeps between calls. */
  KeptState keptState(String function, ShapeOptions shapes, boolean precondition) {
    FunctionInfo unit = source().function(function).orElseThrow();
    Set<String> variables = reach(function).variables();
    return KeptState.of(
        source(),
        unit,
        variables,
        shapes,
        precondition,
        LayoutBuilder.build(source(), unit, variables, shapes, ShapeGuess.FIRST));
  }
}
