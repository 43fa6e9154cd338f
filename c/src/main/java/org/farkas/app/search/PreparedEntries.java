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
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.base.DiagnosticException;
import org.farkas.cfg.CallGraph;
import org.farkas.cfg.MemoryWrites;
import org.farkas.cfg.WrittenVariables;
import org.farkas.frontend.clang.Program;
import org.farkas.ir.Block;
import org.farkas.ir.Terminator;
import org.farkas.search.Precondition;
import org.farkas.source.CType;
import org.farkas.source.Constructor;
import org.farkas.source.EntryRequest;
import org.farkas.source.FunctionInfo;
import org.farkas.source.HandleTypes;
import org.farkas.source.Language.Trait;
import org.farkas.source.Preparation;
import org.farkas.source.Preparations;
import org.farkas.source.PreparedEntry;
import org.farkas.source.SourceModel;
import org.farkas.source.VariableInfo;
import org.farkas.testcase.UsedMembers;
import org.jspecify.annotations.NullMarked;

/**
 * Chooses the {@linkplain PreparedEntry prepared entries} of a program's functions: the handles
 * that each one needs, their constructors, and the operations that may change the state it reads.
 */
@NullMarked
public final class PreparedEntries {
  /** Each number of steps has an entry, so that solvers find the short tests first. */
  private static final List<Integer> STEPS = List.of(1, 2, 4);

  private static final int MAX_CONSTRUCTORS = 5;
  private static final int MAX_OPERATIONS = 16;

  /** Every function of a file may get automatic entries, so these are kept smaller. */
  private static final int MAX_AUTOMATIC_CONSTRUCTORS = 2;

  private static final int MAX_AUTOMATIC_OPERATIONS = 6;
  private static final long MAX_STRUCTURE_BYTES = 300L << 10;
  private static final Set<String> DESTRUCTORS =
      Set.of(
          "destroy", "free", "delete", "dispose", "unref", "deinit", "uninit", "cleanup", "fini");
  private static final Set<String> INSERTIONS =
      Set.of(
          "add",
          "insert",
          "push",
          "append",
          "prepend",
          "put",
          "enqueue",
          "feed",
          "write",
          "register");

  private final Program program;
  private final SourceModel source;
  private final CallGraph graph;
  private final WrittenVariables written;
  private final MemoryWrites writes;
  private final Map<String, UnitReach> reaches = new HashMap<>();

  /** The functions that a test can call for real, in source order. */
  private final List<FunctionInfo> api;

  private final List<Constructor> constructors;

  private PreparedEntries(Program program) {
    this.program = program;
    this.source = program.source();
    this.graph = CallGraph.of(program.module());
    this.written = WrittenVariables.of(program.module());
    this.writes = new MemoryWrites(program.module());
    this.api =
        source.functions().stream()
            .filter(each -> hasBody(source, each) && !each.fileLocal() && !each.type().variadic())
            .filter(each -> Preparation.canCall(each) && !each.name().equals("main"))
            .filter(each -> returns(each.name()))
            .toList();
    this.constructors =
        api.stream()
            .filter(each -> !isDestructor(each))
            .flatMap(each -> Constructor.of(each).stream())
            .filter(
                each ->
                    each.type().complete()
                        ? !each.form().inPlace() || fitsInPlace(each.type())
                        : !each.function().defined())
            .toList();
  }

  private static boolean fitsInPlace(CType.Record type) {
    return !type.flexible() && type.sizeBytes() > 0 && type.sizeBytes() <= MAX_STRUCTURE_BYTES;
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
            .filter(
                options ->
                    options.automatic()
                        || !options.setup().isEmpty()
                        || !program.companions().isEmpty())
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
    if (!fitsPrecondition(unit, options.precondition())) {
      return List.of();
    }
    Optional<Preparation> preparation = needed(unit, options);
    if (preparation.isEmpty() && options.automatic() && api.contains(unit)) {
      preparation = automatic(unit, options);
    }
    if (preparation.isEmpty()) {
      return List.of();
    }
    PreparedEntry first = preparation.get().entry();
    List<String> operations = operations(preparation.get(), again);
    if (operations.isEmpty()) {
      return isEmpty(preparation.get()) ? List.of() : List.of(first);
    }
    if (first.automatic()) {
      return List.of(first.withSteps(automaticSteps(first), operations));
    }
    return Stream.concat(
            Stream.of(first), STEPS.stream().map(steps -> first.withSteps(steps, operations)))
        .toList();
  }

