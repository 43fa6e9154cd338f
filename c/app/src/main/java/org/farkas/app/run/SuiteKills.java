package org.farkas.app.run;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.farkas.app.ScratchFolder;
import org.farkas.base.Budget;
import org.farkas.base.ProjectFiles;
import org.farkas.base.ToolRun;
import org.farkas.frontend.clang.MeasuredSource;
import org.farkas.frontend.clang.ast.CompilerError;
import org.farkas.frontend.clang.driver.BuildSettings;
import org.farkas.frontend.clang.driver.ClangTools;
import org.farkas.frontend.clang.driver.FlagPaths;
import org.farkas.frontend.clang.mutants.Change;
import org.farkas.frontend.clang.mutants.MutatedText;
import org.farkas.model.Decision;
import org.farkas.model.Mutant;
import org.farkas.replay.build.NativeBuild;
import org.farkas.replay.trial.MutantTrial;
import org.farkas.replay.trial.SuiteBuild;
import org.farkas.source.language.Language;
import org.jspecify.annotations.NullMarked;

/**
 * Runs a committed C or C++ suite of any framework on the mutants of one file. A mutant is killed
 * if the program fails.
 */
@NullMarked
public final class SuiteKills {
  private final Path tests;
  private final SuiteBuild build;
  private final Path file;
  private final Path scratch;
  private final HostRunner runner;

  private SuiteKills(StoredSuite suite, Path file, Path scratch, Budget budget) {
    this.tests = suite.tests();
    this.build = suite.build();
    this.file = file;
    this.scratch = scratch;
    this.runner = HostRunner.inSandbox(scratch, CommittedSuite.TEST_MILLIS, budget);
  }

  /**
   * Those of the wanted mutants that a suite kills.
   *
   * @param suite its main file, from the output folder
   * @throws DiagnosticException if it cannot run on them
   */
  public static List<Mutant> of(
      Path out, String suite, Path file, Predicate<Mutant> wanted, Budget budget) {
    StoredSuite stored =
        DeliveredSuite.in(out).stream()
            .filter(it -> it.file().equals(suite))
            .flatMap(it -> StoredSuite.of(out, it).stream())
            .filter(it -> it.build().checksums().isEmpty())
            .findFirst()
            .orElseThrow(() -> MutantTrial.failure("it does not compile the file itself"));
    try (ScratchFolder scratch = ScratchFolder.create()) {
      try {
        return new SuiteKills(stored, file, scratch.path(), budget).run(wanted, budget);
      } catch (IOException e) {
        throw NativeBuild.scratchFailure(scratch.path(), e);
      }
    }
  }

  private List<Mutant> run(Predicate<Mutant> wanted, Budget budget) throws IOException {
    // If no part is the file, the tests include it.
    SuiteBuild.Part host =
        build.parts().stream()
            .filter(it -> isFile(tests.resolve(it.source())))
            .findFirst()
            .orElse(build.ownParts().getLast());
    Optional<MeasuredSource> source = read(host);
    List<Change> changes =
        source.stream()
            .flatMap(it -> it.mutants().stream())
            .filter(it -> wanted.test(it.mutant()))
            .toList();
    if (changes.isEmpty()) {
      return List.of();
    }
    MutatedText text = MutatedText.ofUnit(source.orElseThrow().text(), changes, host.cpp());
    Path object = compile(text, source.orElseThrow());
    Path empty = Files.createFile(scratch.resolve(host.cpp() ? "empty.cpp" : "empty.c"));
    SuiteBuild.Part switches = MutantTrial.runner(source.orElseThrow().mutants().size(), scratch);
    List<SuiteBuild.Part> parts =
        Stream.concat(
                build.parts().stream()
                    .map(
                        it ->
                            new SuiteBuild.Part(
                                it.equals(host) ? empty.toString() : it.source(),
                                build.flagsOf(it))),
                Stream.of(switches))
            .toList();
    Path program = scratch.resolve("program");
    Optional<String> problem =
        runner.build(
            tests,
            build
                .withObjects(List.of(object.toString()), build.needsClang())
                .withParts(parts, build.needsClang()),
            program);
    if (problem.isPresent()) {
      throw MutantTrial.failure("it does not build: " + problem.get());
    }
    List<Mutant> compiled = changes.stream().map(Change::mutant).filter(text::has).toList();
    Set<Integer> killed =
        new MutantTrial(program).failing(compiled.stream().map(Mutant::id).toList(), budget);
    return compiled.stream().filter(it -> killed.contains(it.id())).toList();
  }

  private boolean isFile(Path path) {
    return ProjectFiles.real(path).equals(file);
  }

  private Optional<MeasuredSource> read(SuiteBuild.Part part) throws IOException {
    List<String> flags = new ArrayList<>(build.flagsOf(part));
    runner.framework(tests, build, flags, new ArrayList<>());
    return MeasuredSource.read(
        new MeasuredSource.Request(
            ProjectFiles.real(tests.resolve(part.source())),
            part.cpp() ? Language.CPP : Language.C,
            FlagPaths.beneath(flags, tests),
            Set.of(Decision.Kind.ENTRY),
            this::isFile,
            false,
            MeasuredSource.Mutated.ALL),
        Files.createDirectory(scratch.resolve("read")));
  }

  /** Leaves out the mutants that clang refuses. */
  private Path compile(MutatedText text, MeasuredSource source) throws IOException {
    Path mutated = scratch.resolve(source.language() == Language.CPP ? "mutated.cpp" : "mutated.c");
    Path object = scratch.resolve("mutated.o");
    List<String> command = new ArrayList<>(List.of(ClangTools.unpacked().clang().toString()));
    command.addAll(source.flags());
    command.addAll(BuildSettings.SEMANTICS_FLAGS);
    Path errors = scratch.resolve("errors");
    command.addAll(CompilerError.storedIn(errors));
    command.addAll(
        List.of("-w", "-Ulinux", "-Uunix", "-c", mutated.toString(), "-o", object.toString()));
    while (true) {
      Files.writeString(mutated, text.forSuites(), StandardCharsets.ISO_8859_1);
      ToolRun run = ToolRun.run(command, scratch.resolve("log"), NativeBuild.CPP_TIMEOUT_MILLIS);
      if (run.succeeded()) {
        return object;
      } else if (!text.dropRefused(CompilerError.read(errors))) {
        throw MutantTrial.failure(
            "its mutants do not compile: " + NativeBuild.firstErrors(run.output()));
      }
    }
  }
}
