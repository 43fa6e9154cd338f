package org.farkas.replay.trial;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.farkas.base.DiagnosticException;
import org.farkas.base.ToolRun;
import org.farkas.emit.request.CompilerMessage;
import org.farkas.emit.request.EmittedFile;
import org.farkas.frontend.clang.driver.BuildToolchain;
import org.farkas.replay.build.NativeBuild;
import org.farkas.source.language.Language;

/**
 * Tries a suite with its framework before it is delivered: it must compile without warnings under
 * {@code -Wall -Wextra}, and all its tests must be run and pass, with the same compiler of the C
 * file as plain programs. It runs in a container, which also bounds what it may say: unlike there,
 * both outputs are read, since frameworks speak on either.
 *
 * @param first whether no plain program was tried before; a warning about the source then counts
 */
public record FrameworkTrial(FrameworkLibrary library, TrialSource source, boolean first) {

  /**
   * What is wrong with a suite, if anything is.
   *
   * @param files its C file first
   * @param tests how many it has
   */
  public Optional<TrialFailure> problem(List<EmittedFile> files, int tests) {
    try {
      Files.createDirectories(source.folder());
      return problem(files, tests, Files.createTempDirectory(source.scratch(), "trial"));
    } catch (IOException e) {
      throw NativeBuild.scratchFailure(source.scratch(), e);
    }
  }

  private Optional<TrialFailure> problem(List<EmittedFile> files, int tests, Path work)
      throws IOException {
    String usual =
        TrialSource.compiler(library.framework().cpp()).orElseThrow(); // or it was not found
    SuiteCompiler beside = beside(usual, files.subList(1, files.size()), work);
    List<String> objects = new ArrayList<>();
    for (SuiteBuild.Part part : beside.build().parts()) {
      objects.add(work.resolve(objects.size() + ".o").toString());
      List<String> command = beside.command(part, library.compileFlags());
      command.addAll(
          List.of("-Wall", "-Wextra", SuiteCompiler.SECONDS, "-c", "-o", objects.getLast()));
      Optional<TrialFailure> problem = complaint(usual, beside.run(command), work);
      if (problem.isPresent()) {
        return problem;
      }
    }
    String compiler = source.compilers().getFirst();
    SuiteCompiler builder = source.compilerOf(compiler, SuiteCompiler.Variant.FRAMEWORK);
    SuiteCompiler.Compiled cases =
        builder.compile(files.getFirst().content(), library.compileFlags());
    List<String> all = new ArrayList<>(objects);
    builder.others().forEach(each -> all.add(each.object()));
    all.add(cases.object());
    String with = "with %s, ".formatted(Path.of(compiler).getFileName());
    if (first && !cases.run().output().isBlank()) {
      return Optional.of(TrialFailure.ofBuild(compiler, cases.run().output()));
    }
    return complaint(compiler, cases.run(), work)
        .or(() -> linkAndRun(beside, all, tests, work).map(with::concat).map(TrialFailure::of));
  }

  /** Builds the files that do not include the source under test, and links the program. */
  private SuiteCompiler beside(String compiler, List<EmittedFile> files, Path work)
      throws IOException {
    List<SuiteBuild.Part> parts = new ArrayList<>();
    for (EmittedFile each : files) {
      Path file = Files.writeString(work.resolve(each.name()), each.content());
      parts.add(new SuiteBuild.Part(file.toString(), List.of("-O0")));
    }
    library.source().ifPresent(it -> parts.add(new SuiteBuild.Part(it.toString(), List.of("-w"))));
    List<String> width = source.widthFlags();
    return new SuiteCompiler(
        library.framework().cpp() ? BuildToolchain.of(Language.CPP, width) : source.toolchain(),
        compiler,
        new SuiteBuild("tests", false, width, parts, source.suited().libraries()),
        SuiteCompiler.Variant.FRAMEWORK,
        source.folder(),
        work);
  }

  /** A message about a file of the suite counts even if the file compiles. */
  private static Optional<TrialFailure> complaint(String compiler, ToolRun built, Path work) {
    return built.succeeded()
            && CompilerMessage.of(built.output()).stream()
                .noneMatch(message -> message.isAboutInput() || message.isAbout(work + "/"))
        ? Optional.empty()
        : Optional.of(TrialFailure.ofBuild(compiler, built.output()));
  }

  private Optional<String> linkAndRun(
      SuiteCompiler linker, List<String> objects, int tests, Path work) {
    Path program = work.resolve("program");
    List<String> inputs = Stream.concat(objects.stream(), library.linkFlags().stream()).toList();
    ToolRun linked = linker.link(inputs, List.of(RefusedCall.REPORTING), program);
    if (!linked.succeeded()) {
      return Optional.of("it does not link: " + NativeBuild.firstErrors(linked.output()));
    }
    ToolRun ran;
    try {
      ran = linker.run(List.of(program.toString()));
    } catch (DiagnosticException e) {
      return Optional.of(e.diagnostic().message());
    }
    Optional<RefusedCall> refused = RefusedCall.firstIn(ran.output());
    if (refused.isPresent()) {
      return refused.map(RefusedCall::reason);
    }
    boolean passed =
        ran.succeeded() && library.framework().allPassed(tests).matcher(ran.output()).find();
    return passed
        ? Optional.empty()
        : Optional.of(
            "it exits with %d and prints: %s".formatted(ran.exitCode(), lastLines(ran.output())));
  }

  private static String lastLines(String output) {
    List<String> lines = output.lines().filter(line -> !line.isBlank()).toList();
    return String.join(" | ", lines.subList(Math.max(0, lines.size() - 20), lines.size()));
  }
}