  /** A function with more decisions tells more states apart. Variables need only a few calls. */
  private int automaticSteps(PreparedEntry entry) {
    Set<String> functions = reach(entry.unit()).functions();
    long decisions =
        source.decisions().stream().filter(each -> functions.contains(each.function())).count();
    return Math.clamp(
        1 + decisions / 2, 1, entry.constructors().isEmpty() ? 2 : PreparedEntry.MAX_STEPS);
  }

  /** The calls without which no test can run: the user's setup, and those for opaque handles. */
  private Optional<Preparation> needed(FunctionInfo unit, Preparations.Options options) {
    String setup =
        source
            .function(options.setup())
            .filter(each -> hasBody(source, each) && !each.name().equals("main"))
            .map(FunctionInfo::name)
            .orElse("");
    HandleTypes opaque = new HandleTypes(Set.of());
    List<VariableInfo> variables = setup.isEmpty() ? variablesWithHandles(unit, opaque) : List.of();
    Set<CType.Record> types = new LinkedHashSet<>();
    // A handle is opaque to the tested file, so only a linked function can look into it.
    if (!Collections.disjoint(reach(unit.name()).functions(), source.otherFunctions())) {
      types.addAll(argumentTypes(unit, opaque));
      variables.forEach(each -> opaque.in(each.type()).forEach(it -> types.add(it.type())));
    }
    PreparedEntry entry =
        new PreparedEntry(
            unit.name(),
            setup,
            options.precondition(),
            variables.stream().map(VariableInfo::irName).toList(),
            constructors(types, opaque, MAX_CONSTRUCTORS),
            List.of(),
            0,
            false);
    return Preparation.of(entry, source).filter(each -> !isEmpty(each));
  }

  /** The calls with which a user would build the structures and variables that the unit reads. */
  private Optional<Preparation> automatic(FunctionInfo unit, Preparations.Options options) {
    HandleTypes all = HandleTypes.builtBy(constructors);
    Set<String> state = reach(unit.name()).variables();
    String setup =
        api.stream()
            .filter(each -> Constructor.initialises(each) && all.takenBy(each).isEmpty())
            .filter(each -> Constructor.of(each).isEmpty() && writes.toAny(each.name(), state))
            .min(Comparator.comparingInt(each -> each.parameters().size()))
            .filter(_ -> !Constructor.initialises(unit))
            .map(FunctionInfo::name)
            .orElse("");
    return Preparation.of(
        new PreparedEntry(
            unit.name(),
            setup,
            options.precondition(),
            List.of(),
            constructors(argumentTypes(unit, all), all, MAX_AUTOMATIC_CONSTRUCTORS),
            List.of(),
            0,
            true),
        source);
  }

  private static boolean isEmpty(Preparation preparation) {
    return preparation.entry().setup().isEmpty() && preparation.handles().isEmpty();
  }

