package org.farkas.frontend.clang;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.farkas.base.Category;
import org.farkas.base.DiagnosticException;
import org.farkas.base.FrontEndPass;
import org.farkas.frontend.clang.bitcode.BitcodeFile;
import org.farkas.frontend.clang.bitcode.BitcodeReader;
import org.farkas.frontend.clang.bitcode.BitcodeSymbols;
import org.farkas.frontend.clang.driver.BuildSettings;
import org.farkas.frontend.clang.driver.ClangDriver;
import org.farkas.frontend.clang.driver.ClangFlags;
import org.farkas.frontend.clang.driver.ClangTools;
import org.farkas.frontend.clang.driver.MakeRules;
import org.farkas.ir.Module;
import org.farkas.source.language.Language;
import org.jspecify.annotations.NullMarked;

/**
 * A file compiled with one run of clang, to learn what it defines and what its functions do. This
 * is many times faster than loading it as a {@link Program}.
 *
 * @param files the file and its headers, without system headers
 * @param flags those with which clang has read it
 * @param build those of the build, with its compiler
 */
@NullMarked
public record PlainBitcode(
    Path bitcode, BitcodeSymbols symbols, List<Path> files, List<String> flags, ClangFlags build) {

  /**
   * Compiles a file.
   *
   * @param scratch an existing folder, in which the bitcode stays
   * @throws DiagnosticException if the file does not compile
   */
  public static PlainBitcode of(Path file, List<String> clangFlags, Path scratch)
      throws IOException {
    return of(file, clangFlags, List.of(), scratch);
  }

  /** The same with line numbers, with checks for undefined behaviour, and with unused functions. */
  public static PlainBitcode forProofs(Path file, List<String> clangFlags, Path scratch)
      throws IOException {
    List<String> last = new ArrayList<>(BuildSettings.bitcodeFlags(clangFlags));
    last.addAll(
        List.of(
            "-gline-tables-only",
            "-fdebug-compilation-dir=/",
            "-fsanitize=shift,array-bounds,vla-bound",
            "-fsanitize-recover=shift,array-bounds,vla-bound",
            "-fsanitize-minimal-runtime",
            "-femit-all-decls"));
    try {
      return of(file, clangFlags, last, scratch);
    } catch (DiagnosticException _) {
      // Some unused functions of system headers do not compile.
      return of(file, clangFlags, last.subList(0, last.size() - 1), scratch);
    }
  }

  private static PlainBitcode of(
      Path file, List<String> clangFlags, List<String> last, Path scratch) throws IOException {
    Language language = Language.of(file);
    ClangFlags flags = ClangFlags.withToolchain(language, clangFlags);
    Path folder = Files.createTempDirectory(scratch, "callee");
    FrontEndPass.assign(folder, file);
    ClangDriver driver = ClangFrontEnd.driver(language, ClangTools.unpacked().clang(), folder);
    Path bitcode = folder.resolve("plain" + BitcodeFile.SUFFIX);
    Path rule = folder.resolve("plain.d");
    // A proof must be about the lines that the build's compiler reads.
    List<String> used = flags.original();
    boolean asWritten =
        last.isEmpty() && flags.target().isEmpty() && flags.inputCharset().isEmpty();
    if (!asWritten
        || !compiles(() -> driver.compilePlain(file, flags.original(), last, bitcode, rule))) {
      used = CheckedSources.of(List.of(file), driver, flags, folder, false).flagsFor(file);
      driver.compilePlain(file, used, last, bitcode, rule);
    }
    ClangTools.loadLibraries();
    return new PlainBitcode(bitcode, BitcodeSymbols.of(bitcode), prerequisites(rule), used, flags);
  }

  private static boolean compiles(Runnable compilation) {
    try {
      compilation.run();
      return true;
    } catch (DiagnosticException e) {
      if (e.diagnostic().category() != Category.USER) {
        throw e;
      }
      return false;
    }
  }

  private static List<Path> prerequisites(Path rule) throws IOException {
    return MakeRules.prerequisites(new String(Files.readAllBytes(rule), StandardCharsets.UTF_8))
        .stream()
        .map(name -> Path.of(name).toAbsolutePath().normalize())
        .toList();
  }

  /** See {@link BitcodeReader#excerpt}. */
  public Module read(Set<String> names, String internalPrefix) {
    return BitcodeReader.excerpt(bitcode, names, internalPrefix);
  }
}
