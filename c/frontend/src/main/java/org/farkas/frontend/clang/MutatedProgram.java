package org.farkas.frontend.clang;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.farkas.base.DebugLog;
import org.farkas.base.FrontEndPass;
import org.farkas.frontend.clang.ast.CompilerError;
import org.farkas.frontend.clang.driver.ClangDriver;
import org.farkas.frontend.clang.instrument.Instrumenter;
import org.farkas.frontend.clang.mutants.MutatedText;
import org.farkas.frontend.clang.text.Columns;
import org.farkas.ir.Module;
import org.farkas.ir.MutantSwitch;
import org.farkas.model.Mutant;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A program with a switch for each of its mutants. It is compiled at its first use. */
@NullMarked
public final class MutatedProgram {
  /**
   * How the instrumented text was compiled.
   *
   * @param preamble serves as long as its headers have no mutants; their marks do no harm
   * @param entries the text that the front end adds behind the user's; each further one replaces it
   *     if it does not compile
   * @param link makes the whole program of the file's bitcode
   */
  record Recipe(
      ClangDriver driver,
      List<String> flags,
      Optional<Preamble> preamble,
      List<String> defines,
      Supplier<List<String>> entries,
      BiFunction<Path, Columns, Module> link) {}

  private final MutatedText text;
  private final Recipe recipe;
  private final Path file;
  private final Path bitcode;
  private List<String> entries = List.of();
  private int attempt;
  private Optional<Preamble> preamble;
  private @Nullable Module module;

  MutatedProgram(MutatedText text, Recipe recipe, Path file, Path bitcode) {
    this.text = text;
    this.recipe = recipe;
    this.file = file;
    this.bitcode = bitcode;
    this.preamble = recipe.preamble();
  }

  /** Leaves out all other mutants, unless the program is built already. */
  public synchronized void keepOnly(Predicate<Mutant> wanted) {
    if (module == null) {
      text.keepOnly(wanted);
    }
  }

  public synchronized boolean isBuilt() {
    return module != null;
  }

  /** The text with the entries. It lacks the switch's definition, and precompiled headers. */
  public Path file() {
    module();
    return file;
  }

  /** See {@link MutatedText#markedForSuites}. It needs no build. */
  public String markedText() {
    return text.markedForSuites();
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
      } while (!compile(written.text() + entries.get(attempt)));
      module = recipe.link().apply(bitcode, written.columns());
    }
    return module;
  }

  private boolean compile(String all) {
    Optional<Preamble.Split> split =
        preamble
            .map(_ -> Preamble.Split.of(all))
            .filter(each -> !each.headers().contains(MutantSwitch.FUNCTION));
    preamble = preamble.filter(_ -> split.isPresent());
    write(split.map(each -> text.declaration() + each.rest()).orElse(all));
    List<String> flags =
        new ArrayList<>(preamble.map(each -> each.addedTo(recipe.flags())).orElse(recipe.flags()));
    flags.addAll(CompilerError.storedIn(errorFile()));
    return recipe
        .driver()
        .compileOrRepair(
            FrontEndPass.MUTANTS, file, flags, recipe.defines(), bitcode, this::repair);
  }

  private Path errorFile() {
    return Path.of(file + ".errors");
  }

  private boolean repair(String messages) {
    DebugLog.log("some mutants do not compile: %s", messages);
    if (text.dropRefused(CompilerError.read(errorFile())) || ++attempt < entries.size()) {
      return true;
    }
    boolean hadPreamble = preamble.isPresent();
    preamble = Optional.empty();
    attempt = 0;
    return hadPreamble;
  }

  private void write(String all) {
    try {
      Files.writeString(file, all, StandardCharsets.ISO_8859_1);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
