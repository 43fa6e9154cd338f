package org.farkas.app.search;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.cfg.CallGraph;
import org.farkas.cfg.MemoryWrites;
import org.farkas.cfg.WrittenVariables;
import org.farkas.frontend.clang.Program;
import org.farkas.ir.Block;
import org.farkas.ir.Terminator;
import org.farkas.source.CType;
import org.farkas.source.FunctionInfo;
import org.farkas.source.PreparedEntry;
import org.farkas.source.SourceModel;
import org.farkas.source.entries.Constructor;
import org.farkas.source.entries.Destructors;
import org.farkas.source.entries.HandleTypes;
import org.farkas.source.entries.Preparation;
import org.jspecify.annotations.NullMarked;

/** Chooses the calls of a prepared entry. Not thread-safe. */
@NullMarked
final class PublicCalls {

  private static final long MAX_STRUCTURE_BYTES = 300L << 10;

  private final Program program;
  private final SourceModel source;
  private final CallGraph graph;
  private final WrittenVariables written;
  private final MemoryWrites writes;
  private final Map<String, UnitReach> reaches = new HashMap<>();

  /** The functions that a test can call for real, in source order. */
  private final List<FunctionInfo> api;

  private final List<Constructor> constructors;

  PublicCalls(Program program) {
    this.program = program;
    this.source = program.source();
    this.graph = CallGraph.of(program.module());
    this.written = WrittenVariables.of(program.module());
    this.writes = new MemoryWrites(program.module());
    this.api =
        source.functions().stream()
            .filter(
                each ->
                    PreparedEntries.hasBody(source, each)
                        && !each.fileLocal()
                        && !each.type().variadic())
            .filter(each -> Preparation.canCall(each) && !each.name().equals("main"))
            .filter(each -> returns(each.name()))
            .toList();
    this.constructors =
        api.stream()
            .filter(each -> !Destructors.contains(each))
            .flatMap(each -> Constructor.of(each).stream())
            .filter(this::storesItsResult)
            .filter(
                each ->
                    each.type().complete()
                        ? !each.form().inPlace() || fitsInPlace(each.type())
                        : !each.function().defined())
            .toList();
  }

  boolean contains(FunctionInfo function) {
    return api.contains(function);
  }

  /** The constructors of these types and of the handles that they take. */
  List<String> constructors(Set<CType.Record> types, HandleTypes handles) {
    List<String> names = new ArrayList<>();
    Set<CType.Record> seen = new HashSet<>(types);
    Deque<CType.Record> pending = new ArrayDeque<>(types);
    while (!pending.isEmpty()) {
      CType.Record type = pending.remove();
      List<Constructor> found =
          constructors.stream().filter(each -> each.type().equals(type)).toList();
      found = preferred(found, each -> handles.takenBy(each.function()).isEmpty());

      List<Constructor> all = found;
      for (FunctionInfo each :
          found.stream()
              .map(Constructor::function)
              .sorted(
                  Comparator.comparing((FunctionInfo each) -> callsAnother(each, all))
                      .thenComparingInt(each -> each.parameters().size()))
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
  List<String> operations(Preparation preparation, boolean again) {
    PreparedEntry entry = preparation.entry();
    FunctionInfo unit = preparation.last().function();
    Set<CType.Record> built =
        preparation.handles().stream().map(Preparation.Handle::type).collect(Collectors.toSet());
    HandleTypes handles = entry.automatic() ? handles() : new HandleTypes(Set.of());
    Set<String> state =
        entry.setup().isEmpty() && !entry.automatic() ? Set.of() : reach(unit.name()).variables();
    Predicate<FunctionInfo> changes =
        each ->
            !Destructors.contains(each)
                && (changesHandle(each, handles, built) || writes.toAny(each.name(), state));
    List<String> operations = new ArrayList<>();
    if (again || changes.test(unit)) {
      operations.add(unit.name());
    }
    api.stream()
        .filter(each -> built.containsAll(handles.takenBy(each)) && changes.test(each))
        .map(FunctionInfo::name)
        .filter(each -> !List.of(entry.unit(), entry.setup(), entry.precondition()).contains(each))
        .forEach(operations::add);
    return returns(entry.unit()) ? operations : List.of();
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

  UnitReach reach(String function) {
    return reaches.computeIfAbsent(
        function, _ -> UnitReach.of(function, program.module(), graph, written, source));
  }

  /** A parameter like {@code struct item **items} may as well be an array that is only read. */
  private boolean storesItsResult(Constructor each) {
    return each.form() != Constructor.Form.STORES_POINTER
        || !each.type().complete()
        || (each.function().passedAsWritten()
            && writes.through(each.function().name(), each.position()));
  }

  private static boolean fitsInPlace(CType.Record type) {
    return !type.flexible() && type.sizeBytes() > 0 && type.sizeBytes() <= MAX_STRUCTURE_BYTES;
  }

  /** The handles of all types that have a constructor. */
  HandleTypes handles() {
    return HandleTypes.builtBy(constructors);
  }
}
