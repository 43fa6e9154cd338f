package org.farkas.library.engine;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.base.ProjectFiles;
import org.farkas.replay.run.SymbolTable;
import org.jspecify.annotations.NullMarked;

/** Finds the shared libraries of this machine that define some symbols. */
@NullMarked
public final class InstalledLibraries {
  /** The linker searches these folders without a flag. */
  private static final List<Path> FOLDERS =
      Stream.of("/usr/local/lib", "/usr/lib/x86_64-linux-gnu", "/usr/lib64", "/usr/lib")
          .map(Path::of)
          .toList();

  /** A larger file is a compiler or a browser, and takes long to read. */
  private static final long MAX_BYTES = 16 << 20;

  private InstalledLibraries() {}

  /**
   * The flags for few libraries that define many of the symbols. Of two that define the same, the
   * smaller is the original, and the other has a copy of it.
   */
  public static List<String> flagsFor(Set<String> symbols) {
    Map<Path, Set<String>> defined = new HashMap<>();
    FOLDERS.stream()
        .filter(_ -> !symbols.isEmpty())
        .flatMap(it -> ProjectFiles.entries(it).stream())
        .filter(it -> String.valueOf(it.getFileName()).matches("lib[\\w+.-]+\\.so"))
        .filter(it -> it.toFile().length() <= MAX_BYTES)
        .forEach(
            file ->
                SymbolTable.ofAnyFile(file)
                    .ifPresent(
                        table ->
                            defined.put(
                                file,
                                symbols.stream()
                                    .filter(it -> table.find(it).isPresent())
                                    .collect(Collectors.toCollection(HashSet::new)))));
    List<String> flags = new ArrayList<>();
    while (defined.values().stream().anyMatch(it -> !it.isEmpty())) {
      Map.Entry<Path, Set<String>> best =
          defined.entrySet().stream()
              .min(
                  Comparator.<Map.Entry<Path, Set<String>>>comparingInt(it -> -it.getValue().size())
                      .thenComparingLong(it -> it.getKey().toFile().length())
                      .thenComparing(Map.Entry.comparingByKey()))
              .orElseThrow();
      flags.add(String.valueOf(best.getKey().getFileName()).replaceFirst("lib(.*)\\.so", "-l$1"));
      Set<String> taken = Set.copyOf(best.getValue());
      defined.values().forEach(it -> it.removeAll(taken));
    }
    return flags;
  }
}
