package org.farkas.benchmarks.field;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * The rule that chooses the files of a C or C++ code base; docs/internals/benchmarks.md states it.
 */
@NullMarked
final class NativeFiles {
  /** The default budget of this many functions is all that the time limit of a set allows. */
  static final int MOST_FUNCTIONS = 25;

  private static final int ENOUGH_FUNCTIONS = 12;
  private static final int FEWEST_FUNCTIONS = 6;
  private static final int MOST_FILES = 4;
  private static final int FEWEST_BRANCHES = 10;

  private NativeFiles() {}

  static List<String> choose(CodeBase base, Path project, Path scratch) throws IOException {
    List<CompileEntry> entries = CompileEntry.read(project);
    List<Path> sources =
        base.sources().stream().map(project::resolve).map(Path::normalize).toList();
    List<Path> candidates = within(sources, entries.stream().map(CompileEntry::file));
    Optional<LlvmCoverage> headers = Optional.empty();
    if (candidates.isEmpty()) {
      headers = Optional.of(LlvmCoverage.ofSource(entries.getFirst(), true, scratch));
      candidates = within(sources, headers.get().files().stream());
    }
    List<String> chosen = new ArrayList<>();
    List<String> tooLarge = new ArrayList<>();
    int functions = 0;
    for (String name : TypicalFiles.inOrder(project, candidates)) {
      if (functions >= ENOUGH_FUNCTIONS || chosen.size() == MOST_FILES) {
        break;
      }
      Path path = project.resolve(name);
      MeasuredFile file;
      try {
        file =
            MeasuredFile.of(
                path,
                headers.isPresent()
                    ? headers.get()
                    : LlvmCoverage.ofSource(CompileEntry.of(path, entries), false, scratch));
      } catch (IOException doesNotCompile) {
        continue;
      }
      if (file.branches().whole() < FEWEST_BRANCHES) {
        continue;
      }
      if (functions + file.functions().size() > MOST_FUNCTIONS) {
        tooLarge.add(name);
      } else {
        chosen.add(name);
        functions += file.functions().size();
      }
    }
    return functions < FEWEST_FUNCTIONS && !tooLarge.isEmpty() ? tooLarge.subList(0, 1) : chosen;
  }

  private static List<Path> within(List<Path> sources, Stream<Path> files) {
    return files
        .filter(file -> sources.stream().anyMatch(file::startsWith) && Files.exists(file))
        .distinct()
        .toList();
  }
}
