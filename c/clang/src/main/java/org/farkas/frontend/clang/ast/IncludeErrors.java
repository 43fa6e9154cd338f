package org.farkas.frontend.clang.ast;

import static org.bytedeco.llvm.global.clang.CXDiagnostic_Error;
import static org.bytedeco.llvm.global.clang.clang_disposeDiagnostic;
import static org.bytedeco.llvm.global.clang.clang_getChildDiagnostics;
import static org.bytedeco.llvm.global.clang.clang_getDiagnostic;
import static org.bytedeco.llvm.global.clang.clang_getDiagnosticInSet;
import static org.bytedeco.llvm.global.clang.clang_getDiagnosticLocation;
import static org.bytedeco.llvm.global.clang.clang_getDiagnosticSeverity;
import static org.bytedeco.llvm.global.clang.clang_getDiagnosticSpelling;
import static org.bytedeco.llvm.global.clang.clang_getInclusions;
import static org.bytedeco.llvm.global.clang.clang_getNumDiagnostics;
import static org.bytedeco.llvm.global.clang.clang_getNumDiagnosticsInSet;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bytedeco.llvm.clang.CXClientData;
import org.bytedeco.llvm.clang.CXDiagnostic;
import org.bytedeco.llvm.clang.CXDiagnosticSet;
import org.bytedeco.llvm.clang.CXFile;
import org.bytedeco.llvm.clang.CXInclusionVisitor;
import org.bytedeco.llvm.clang.CXSourceLocation;
import org.farkas.base.ProjectFiles;
import org.jspecify.annotations.NullMarked;

/** Says which of the headers that a file includes lead to errors. */
@NullMarked
public final class IncludeErrors {
  private IncludeErrors() {}

  /**
   * The first message for each such header. A header answers for the files that it is the first to
   * include. An error in any other file belongs to the first of its notes that has a header.
   *
   * @param isAsked whether a header with a real path is of interest
   */
  public static SequencedMap<Path, String> of(TranslationUnit unit, Predicate<Path> isAsked) {
    SequencedMap<Path, String> messages = new LinkedHashMap<>();
    if (unit.firstError().isEmpty()) {
      return messages;
    }
    Map<String, String> roots = roots(unit);
    for (int i = 0; i < clang_getNumDiagnostics(unit.handle()); i++) {
      CXDiagnostic diagnostic = clang_getDiagnostic(unit.handle(), i);
      if (clang_getDiagnosticSeverity(diagnostic) >= CXDiagnostic_Error) {
        withNotes(diagnostic)
            .map(it -> unit.expansionLocation(clang_getDiagnosticLocation(it)).file())
            .flatMap(it -> Stream.ofNullable(roots.get(it)))
            .map(it -> ProjectFiles.real(Path.of(it)))
            .filter(isAsked)
            .findFirst()
            .ifPresent(
                it ->
                    messages.putIfAbsent(it, clang_getDiagnosticSpelling(diagnostic).getString()));
      }
      clang_disposeDiagnostic(diagnostic);
    }
    return messages;
  }

  static Stream<CXDiagnostic> withNotes(CXDiagnostic error) {
    CXDiagnosticSet notes = clang_getChildDiagnostics(error);
    return Stream.concat(
        Stream.of(error),
        IntStream.range(0, clang_getNumDiagnosticsInSet(notes))
            .mapToObj(i -> clang_getDiagnosticInSet(notes, i)));
  }

  /** For each included file, the header of the main file through which it came first. */
  private static Map<String, String> roots(TranslationUnit unit) {
    Map<String, String> roots = new HashMap<>();
    try (CXInclusionVisitor visitor =
        new CXInclusionVisitor() {
          @Override
          public void call(CXFile file, CXSourceLocation stack, int depth, CXClientData data) {
            if (depth > 0) {
              String name = unit.name(file);
              roots.putIfAbsent(
                  name, depth == 1 ? name : unit.fileLocation(stack.getPointer(depth - 2L)).file());
            }
          }
        }) {
      clang_getInclusions(unit.handle(), visitor, null);
    }
    return roots;
  }
}
