package org.farkas.app.search;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.base.DiagnosticException;
import org.farkas.cfg.CallGraph;
import org.farkas.cfg.WrittenVariables;
import org.farkas.frontend.clang.Program;
import org.farkas.ir.Block;
import org.farkas.ir.Instruction;
import org.farkas.ir.Terminator;
import org.farkas.ir.Value;
import org.farkas.search.Precondition;
import org.farkas.source.CType;
import org.farkas.source.EntryRequest;
import org.farkas.source.FunctionInfo;
import org.farkas.source.HandleTypes;
import org.farkas.source.Language.Trait;
import org.farkas.source.Preparation;
import org.farkas.source.Preparations;
import org.farkas.source.PreparedEntry;
import org.farkas.source.SourceModel;
import org.farkas.source.VariableInfo;
import org.jspecify.annotations.NullMarked;

/**
 * Chooses the {@linkplain PreparedEntry prepared entries} of a program's functions: the handles
 * that each one needs, their constructors, and the operations that may change the state it reads.
 */
@NullMarked
public final class PreparedEntries {
  /** Each number of steps has an entry, so that the short tests are found first. */
  private static final List<Integer> STEPS = List.of(1, 2, PreparedEntry.MAX_STEPS);

  private static final int MAX_CONSTRUCTORS = 5;
  private static final int MAX_OPERATIONS = 16;

  private static final Pattern DESTRUCTOR =
      Pattern.compile("(?i)destroy|free(?!rtos)|delete|dispose|unref");

  private final Program program;
  private final SourceModel source;
  private final CallGraph graph;
  private final WrittenVariables written;
  private final Map<String, UnitReach> reaches = new HashMap<>();

  /** The functions that a test can call for real, in source order. */
  private final List<FunctionInfo> api;

  private PreparedEntries(Program program) {
    this.program = program;
    this.source = program.source();
    this.graph = CallGraph.of(program.module());
    this.written = WrittenVariables.of(program.module());
    this.api =
        source.functions().stream()
            .filter(each -> hasBody(source, each) && !each.fileLocal() && !each.type().variadic())
            .filter(each -> Preparation.canCall(each) && !each.name().equals("main"))
            .filter(each -> returns(each.name()))
            .toList();
  }

  /** The entries that a program should have for these options. */
  public static List<PreparedEntry> choose(Program program, EntryRequest request) {
    SourceModel source = program.source();
    Map<FunctionInfo, Preparations.Options> units = new LinkedHashMap<>();
    for (FunctionInfo each : source.functions()) {
      if (each.defined()
          && !each.fromSystemHeader()
          && program.module().functions().containsKey(each.name())
          && (request.units().isEmpty() || request.units().contains(each.name()))) {
        request
            .preparations()
            .optionsOf(each.name())
            .filter(options -> !options.setup().isEmpty() || !program.companions().isEmpty())
            .ifPresent(options -> units.put(each, options));
      }
    }
    if (units.isEmpty() || !source.language().has(Trait.PREPARED_CALLS)) {
      return List.of();
    }
    PreparedEntries chooser = new PreparedEntries(program);
    List<PreparedEntry> entries = new ArrayList<>();
    units.forEach(
        (unit, options) ->
            entries.addAll(chooser.of(unit, options, request.calls().of(unit.name()) > 1)));
    return entries;
  }

  /** Whether the tested file or a linked one defines a function. */
  public static boolean hasBody(SourceModel source, FunctionInfo function) {
    return !function.fromSystemHeader()
        && (function.defined() || source.otherFunctions().contains(function.name()));
  }

  private List<PreparedEntry> of(FunctionInfo unit, Preparations.Options options, boolean again) {
    String setup =
        source
            .function(options.setup())
            .filter(each -> hasBody(source, each) && !each.name().equals("main"))
            .map(FunctionInfo::name)
            .orElse("");
    List<VariableInfo> variables = setup.isEmpty() ? variablesWithHandles(unit) : List.of();
    Set<CType.Record> types = new LinkedHashSet<>();
    // A handle is opaque to the tested file, so only a linked function can look into it.
    if (!Collections.disjoint(reach(unit.name()).functions(), source.otherFunctions())) {
      Stream.concat(
              unit.type().parameters().stream().map(HandleTypes::inArgument),
              variables.stream().map(each -> HandleTypes.in(each.type())))
          .forEach(members -> members.forEach(each -> types.add(each.type())));
    }
    PreparedEntry first =
        new PreparedEntry(
            unit.name(),
            setup,
            options.precondition(),
            variables.stream().map(VariableInfo::irName).toList(),
            constructors(types),
            List.of(),
            0);
    Optional<Preparation> preparation =
        Preparation.of(first, source).filter(each -> !setup.isEmpty() || !each.handles().isEmpty());
    if (preparation.isEmpty() || !fitsPrecondition(unit, options.precondition())) {
      return List.of();
    }
    List<String> operations = operations(preparation.get(), again);
    return Stream.concat(
            Stream.of(first),
            STEPS.stream()
                .filter(_ -> !operations.isEmpty())
                .map(steps -> first.withSteps(steps, operations)))
        .toList();
  }

