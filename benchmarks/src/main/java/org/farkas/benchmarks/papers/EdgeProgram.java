package org.farkas.benchmarks.papers;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.farkas.frontend.clang.ClangFrontEnd;
import org.farkas.source.FunctionInfo;
import org.farkas.source.SourceModel;
import org.jspecify.annotations.NullMarked;

/**
 * Our version of one of the programs of Lapierre (1998).
 *
 * @param edges the number of edges in the graphs of all its functions
 */
@NullMarked
public record EdgeProgram(Path file, List<String> functions, int edges) {
  /** Reads the program that {@code printed.csv} gives this name. */
  public static EdgeProgram read(Path root, String name, Path scratch) throws IOException {
    Path file = root.resolve("benchmarks/data/edges/" + name + ".c");
    SourceModel source =
        ClangFrontEnd.load(file, List.of(), Files.createTempDirectory(scratch, "source")).source();
    List<String> functions =
        source.functions().stream()
            .filter(it -> it.defined() && !it.fromSystemHeader())
            .map(FunctionInfo::name)
            .toList();
    return new EdgeProgram(
        file, functions, functions.stream().mapToInt(it -> source.edges().of(it).edges()).sum());
  }
}
