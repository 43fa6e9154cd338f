package org.farkas.replay.build;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.farkas.base.Activity;
import org.farkas.base.Background;
import org.farkas.base.ContentHash;
import org.farkas.base.FrontEndPass;
import org.farkas.base.ToolRun;
import org.farkas.frontend.clang.Program;
import org.farkas.frontend.clang.driver.BuildSettings;
import org.farkas.frontend.clang.nativecode.NativeBitcode;
import org.farkas.frontend.clang.text.ForeignAssembly;
import org.farkas.source.language.Language;
import org.jspecify.annotations.NullMarked;

/**
 * Makes the objects of one native program from the front end's bitcode. A file's text is compiled
 * again only if that fails: for foreign assembly, or a type that the harness cannot repeat.
 *
 * @param scratch keeps the bitcode that the programs of a file share
 * @param folder of this program
 */
@NullMarked
record NativeCompiler(
    ReplaySource source, NativeBitcode.Purpose purpose, Path scratch, Path folder) {
  /**
   * Code that control must not reach traps instead of running on into the next function; positions
   * are fixed, so that addresses come from the symbol table.
   */
  private static final List<String> BACK_END =
      List.of("-fno-pic", "-fno-pie", "-mllvm", "-trap-unreachable", "-x", "ir", "-c");

  /** A bitcode file; it exists if the run has succeeded. */
  private record Compiled(ToolRun run, Path bitcode) {}

  Path unitObject() {
    return folder.resolve("unit.o");
  }

  /** Makes the object of the tested file with a standalone harness. Returns whether that works. */
  boolean deriveUnit(Harness harness) {
    try (Background<Optional<Path>> compiled =
        Background.start("harness", () -> bitcode(harness))) {
      return derivation().writeTested(source.bitcode().own(), compiled::result, derived())
          && compiled.result().isPresent()
          && object(unitObject()).succeeded();
    }
  }

  /** Makes that object from the file's text, with the harness at its end. */
  ToolRun compileUnit(byte[] unit, Harness harness) throws IOException {
    ByteArrayOutputStream text = new ByteArrayOutputStream();
    text.write(unit);
    text.write(harness.text().getBytes(StandardCharsets.UTF_8));
    Compiled compiled = bitcode(text.toByteArray(), language(), false);
    if (!compiled.run().succeeded()) {
      return compiled.run();
    }
    derivation().writeTested(List.of(compiled.bitcode()), Optional::empty, derived());
    return object(unitObject());
  }

  /** Makes the object of one of the program's other files. */
  ToolRun companion(int index, Path object) throws IOException {
    derivation().writeLinked(source.bitcode().companions().get(index), derived());
    ToolRun run = object(object);
    if (run.succeeded() || !ForeignAssembly.refused(run.output())) {
      return run;
    }
    Path file = source.companions().get(index);
    Compiled compiled =
        bitcode(ForeignAssembly.withTraps(Files.readAllBytes(file)), Language.of(file), false);
    if (!compiled.run().succeeded()) {
      return compiled.run();
    }
    derivation().writeLinked(compiled.bitcode(), derived());
    return object(object);
  }

  private Language language() {
    return source.source().language();
  }

  private NativeBitcode derivation() {
    return new NativeBitcode(purpose, language());
  }

  private Path derived() {
    return folder.resolve("derived.bc");
  }

  private Optional<Path> bitcode(Harness harness) {
    try {
      Compiled compiled =
          bitcode(harness.text().getBytes(StandardCharsets.UTF_8), language(), true);
      return Optional.of(compiled.bitcode()).filter(_ -> compiled.run().succeeded());
    } catch (IOException e) {
      throw NativeBuild.scratchFailure(scratch, e);
    }
  }

  private Compiled bitcode(byte[] text, Language language, boolean generated) throws IOException {
    List<String> command = command(language);
    command.addAll(BuildSettings.bitcodeFlags(source.flags()));
    command.addAll(
        generated ? BuildSettings.GENERATED_FLAGS : BuildSettings.nativeChecks(language));
    Path kept = scratch.resolve(new ContentHash().add(text).add(command) + ".bc");
    synchronized (source) { // its programs may be built at the same time
      if (Files.exists(kept)) {
        return new Compiled(new ToolRun(0, ""), kept);
      }
      if (!generated) {
        FrontEndPass.BITCODE.count(scratch);
      }
      command.addAll(List.of("-x", language.label()));
      return new Compiled(
          run(command, Files.write(folder.resolve(generated ? "harness.c" : "text.c"), text), kept),
          kept);
    }
  }

  private ToolRun object(Path object) {
    List<String> command = command(language());
    if (purpose == NativeBitcode.Purpose.SANITIZERS) {
      command.addAll(SanitizedBuild.FLAGS);
    }
    command.addAll(BACK_END);
    return run(command, derived(), object);
  }

  /** Flags that turn warnings into errors are about the user's text, not about ours. */
  private List<String> command(Language language) {
    List<String> command = new ArrayList<>(List.of(source.clang().toString()));
    source.flags().stream()
        .filter(flag -> !flag.startsWith("-Werror") && !flag.equals("-pedantic-errors"))
        .filter(language::takesFlag)
        .forEach(command::add);
    command.addAll(Program.semanticsFlags(source.source()));
    command.addAll(List.of("-w", "-ferror-limit=0"));
    return command;
  }

  private ToolRun run(List<String> command, Path input, Path output) {
    command.addAll(List.of(input.toString(), "-o", output.toString()));
    try (var _ = Activity.COMPILERS.start()) {
      return ToolRun.run(
          command,
          folder.resolve("compiler.txt"),
          language().has(Language.Trait.SLOW_BUILDS)
              ? NativeBuild.CPP_TIMEOUT_MILLIS
              : NativeBuild.TIMEOUT_MILLIS);
    }
  }
}