  /** A precondition that does not fit is reported later, and must not break the entry's text. */
  private boolean fitsPrecondition(FunctionInfo unit, String precondition) {
    try {
      if (!precondition.isEmpty()) {
        Precondition.checked(source, unit, precondition);
      }
      return true;
    } catch (DiagnosticException _) {
      return false;
    }
  }

  private List<VariableInfo> variablesWithHandles(FunctionInfo unit) {
    return source.variables().stream()
        .filter(each -> reach(unit.name()).variables().contains(each.irName()))
        .filter(each -> each.writable() && !each.hidden() && each.enclosingFunction().isEmpty())
        .filter(each -> PreparedEntry.accepts(each.irName()))
        .filter(each -> !HandleTypes.in(each.type()).isEmpty())
        .toList();
  }

  /** The constructors of these types and of the handles that they take. */
  private List<String> constructors(Set<CType.Record> types) {
    List<String> names = new ArrayList<>();
    Set<CType.Record> seen = new HashSet<>(types);
    Deque<CType.Record> pending = new ArrayDeque<>(types);
    while (!pending.isEmpty()) {
      Optional<CType.Record> type = Optional.of(pending.remove());
      List<FunctionInfo> found =
          api.stream()
              .filter(each -> !each.defined() && HandleTypes.builtBy(each).equals(type))
              .filter(each -> !isDestructor(each))
              .toList();
      boolean direct = found.stream().anyMatch(each -> HandleTypes.takenBy(each).isEmpty());
      for (FunctionInfo each :
          found.stream()
              .filter(each -> !direct || HandleTypes.takenBy(each).isEmpty())
              .sorted(
                  Comparator.comparing((FunctionInfo each) -> callsAnother(each, found))
                      .thenComparingInt(each -> each.parameters().size()))
              .limit(MAX_CONSTRUCTORS)
              .toList()) {
        names.add(each.name());
        HandleTypes.takenBy(each).stream().filter(seen::add).forEach(pending::add);
      }
    }
    return names;
  }

  /** A constructor that calls another one is a special case of it. */
  private boolean callsAnother(FunctionInfo constructor, List<FunctionInfo> all) {
    return all.stream()
        .anyMatch(each -> graph.directCallees(constructor.name()).contains(each.name()));
  }

  /** The functions that may change a handle or, after a setup, a variable that the unit uses. */
  private List<String> operations(Preparation preparation, boolean again) {
    PreparedEntry entry = preparation.entry();
    Set<CType.Record> built =
        preparation.handles().stream().map(Preparation.Handle::type).collect(Collectors.toSet());
    Set<String> state = entry.setup().isEmpty() ? Set.of() : reach(entry.unit()).variables();
    List<String> operations = new ArrayList<>();
    if (again || (!state.isEmpty() && stores(entry.unit()))) {
      operations.add(entry.unit());
    }
    api.stream()
        .filter(
            each ->
                !List.of(entry.unit(), entry.setup(), entry.precondition()).contains(each.name()))
        .filter(each -> built.containsAll(HandleTypes.takenBy(each)) && stores(each.name()))
        .filter(
            each ->
                changesHandle(each) || !Collections.disjoint(state, reach(each.name()).variables()))
        .sorted(Comparator.comparingInt(each -> reach(each.name()).functions().size()))
        .limit(MAX_OPERATIONS)
        .forEach(each -> operations.add(each.name()));
    return returns(entry.unit()) ? operations : List.of();
  }

  /** A guess that saves time. A test that uses a freed handle is discarded anyway. */
  private static boolean isDestructor(FunctionInfo function) {
    return function.parameters().size() == 1
        && HandleTypes.of(function.type().result()).isEmpty()
        && DESTRUCTOR.matcher(function.name()).find();
  }

  private static boolean changesHandle(FunctionInfo function) {
    return !function.defined()
        && !isDestructor(function)
        && function.type().parameters().stream()
            .anyMatch(each -> HandleTypes.mutable(each).isPresent());
  }

  /** Whether a call may write to memory; a getter does not. */
  private boolean stores(String function) {
    return reach(function).functions().stream()
        .flatMap(this::blocks)
        .flatMap(block -> block.instructions().stream())
        .anyMatch(
            each ->
                each instanceof Instruction.Store
                    || (each instanceof Instruction.Call call
                        && call.callee() instanceof Value.FunctionAddress callee
                        && callee.name().startsWith("llvm.mem")));
  }

  private boolean returns(String function) {
    return blocks(function).anyMatch(block -> block.terminator() instanceof Terminator.Return);
  }

  private Stream<Block> blocks(String function) {
    return Optional.ofNullable(program.module().functions().get(function)).stream()
        .flatMap(each -> each.blocks().stream());
  }

  private UnitReach reach(String function) {
    return reaches.computeIfAbsent(
        function, _ -> UnitReach.of(function, program.module(), graph, written, source));
  }
}
