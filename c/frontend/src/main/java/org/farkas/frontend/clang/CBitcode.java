package org.farkas.frontend.clang;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.farkas.base.DiagnosticException;
import org.farkas.frontend.clang.SourceReader.ReadSource;
import org.farkas.frontend.clang.bitcode.BitcodeFile;
import org.farkas.frontend.clang.driver.BuildSettings;
import org.farkas.frontend.clang.driver.ClangDriver;
import org.farkas.frontend.clang.driver.ClangFlags;
import org.farkas.frontend.clang.link.ModuleLinker;
import org.farkas.frontend.clang.nativecode.GeneratedCode;
import org.farkas.source.SourceModel;
import org.farkas.source.entries.AddedEntries;
import org.farkas.source.entries.EntryRequest;
import org.farkas.source.entries.Preparations;
import org.farkas.source.entries.StandaloneDeclarations;
import org.jspecify.annotations.NullMarked;

/** Compiles the instrumented texts of a C program, each as seldom as possible. */
@NullMarked
final class CBitcode {
  static final List<String> DEFINES = List.of(BuildSettings.RENAMED_MAIN + "=main");

  private final ClangDriver driver;

  /** The text of which the tested file's bitcode was made. */
  private String compiledText = "";

  /** What has been read of the bitcode files since. */
  final Map<Path, ModuleLinker.Part> imported = new ConcurrentHashMap<>();

  CBitcode(ClangDriver driver) {
    this.driver = driver;
  }

  /** Compiles the tested file. If only prepared entries are new, it compiles them alone. */
  List<Path> compile(
      ReadSource source,
      ClangFlags flags,
      String text,
      EntryRequest entries,
      Path instrumented,
      Path bitcode)
      throws IOException {
    Files.writeString(instrumented, text, StandardCharsets.ISO_8859_1);
    if (text.equals(compiledText)) {
      return List.of(bitcode);
    }
    StringBuilder unprepared = new StringBuilder(source.instrumented());
    AddedEntries.addTo(
        source.model(), entries.with(Preparations.of(List.of())), Program::nativeName, unprepared);
    if (compiledText.contentEquals(unprepared)) {
      Path prepared = bitcode.resolveSibling("farkas-entries.c");
      Path added = bitcode.resolveSibling("farkas-entries" + BitcodeFile.SUFFIX);
      Files.writeString(
          prepared,
          StandaloneDeclarations.forPreparations(source.model(), entries)
              + text.substring(unprepared.length()),
          StandardCharsets.ISO_8859_1);
      imported.remove(added);
      if (driver.compileGenerated(prepared, flags.preprocessed(), added)
          && GeneratedCode.fits(bitcode, added)) {
        return List.of(bitcode, added);
      }
    }
    compiledText = "";
    imported.remove(bitcode);
    compile(driver, instrumented, flags, source.model(), bitcode);
    compiledText = text;
    return List.of(bitcode);
  }

  /** An error here is a bug of Farkas, unless clang's check finds it in the user's text too. */
  static void compile(
      ClangDriver driver, Path instrumented, ClangFlags flags, SourceModel model, Path bitcode) {
    try {
      driver.compileToBitcode(
          instrumented, driver.withNativeChecks(compilerFlags(flags, model)), DEFINES, bitcode);
    } catch (DiagnosticException e) {
      if (e.diagnostic().code().equals("compile-error")) {
        throw DiagnosticException.internal(
            "instrumented-text",
            "the file compiles, but the instrumented text does not compile: %s: %s"
                .formatted(e.diagnostic().where(), e.diagnostic().message()));
      }
      throw e;
    }
  }

  static List<String> compilerFlags(ClangFlags flags, SourceModel model) {
    List<String> all = new ArrayList<>(flags.preprocessed());
    all.addAll(Program.semanticsFlags(model));
    return all;
  }
}
