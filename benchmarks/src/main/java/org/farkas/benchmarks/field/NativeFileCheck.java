package org.farkas.benchmarks.field;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.farkas.benchmarks.field.Workers.Pending;
import org.jspecify.annotations.NullMarked;

/** Scores what Farkas delivered for one C or C++ file. */
@NullMarked
record NativeFileCheck(MeasuredFile source, Pending<MutantSchema> schema, Optional<Builds> builds) {
  /** The builds of a suite. */
  record Builds(
      Suite suite,
      Pending<Command> sanitized,
      Pending<Boolean> passes,
      Pending<Optional<Path>> withMutants,
      Pending<Optional<LlvmCoverage>> coverage) {}

  /** Starts the builds, the slowest first. */
  static NativeFileCheck start(
      MeasuredFile source,
      Pending<MutantSchema> schema,
      Optional<Suite> suite,
      boolean thorough,
      Workers workers) {
    return new NativeFileCheck(
        source,
        schema,
        suite.map(
            each ->
                new Builds(
                    each,
                    workers.start(() -> each.underSanitizers(thorough)),
                    workers.start(each::passes),
                    workers.start(() -> each.programWith(schema.get())),
                    workers.start(each::coverage))));
  }

  boolean passes() throws IOException {
    return builds.isPresent() && builds.get().passes().get();
  }

  /** Returns the score, and writes the survivors and the sanitizers' errors to the folder. */
  Score score(List<MeasuredFile.Target> targets, Path folder) throws IOException {
    String name = "`" + source.path().getFileName() + "`";
    List<Mutant> mutants = schema.get().mutants();
    if (!passes()) {
      return new Score(
          source.decided(targets),
          source.refused(targets),
          source.branches(),
          new Share(0, mutants.size()),
          Share.NONE,
          new Share(0, 1),
          0,
          Share.NONE,
          0,
          List.of(name + (builds.isEmpty() ? " has no suite" : " has a suite that fails")));
    }
    Builds built = builds.orElseThrow();
    Command sanitized = built.sanitized().get();
    if (!sanitized.passed()) {
      Path log = folder.resolve("sanitizers-" + built.suite().file().getFileName() + ".txt");
      Files.writeString(log, sanitized.output());
    }
    Optional<LlvmCoverage> coverage = built.coverage().get();
    MeasuredFile covered = coverage.map(source::with).orElse(source);
    List<Mutant> reached =
        mutants.stream().filter(each -> covered.isExecuted(each.start())).toList();
    Optional<Path> program = built.withMutants().get();
    int killed = program.isPresent() ? kills(program.get(), reached, folder) : 0;
    long testLines = SourceText.read(built.suite().file()).nonBlankLines();
    return new Score(
        source.decided(targets),
        source.refused(targets),
        covered.branches(),
        new Share(killed, mutants.size()),
        new Share(killed, reached.size()),
        new Share(sanitized.passed() ? 1 : 0, 1),
        0,
        new Share(testLines, source.source().nonBlankLines()),
        0,
        coverage.isPresent() && program.isPresent()
            ? List.of()
            : List.of(name + ": the suite fails in the build for llvm-cov or for mutants"));
  }

  private int kills(Path program, List<Mutant> reached, Path folder) throws IOException {
    List<Survivor> survivors =
        Suite.survivors(program, schema.get(), reached).stream()
            .map(each -> Survivor.of(each, source.source()))
            .toList();
    Survivor.list(survivors, source.path(), folder);
    return reached.size() - survivors.size();
  }
}
