package org.farkas.frontend.clang.ast;

import static org.bytedeco.llvm.global.clang.CXDiagnostic_Error;
import static org.bytedeco.llvm.global.clang.clang_disposeDiagnosticSet;
import static org.bytedeco.llvm.global.clang.clang_getDiagnosticInSet;
import static org.bytedeco.llvm.global.clang.clang_getDiagnosticLocation;
import static org.bytedeco.llvm.global.clang.clang_getDiagnosticSeverity;
import static org.bytedeco.llvm.global.clang.clang_getDiagnosticSpelling;
import static org.bytedeco.llvm.global.clang.clang_getExpansionLocation;
import static org.bytedeco.llvm.global.clang.clang_getFileName;
import static org.bytedeco.llvm.global.clang.clang_getNumDiagnosticsInSet;
import static org.bytedeco.llvm.global.clang.clang_loadDiagnostics;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.bytedeco.javacpp.PointerScope;
import org.bytedeco.llvm.clang.CXDiagnostic;
import org.bytedeco.llvm.clang.CXDiagnosticSet;
import org.bytedeco.llvm.clang.CXFile;
import org.bytedeco.llvm.clang.CXString;
import org.farkas.frontend.clang.driver.ClangTools;
import org.jspecify.annotations.NullMarked;

/**
 * An error of a clang process, read from the file in which clang stores its diagnostics.
 *
 * @param places its own, and then those of its notes: the includes, macros and instances of
 *     templates that lead to it
 * @param notes their messages
 */
@NullMarked
public record CompilerError(String message, List<Place> places, List<String> notes) {
  /** A line as {@code #line} numbers it. The file is empty for an error of the command line. */
  public record Place(String file, int line) {}

  /** The flags with which clang stores all errors in a file. */
  public static List<String> storedIn(Path file) {
    return List.of(
        "-ferror-limit=0",
        "-ftemplate-backtrace-limit=0",
        "--serialize-diagnostics",
        file.toString());
  }

  /** The errors in the order of their reports. A clang that has crashed leaves none. */
  public static List<CompilerError> read(Path file) {
    ClangTools.loadLibraries();
    try (PointerScope _ = new PointerScope()) {
      CXDiagnosticSet all = clang_loadDiagnostics(file.toString(), new int[1], new CXString());
      if (all == null) {
        return List.of();
      }
      try {
        return IntStream.range(0, clang_getNumDiagnosticsInSet(all))
            .mapToObj(i -> clang_getDiagnosticInSet(all, i))
            .filter(it -> clang_getDiagnosticSeverity(it) >= CXDiagnostic_Error)
            .map(CompilerError::of)
            .toList();
      } finally {
        clang_disposeDiagnosticSet(all);
      }
    }
  }

  private static CompilerError of(CXDiagnostic error) {
    try (PointerScope _ = new PointerScope()) {
      return new CompilerError(
          clang_getDiagnosticSpelling(error).getString(),
          IncludeErrors.withNotes(error).map(CompilerError::placeOf).distinct().toList(),
          IncludeErrors.withNotes(error)
              .skip(1)
              .map(it -> clang_getDiagnosticSpelling(it).getString())
              .toList());
    }
  }

  private static Place placeOf(CXDiagnostic diagnostic) {
    CXFile file = new CXFile();
    int[] line = new int[1];
    int[] unused = new int[1];
    clang_getExpansionLocation(clang_getDiagnosticLocation(diagnostic), file, line, unused, unused);
    return new Place(file.isNull() ? "" : clang_getFileName(file).getString(), line[0]);
  }

  /** The error in one line. */
  public String text() {
    Place own = places.getFirst();
    return own.file.isEmpty() ? message : "%s:%d: %s".formatted(own.file, own.line, message);
  }
}
