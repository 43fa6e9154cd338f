package org.farkas.frontend.clang;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.farkas.base.DebugLog;
import org.farkas.frontend.clang.driver.ClangDriver;
import org.farkas.frontend.clang.instrument.Instrumenter;
import org.farkas.frontend.clang.mutants.MutatedText;
import org.farkas.frontend.clang.text.Columns;
import org.farkas.ir.Module;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A program with a switch for each of its mutants. It is compiled at its first use. */
@NullMarked
public final class MutatedProgram {
  /**
   * How the instrumented text was compiled.
   *
   * @param entries the text that the front end adds behind the user's; each further one replaces it
   *     if it does not compile
   * @param link makes the whole program of the file's bitcode
   */
  record Recipe(
      ClangDriver driver,
      List<String> flags,
      List<String> defines,
      Supplier<List<String>> entries,
      BiFunction<Path, Columns, Module> link) {}

  private final MutatedText text;
  private final Recipe recipe;
  private final Path file;
  private final Path bitcode;
  private List<String> entries = List.of();
  private int attempt;
  private @Nullable Module module;

  MutatedProgram(MutatedText text, Recipe recipe, Path file, Path bitcode) {
    this.text = text;
    this.recipe = recipe;
    this.file = file;
    this.bitcode = bitcode;
  }

  /** The text with the entries. It lacks the switch's definition. */
  public Path file() {
    module();
    return file;
  }

  /** The text, without the mutants that do not compile. */
  public MutatedText text() {
    module();
    return text;
  }

  /**
   * The program for the machine. Mutants that do not compile are left out.
   *
   * @throws org.farkas.base.DiagnosticException if the text does not compile without them either
   */
  public synchronized Module module() {
    if (module == null) {
      entries = recipe.entries().get();
      Instrumenter.Instrumented written;
      do {
        written = text.write();
        write(written.text() + entries.get(attempt));
      } while (!recipe
          .driver()
          .compileOrRepair(file, recipe.flags(), recipe.defines(), bitcode, this::repair));
      module = recipe.link().apply(bitcode, written.columns());
    }
    return module;
  }

  private boolean repair(String messages) {
    DebugLog.log("some mutants do not compile: %s", messages);
    return text.dropRefused(messages) || ++attempt < entries.size();
  }

  private void write(String all) {
    try {
      Files.writeString(file, all, StandardCharsets.ISO_8859_1);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
