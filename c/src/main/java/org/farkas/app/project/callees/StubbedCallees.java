package org.farkas.app.project.callees;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.farkas.frontend.clang.Program;
import org.farkas.source.Language;
import org.jspecify.annotations.NullMarked;

/** The functions that a program stubs, and their code where the project has it. */
@NullMarked
public final class StubbedCallees {
  private final CalleeGraph graph;
  private final List<String> stubs;

  /**
   * Reads their code.
   *
   * @param file the program's tested file, from the root
   */
  public StubbedCallees(ProjectCode code, Path file, Program program) {
    ModuleSymbols symbols = ModuleSymbols.of(program);
    this.graph = new CalleeGraph(code, Set.of(file), symbols.defined(), CalleeGraph.Limits.NEAR);
    this.stubs =
        program.source().language().has(Language.Trait.LINKED_FILES) ? symbols.needed() : List.of();
    graph.add(stubs);
  }

  /** Those that the project defines. */
  public Set<String> defined() {
    return stubs.stream()
        .filter(name -> graph.global(name).isEmpty())
        .filter(name -> graph.defines(name) || graph.beyondLimits().contains(name))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** The absolute paths of the files and headers that were read. */
  public List<Path> files() {
    return graph.files().stream().flatMap(each -> each.files().stream()).distinct().toList();
  }
}
