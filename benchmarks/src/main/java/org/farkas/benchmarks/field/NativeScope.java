package org.farkas.benchmarks.field;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;

/**
 * The measured files of a C or C++ code base, with the entries that compile them.
 *
 * @param selection the arguments that restrict Farkas to these files
 */
@NullMarked
public record NativeScope(Map<MeasuredFile, CompileEntry> files, List<String> selection) {
  /** The time after which {@code farkas generate} is stopped. */
  public static final Duration LIMIT = Duration.ofMinutes(4);

  private static final String BUDGET_OF_LARGE_FILES = "75s";

  public static NativeScope of(CodeBase base, Path project, Path scratch) throws IOException {
    List<CompileEntry> entries = CompileEntry.read(project);
    List<Path> paths = base.files().stream().map(project::resolve).toList();
    Map<MeasuredFile, CompileEntry> files = new LinkedHashMap<>();
    Set<Path> otherFiles = new TreeSet<>();
    for (Path path : paths) {
      CompileEntry entry = CompileEntry.of(path, entries);
      LlvmCoverage source = LlvmCoverage.ofSource(entry, !entry.file().equals(path), scratch);
      MeasuredFile file = MeasuredFile.of(path, source);
      if (file.functions().isEmpty()) {
        throw new IOException(
            "clang finds no function in %s; check its flags in compile_commands.json"
                .formatted(path));
      }
      files.put(file, entry);
      otherFiles.addAll(source.files());
    }
    List<Path> modules = files.values().stream().map(CompileEntry::file).distinct().toList();
    otherFiles.removeIf(
        file -> !file.startsWith(project) || paths.contains(file) || modules.contains(file));
    List<String> words = new ArrayList<>(List.of("."));
    modules.forEach(file -> words.add("--include=" + project.relativize(file)));
    otherFiles.forEach(file -> words.add("--exclude=" + project.relativize(file)));
    return new NativeScope(files, List.copyOf(words));
  }

  public List<Path> paths() {
    return files.keySet().stream().map(MeasuredFile::path).toList();
  }

  /** Returns the arguments of {@code farkas generate}, as a list that the caller may extend. */
  public List<String> arguments() {
    List<String> words = new ArrayList<>(selection);
    if (functions() > NativeFiles.MOST_FUNCTIONS) {
      words.add("--total-budget=" + BUDGET_OF_LARGE_FILES);
    }
    return words;
  }

  /** Returns how the arguments differ from the default, as a list that the caller may extend. */
  public List<String> remarks() {
    List<String> remarks = new ArrayList<>();
    if (functions() > NativeFiles.MOST_FUNCTIONS) {
      remarks.add(functions() + " functions, so `--total-budget " + BUDGET_OF_LARGE_FILES + "`");
    }
    return remarks;
  }

  private int functions() {
    return files.keySet().stream().mapToInt(file -> file.functions().size()).sum();
  }
}
