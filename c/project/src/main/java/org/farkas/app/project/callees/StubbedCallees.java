package org.farkas.app.project.callees;

import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.farkas.base.DebugLog;
import org.farkas.cfg.CallGraph;
import org.farkas.frontend.clang.Program;
import org.farkas.frontend.scan.ModuleSymbols;
import org.farkas.source.CType;
import org.farkas.source.FunctionInfo;
import org.farkas.source.language.Language;
import org.jspecify.annotations.NullMarked;

/** The functions that a program stubs, and their code where the project has it. */
@NullMarked
public final class StubbedCallees {
  private final Program program;
  private final ModuleSymbols symbols;
  private final CalleeGraph graph;
  private final List<String> stubs;

  /**
   * Reads their code.
   *
   * @param file the program's tested file, from the root
   */
  public StubbedCallees(ProjectCode code, Path file, Program program) {
    this.program = program;
    this.symbols = ModuleSymbols.of(program);
    this.graph = new CalleeGraph(code, Set.of(file), symbols.defined(), CalleeGraph.Limits.NEAR);
    this.stubs =
        program.source().language().has(Language.Trait.LINKED_FILES) ? symbols.needed() : List.of();
    try {
      graph.add(stubs);
    } catch (RuntimeException | StackOverflowError e) {
      DebugLog.failure("reading the callees of " + file, e); // tests can do without
    }
  }

  public CalleeGraph graph() {
    return graph;
  }

  /** Those that the project defines. */
  public Set<String> defined() {
    return stubs.stream()
        .filter(name -> graph.global(name).isEmpty())
        .filter(name -> graph.defines(name) || graph.beyondLimits().contains(name))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /**
   * The functions that {@code --callees auto} may help, each with a stub that it would replace. A
   * stub that gives only numbers can do all that the real function can, so only the others count.
   */
  public Map<String, String> helpedByAuto() {
    Map<String, String> helped = new TreeMap<>();
    if (defined().isEmpty() || !program.companions().isEmpty()) {
      return helped;
    }
    Set<String> linked = new HashSet<>(AutoChoice.of(graph, symbols.onlyNeeded(), List.of()));
    linked.removeIf(
        name -> program.source().function(name).filter(StubbedCallees::givesPointers).isEmpty());
    CallGraph calls = CallGraph.of(program.module());
    for (FunctionInfo each : program.source().functions()) {
      if (each.defined() && !linked.isEmpty()) {
        calls.directCallees(each.name()).stream()
            .filter(linked::contains)
            .findFirst()
            .ifPresent(stub -> helped.put(each.name(), stub));
      }
    }
    return helped;
  }

  private static boolean givesPointers(FunctionInfo function) {
    return function.type().result() instanceof CType.Pointer
        || function.type().parameters().stream()
            .anyMatch(
                each ->
                    each instanceof CType.Pointer pointer
                        && !pointer.pointeeConst()
                        && pointer.pointee().containsPointer());
  }

  /** The absolute paths of the files and headers that were read. */
  public List<Path> files() {
    return graph.files().stream().flatMap(each -> each.files().stream()).distinct().toList();
  }
}
