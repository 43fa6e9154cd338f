package org.farkas.frontend.clang.api;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;
import org.bytedeco.llvm.clang.CXCursor;
import org.farkas.base.ProjectFiles;
import org.farkas.frontend.clang.ast.AstNode;
import org.farkas.frontend.clang.ast.TranslationUnit;
import org.jspecify.annotations.NullMarked;

/** Tells in which files the declarations of one reading stand. */
@NullMarked
final class DeclarationFiles {
  private final TranslationUnit unit;
  private final Map<String, Path> realPaths = new HashMap<>();

  DeclarationFiles(TranslationUnit unit) {
    this.unit = unit;
  }

  /** The predicate gets a real, absolute path. */
  boolean isIn(CXCursor declaration, Predicate<Path> files) {
    String file = unit.fileLocation(new AstNode(unit, declaration, null, 0).location()).file();
    return !file.isEmpty()
        && files.test(realPaths.computeIfAbsent(file, it -> ProjectFiles.real(Path.of(it))));
  }
}
