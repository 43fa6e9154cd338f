package org.farkas.benchmarks.field.whole;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.farkas.benchmarks.field.CodeBase;
import org.farkas.benchmarks.field.Command;
import org.farkas.benchmarks.field.CompileEntry;
import org.farkas.benchmarks.field.LlvmCoverage;
import org.farkas.benchmarks.field.Workers;
import org.jspecify.annotations.NullMarked;

/**
 * The branches of C or C++ sources, as llvm-cov finds them in the prepared compile commands.
 *
 * @param origin what they were counted from; the cache is valid while it stays the same
 * @param outcomes the names that {@link BranchOutcomes} gives them
 */
@NullMarked
record NativeSources(String origin, Set<String> files, Set<String> outcomes)
    implements MainSources {
  private static final ObjectMapper JSON = new ObjectMapper();

  static NativeSources of(CodeBase base, Path project) throws IOException {
    Path database = project.resolve("field-whole/compile_commands.json");
    if (!Files.exists(database)) {
      throw new IOException(
          database + " is missing; prepare it as docs/internals/benchmarks.md describes");
    }
    String origin = base.commit() + base.sources() + Files.readString(database).hashCode();
    Path cache = database.resolveSibling("branches.json");
    if (Files.exists(cache)) {
      NativeSources cached = JSON.readValue(cache.toFile(), NativeSources.class);
      if (cached.origin.equals(origin)) {
        return cached;
      }
    }
    BranchOutcomes found = count(base, project, CompileEntry.read(database.resolveSibling("")));
    NativeSources sources = new NativeSources(origin, found.files(), found.all());
    JSON.writerWithDefaultPrettyPrinter().writeValue(cache.toFile(), sources);
    return sources;
  }

  private static BranchOutcomes count(CodeBase base, Path project, List<CompileEntry> entries)
      throws IOException {
    List<Path> roots = base.sources().stream().map(project::resolve).map(Path::normalize).toList();
    Path scratch = Files.createTempDirectory("farkas-field");
    BranchOutcomes outcomes = new BranchOutcomes();
    try (Workers workers = new Workers()) {
      List<Workers.Pending<LlvmCoverage>> pending = new ArrayList<>();
      for (CompileEntry entry : entries) {
        pending.add(workers.start(() -> compile(entry, scratch)));
      }
      for (Workers.Pending<LlvmCoverage> each : pending) {
        LlvmCoverage coverage = each.get();
        coverage.files().stream()
            .filter(file -> roots.stream().anyMatch(file::startsWith))
            .forEach(file -> outcomes.add(coverage, project, file));
      }
    } finally {
      Command.run(project, Duration.ofMinutes(1), List.of("rm", "-rf", scratch.toString()));
    }
    return outcomes;
  }

  /** Includes unused inline functions if it can: clang cannot emit all those of immintrin.h. */
  static LlvmCoverage compile(CompileEntry entry, Path scratch) throws IOException {
    try {
      return LlvmCoverage.ofSource(entry, true, scratch);
    } catch (IOException _) {
      return LlvmCoverage.ofSource(entry, false, scratch);
    }
  }

  @Override
  public long branches() {
    return outcomes.size();
  }
}
