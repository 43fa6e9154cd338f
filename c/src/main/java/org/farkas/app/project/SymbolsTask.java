package org.farkas.app.project;

import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.farkas.app.GeneratedFrom;
import org.farkas.app.SourceRequest;
import org.farkas.app.c.ClangEngine;
import org.farkas.app.campaign.TaskPlace;
import org.farkas.exec.library.MathRanges;
import org.farkas.source.FunctionInfo;
import org.farkas.source.VariableInfo;
import org.jspecify.annotations.NullMarked;

/**
 * Reads the symbols of a C file, here or as a task of a campaign.
 *
 * @param root of the project on the driver
 * @param file from the root
 */
@NullMarked
public record SymbolsTask(String root, String file, List<String> flags) {
  /** The functions and variables that a file defines for others, and, sorted, those it needs. */
  record Symbols(Set<String> defined, List<String> needed) {}

  /** Reads them on an executor. */
  public Record run(TaskPlace place) {
    return read(place.of(root));
  }

  /** Reads them in a project that lies in a folder. */
  Symbols read(Path folder) {
    List<String> all = new GeneratedFrom(folder, true).flags(flags, Path.of(file));
    try (ClangEngine engine =
        ClangEngine.open(new SourceRequest(folder.resolve(file), all, Set.of(), false, false))) {
      Set<String> defined = new HashSet<>();
      Set<String> needed = new TreeSet<>();
      for (FunctionInfo each : engine.source().functions()) {
        if (!each.fileLocal()
            && (!each.fromSystemHeader() || MathRanges.functions().contains(each.name()))
            && !each.inline()
            && !each.name().equals("main")
            && engine.program().module().functions().containsKey(each.name())) {
          (each.defined() ? defined : needed).add(each.name());
        }
      }
      for (VariableInfo each : engine.source().variables()) {
        if (!each.fileLocal()
            && !each.fromSystemHeader()
            && each.enclosingFunction().isEmpty()
            && engine.program().module().globals().containsKey(each.irName())) {
          (each.defined() ? defined : needed).add(each.irName());
        }
      }
      defined.removeAll(engine.source().weakDefinitions().names());
      return new Symbols(defined, List.copyOf(needed));
    }
  }
}
