package org.farkas.replay.trial;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.base.Activity;
import org.farkas.base.ContentHash;
import org.farkas.base.FrontEndPass;
import org.farkas.base.ToolRun;
import org.farkas.emit.confine.Confinement;
import org.farkas.emit.request.AccessHooks;
import org.farkas.frontend.clang.driver.BuildToolchain;
import org.farkas.replay.build.LinkCommand;
import org.farkas.replay.build.NativeBuild;
import org.farkas.replay.build.ReplayRuntime;
import org.farkas.source.language.Language;
import org.jspecify.annotations.NullMarked;

/**
 * Turns the build of a suite and a variant into commands, and runs them. A board has a build
 * command of its own.
 *
 * @param compilers gives the start of a command for the files of a language
 * @param container links the program so that it enters the container; empty for a program that is
 *     linked as its Makefile does
 * @param folder where the suite will stand; the paths of the build start there
 * @param scratch keeps the objects of the user's files for later suites
 */
@NullMarked
public record SuiteCompiler(
    Function<Language, List<String>> compilers,
    Optional<BuildToolchain> container,
    SuiteBuild build,
    Variant variant,
    Path folder,
    Path scratch) {
  /** A test that took less than a second before has no use for the minute that users get. */
  static final String SECONDS = "-DFARKAS_SECONDS=4";

  /** What the program is built for. */
  public enum Variant {
    PLAIN,
    FRAMEWORK,

    MUTANTS
  }

  /** An object file; it exists if the run has succeeded. */
  record Compiled(ToolRun run, String object) {}

  /** For a trial in the container, in which one compiler reads all files. */
  SuiteCompiler(
      BuildToolchain toolchain,
      String compiler,
      SuiteBuild build,
      Variant variant,
      Path folder,
      Path scratch) {
    this(
        _ -> toolchain.command(compiler, List.of()),
        Optional.of(toolchain),
        build,
        variant,
        folder,
        scratch);
  }

  /** The same compilers for another build in another folder. */
  SuiteCompiler with(SuiteBuild other, Path otherFolder) {
    return new SuiteCompiler(compilers, container, other, variant, otherFolder, scratch);
  }

  /** The start of a command that reads the file with the tests. */
  List<String> command() {
    SuiteBuild.Part tests = build.parts().getFirst();
    List<String> command = command(List.of("-Wall", "-Wextra"), tests);
    if (container.map(it -> it.clang().toString()).equals(Optional.of(command.getFirst()))) {
      command.add("-ferror-limit=0");
    }
    command.addAll(List.of("-x", tests.cpp() ? "c++" : "c"));
    return command;
  }

  private List<String> command(List<String> warnings, SuiteBuild.Part part) {
    List<String> command = new ArrayList<>(compilers.apply(part.cpp() ? Language.CPP : Language.C));
    command.addAll(1, warnings);
    command.addAll(AccessHooks.forCompiler(command.getFirst(), build.flagsOf(part)));
    if (container.isPresent()) {
      command.add("-fno-pie");
      if (variant == Variant.MUTANTS || !build.cpp()) {
        command.add(SECONDS);
      }
    }
    return command;
  }

  /** The command that reads a part from its file, with flags beside those of the build. */
  public List<String> command(SuiteBuild.Part part, List<String> more) {
    List<String> command = command(List.of(), part);
    command.addAll(more);
    command.addAll(part.input(build.parts().getFirst().cpp()));
    return command;
  }

  /**
   * Compiles the tests. Their text is the standard input, so relative includes start at the folder.
   *
   * @param more flags beside those of the build
   */
  Compiled compile(String text, List<String> more) throws IOException {
    FrontEndPass.TRIAL.count(scratch);
    Files.createDirectories(folder);
    Path work = Files.createTempDirectory(scratch, "tests");
    String object = work.resolve("tests.o").toString();
    List<String> command = command();
    command.addAll(more);
    command.addAll(List.of("-pipe", "-c", "-", "-o", object));
    Path input = Files.writeString(work.resolve("input"), text);
    long millis = build.cpp() ? NativeBuild.CPP_TIMEOUT_MILLIS : NativeBuild.TIMEOUT_MILLIS;
    try (var _ = Activity.COMPILERS.start()) {
      return new Compiled(ToolRun.run(command, folder, input, work.resolve("log"), millis), object);
    }
  }

  /** Precompiles a C++ header with the flags of a part. */
  public ToolRun precompile(SuiteBuild.Part like, Path header, Path binary) throws IOException {
    List<String> command = command(List.of(), like);
    command.addAll(List.of("-w", "-x", "c++-header", header.toString(), "-o", binary.toString()));
    Files.createDirectories(folder);
    try (var _ = Activity.COMPILERS.start()) {
      return ToolRun.run(
          command,
          folder,
          Path.of("/dev/null"),
          Path.of(binary + ".log"),
          NativeBuild.CPP_TIMEOUT_MILLIS);
    }
  }

  /** The messages of the compiler if it refuses some tests; it makes no object. */
  public String errorsIn(String text, List<String> more) throws IOException {
    ToolRun run =
        compile(text, Stream.concat(more.stream(), Stream.of("-w", "-fsyntax-only")).toList())
            .run();
    return run.succeeded() ? "" : run.output();
  }

  /** Compiles the other parts of the build. */
  List<Compiled> others() throws IOException {
    List<Compiled> all = new ArrayList<>();
    for (SuiteBuild.Part each : build.otherParts()) {
      all.add(compile(each));
    }
    return all;
  }

  /** Compiles a file without warnings, once for all suites. */
  Compiled compile(SuiteBuild.Part part) throws IOException {
    List<String> command = command(part, List.of("-w", "-c"));
    // The suites of functions stand in OUT/FUNCTION/tests, so their relative paths are the same.
    String from = folder.toAbsolutePath().resolve("../..").normalize().toString();
    Path kept = scratch.resolve("other-" + new ContentHash().add(from).add(command) + ".o");
    if (Files.exists(kept)) {
      return new Compiled(new ToolRun(0, ""), kept.toString());
    }
    Files.createDirectories(folder);
    Path work = Files.createTempDirectory(scratch, "other");
    command.addAll(List.of("-o", work.resolve("other.o").toString()));
    ToolRun run;
    try (var _ = Activity.COMPILERS.start()) {
      run = run(command);
    }
    if (run.succeeded()) {
      Files.move(work.resolve("other.o"), kept, StandardCopyOption.ATOMIC_MOVE);
    }
    return new Compiled(run, kept.toString());
  }

  /**
   * Compiles all parts anew, and links them. Returns the first step that fails, or else the last.
   *
   * @param flags for all parts, beside those of the build
   * @param runner runs a command in the folder
   */
  public ToolRun program(
      List<String> flags,
      List<String> libraries,
      Path program,
      Function<List<String>, ToolRun> runner) {
    List<String> inputs = new ArrayList<>();
    for (SuiteBuild.Part part : build.parts()) {
      inputs.add(program + "-" + inputs.size() + ".o");
      List<String> command = command(part, flags);
      command.addAll(List.of("-c", "-o", inputs.getLast()));
      ToolRun compiled = runner.apply(command);
      if (!compiled.succeeded()) {
        return compiled;
      }
    }
    inputs.addAll(libraries);
    if (container.isPresent()) {
      return link(inputs, List.of(), program);
    }
    List<String> command =
        new ArrayList<>(compilers.apply(build.cpp() ? Language.CPP : Language.C));
    command.addAll(build.widthFlags());
    Compiled confinement = confinement(command);
    if (!confinement.run().succeeded()) {
      return confinement.run();
    }
    inputs.add(confinement.object());
    Stream.of(inputs, build.libraries(), List.of("-o", program.toString()))
        .forEach(command::addAll);
    return runner.apply(command);
  }

  /** Compiles what a program outside the container is linked with, once for each compiler. */
  private Compiled confinement(List<String> compiler) {
    Path object = scratch.resolve("confine-" + new ContentHash().add(compiler) + ".o");
    if (Files.exists(object)) {
      return new Compiled(new ToolRun(0, ""), object.toString());
    }
    try {
      Path source = Files.writeString(scratch.resolve(Confinement.SOURCE), Confinement.text());
      List<String> command = new ArrayList<>(compiler);
      command.addAll(List.of("-fPIC", "-x", "c", "-c", source.toString(), "-o", object.toString()));
      return new Compiled(run(command), object.toString());
    } catch (IOException e) {
      throw NativeBuild.scratchFailure(scratch, e);
    }
  }

  /** Links objects with the container, the libraries of the build, and further ones. */
  public ToolRun link(List<String> objects, List<String> libraries, Path program) {
    BuildToolchain toolchain = container.orElseThrow();
    String entry =
        variant == Variant.FRAMEWORK
            ? ReplayRuntime.FRAMEWORK_TRIAL_FILE
            : ReplayRuntime.TRIAL_FILE;
    // Start-up code runs in the order of the objects, so the container comes first.
    List<String> all = new ArrayList<>();
    all.add(ReplayRuntime.object(entry, toolchain.clang(), build.widthFlags(), scratch).toString());
    // Of two definitions, the linker takes the first, and only the prebuilt objects have marks.
    Map<Boolean, List<String>> prebuilt =
        build.libraries().stream().collect(Collectors.partitioningBy(it -> it.endsWith(".o")));
    Stream.of(
            prebuilt.getOrDefault(true, List.of()),
            objects,
            prebuilt.getOrDefault(false, List.of()),
            libraries)
        .forEach(all::addAll);

    if (build.cpp()) {
      all.add("-lstdc++");
    }
    return new LinkCommand(toolchain, build.widthFlags())
        .run(all, program, program.resolveSibling("link.log"));
  }

  /** Runs a command in the folder. */
  ToolRun run(List<String> command) {
    return run(command, folder, scratch);
  }

  /** Runs a tool without input; its output passes through a file in the scratch folder. */
  public static ToolRun run(List<String> command, Path folder, Path scratch) {
    try {
      Path log = Files.createTempFile(scratch, "output", ".txt");
      return ToolRun.run(command, folder, Path.of("/dev/null"), log, NativeBuild.TIMEOUT_MILLIS);
    } catch (IOException e) {
      throw NativeBuild.scratchFailure(scratch, e);
    }
  }
}