  private static Set<CType.Record> argumentTypes(FunctionInfo unit, HandleTypes handles) {
    return IntStream.range(0, unit.type().parameters().size())
        .mapToObj(i -> handles.inArgument(unit, i))
        .flatMap(List::stream)
        .map(HandleTypes.Member::type)
        .collect(Collectors.toCollection(LinkedHashSet::new));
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

  private List<VariableInfo> variablesWithHandles(FunctionInfo unit, HandleTypes handles) {
    return source.variables().stream()
        .filter(each -> reach(unit.name()).variables().contains(each.irName()))
        .filter(each -> each.writable() && !each.hidden() && each.enclosingFunction().isEmpty())
        .filter(each -> PreparedEntry.accepts(each.irName()))
        .filter(each -> !handles.in(each.type()).isEmpty())
        .toList();
  }

  /** The constructors of these types and of the handles that they take. */
  private List<String> constructors(Set<CType.Record> types, HandleTypes handles, int most) {
    List<String> names = new ArrayList<>();
    Set<CType.Record> seen = new HashSet<>(types);
    Deque<CType.Record> pending = new ArrayDeque<>(types);
    while (!pending.isEmpty()) {
      CType.Record type = pending.remove();
      List<Constructor> found =
          constructors.stream().filter(each -> each.type().equals(type)).toList();
      found = preferred(found, each -> handles.takenBy(each.function()).isEmpty());
      found =
          preferred(found, each -> Constructor.initialises(each.function()) || !type.complete());
      found = preferred(found, each -> !each.form().inPlace());
      List<Constructor> all = found;
      for (FunctionInfo each :
          found.stream()
              .map(Constructor::function)
              .sorted(
                  // Of an opaque type the general constructor, otherwise the one with defaults.
                  Comparator.comparing(
                          (FunctionInfo each) -> callsAnother(each, all) != type.complete())
                      .thenComparingInt(each -> each.parameters().size()))
              .limit(most)
              .toList()) {
        names.add(each.name());
        handles.takenBy(each).stream().filter(seen::add).forEach(pending::add);
      }
    }
    return names;
  }

  private static List<Constructor> preferred(List<Constructor> all, Predicate<Constructor> good) {
    return all.stream().anyMatch(good) ? all.stream().filter(good).toList() : all;
  }

  /** A constructor that calls another one is a special case of it. */
  private boolean callsAnother(FunctionInfo constructor, List<Constructor> all) {
    return all.stream()
        .anyMatch(each -> graph.directCallees(constructor.name()).contains(each.function().name()));
  }

  /** The functions that may change a handle, or a variable that the unit uses and tests leave. */
  private List<String> operations(Preparation preparation, boolean again) {
    PreparedEntry entry = preparation.entry();
    FunctionInfo unit = preparation.last().function();
    Set<CType.Record> built =
        preparation.handles().stream().map(Preparation.Handle::type).collect(Collectors.toSet());
    HandleTypes handles =
        entry.automatic() ? HandleTypes.builtBy(constructors) : new HandleTypes(Set.of());
    Set<String> state =
        entry.setup().isEmpty() && !entry.automatic() ? Set.of() : reach(unit.name()).variables();
    Predicate<FunctionInfo> changes =
        each ->
            !isDestructor(each)
                && (changesHandle(each, handles, built) || writes.toAny(each.name(), state));
    List<String> operations = new ArrayList<>();
    if (again || changes.test(unit)) {
      operations.add(unit.name());
    }
    api.stream()
        .filter(
            each ->
                !List.of(entry.unit(), entry.setup(), entry.precondition()).contains(each.name()))
        .filter(each -> built.containsAll(handles.takenBy(each)) && changes.test(each))
        .filter(each -> !entry.automatic() || !initialisesAgain(each, built))
        .sorted(
            Comparator.comparing((FunctionInfo each) -> !Constructor.isNamed(each, INSERTIONS))
                .thenComparingLong(each -> -sharedMembers(unit, each))
                .thenComparingInt(each -> reach(each.name()).functions().size()))
        .limit(entry.automatic() ? MAX_AUTOMATIC_OPERATIONS - operations.size() : MAX_OPERATIONS)
        .forEach(each -> operations.add(each.name()));
    return returns(entry.unit()) ? operations : List.of();
  }

  private static boolean initialisesAgain(FunctionInfo function, Set<CType.Record> built) {
    return Constructor.of(function)
        .filter(each -> built.contains(each.type()) && each.position() >= 0 && each.startsAnew())
        .isPresent();
  }

  /** How many names of members two functions both use. */
  private long sharedMembers(FunctionInfo one, FunctionInfo other) {
    Set<String> own = members(one);
    return members(other).stream().filter(own::contains).count();
  }

  private Set<String> members(FunctionInfo function) {
    return UsedMembers.of(source, reach(function.name()).functions()).names().orElse(Set.of());
  }

  /** A guess that saves time. A test that uses a freed handle is discarded anyway. */
  private static boolean isDestructor(FunctionInfo function) {
    boolean removesElement =
        function.parameters().size() > 1 && Constructor.isNamed(function, Set.of("delete"));
    return !(function.type().result() instanceof CType.Pointer)
        && !function.name().toLowerCase(Locale.ROOT).contains("freertos")
        && !removesElement
        && Constructor.isNamed(function, DESTRUCTORS);
  }

  private boolean changesHandle(
      FunctionInfo function, HandleTypes handles, Set<CType.Record> built) {
    List<CType> types = function.type().parameters();
    return IntStream.range(0, types.size())
        .filter(
            i ->
                handles
                    .of(types.get(i))
                    .or(() -> handles.replacedThrough(function, i))
                    .filter(built::contains)
                    .isPresent())
        .anyMatch(i -> !function.passedAsWritten() || writes.through(function.name(), i));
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
