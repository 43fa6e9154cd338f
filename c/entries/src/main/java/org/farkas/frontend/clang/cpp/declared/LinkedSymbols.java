package org.farkas.frontend.clang.cpp.declared;

import static org.bytedeco.llvm.global.clang.CXCursor_Constructor;
import static org.bytedeco.llvm.global.clang.CXCursor_Destructor;
import static org.bytedeco.llvm.global.clang.clang_Cursor_getCXXManglings;
import static org.bytedeco.llvm.global.clang.clang_disposeStringSet;
import static org.bytedeco.llvm.global.clang.clang_getCString;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.bytedeco.llvm.clang.CXStringSet;
import org.farkas.frontend.clang.ast.AstNode;
import org.farkas.frontend.clang.ast.OriginalText;
import org.jspecify.annotations.NullMarked;

/**
 * What the files that are linked with a C++ file mean for its stubs.
 *
 * @param defined gets no stub and no storage
 * @param needed what they use and do not define; it gets a stub even if the file does not call it
 * @param words the identifiers in their text, without that of system headers
 * @param included the absolute paths of the files that are part of its translation unit
 */
@NullMarked
public record LinkedSymbols(
    Set<String> defined, Set<String> needed, Set<String> words, Set<Path> included) {

  public boolean isEmpty() {
    return defined.isEmpty() && needed.isEmpty() && words.isEmpty();
  }

  /**
   * Whether a declaration belongs to an included file, whose own suite tests it. So does a private
   * method in the header of that file's name.
   */
  public boolean isIncluded(AstNode declaration) {
    if (included.isEmpty()) {
      return false;
    }
    Path file = Path.of(OriginalText.presumed(declaration.location()).file()).normalize();
    return included.contains(file)
        || (!CppNames.isPublic(declaration.cursor())
            && !CppDeclarations.templated(declaration)
            && included.stream().anyMatch(each -> stem(each).equals(stem(file))));
  }

  private static String stem(Path file) {
    return String.valueOf(file.getFileName()).replaceFirst("\\.[^.]*$", "");
  }

  public boolean defines(AstNode declaration) {
    return !defined.isEmpty() && symbols(declaration).stream().anyMatch(defined::contains);
  }

  public boolean needs(AstNode declaration) {
    return !needed.isEmpty() && symbols(declaration).stream().anyMatch(needed::contains);
  }

  static List<String> symbols(AstNode declaration) {
    if (declaration.kind() != CXCursor_Constructor && declaration.kind() != CXCursor_Destructor) {
      return List.of(CppDeclarations.symbol(declaration));
    }
    CXStringSet names = clang_Cursor_getCXXManglings(declaration.cursor());
    if (names == null || names.isNull()) {
      return List.of();
    }
    try {
      return IntStream.range(0, names.Count())
          .mapToObj(i -> clang_getCString(names.Strings().position(i)).getString())
          .toList();
    } finally {
      clang_disposeStringSet(names);
    }
  }
}
