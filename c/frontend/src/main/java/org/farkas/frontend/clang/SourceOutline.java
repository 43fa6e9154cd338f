package org.farkas.frontend.clang;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.bytedeco.javacpp.PointerScope;
import org.farkas.frontend.clang.ast.LargeStack;
import org.farkas.frontend.clang.ast.TranslationUnit;
import org.farkas.frontend.clang.driver.ClangDriver;
import org.farkas.frontend.clang.driver.ClangTools;
import org.farkas.frontend.clang.outline.CompilerFreedom;
import org.farkas.frontend.clang.outline.Declaration;
import org.farkas.frontend.clang.outline.DeclarationList;
import org.farkas.frontend.clang.outline.MacroList;
import org.farkas.frontend.clang.text.UserLines;
import org.farkas.source.language.Language;
import org.jspecify.annotations.NullMarked;

/**
 * What the compiled code of a file does not show.
 *
 * @param lines those that the preprocessor keeps
 */
@NullMarked
public record SourceOutline(
    List<Declaration> declarations, List<CompilerFreedom> functions, UserLines lines) {
  /** Reads a file as it was compiled. */
  @SuppressWarnings("LockOnNonEnclosingClassLiteral") // The lock of the shared libclang index.
  public static SourceOutline of(Path file, PlainBitcode compiled) throws IOException {
    ClangTools tools = ClangTools.unpacked();
    Language language = Language.of(file);
    ClangDriver driver =
        ClangFrontEnd.driver(language, tools.clang(), compiled.bitcode().resolveSibling(""));
    UserLines lines =
        UserLines.of(driver.directives(tools.clang(), file, compiled.flags()).output());
    List<String> arguments =
        new ArrayList<>(List.of("-resource-dir", tools.resourceDirectory().toString()));
    arguments.addAll(compiled.flags());
    arguments.addAll(List.of("-w", "-x", driver.language()));
    DeclarationList list;
    synchronized (SourceReader.class) {
      list =
          LargeStack.call(
              () -> {
                try (PointerScope _ = new PointerScope();
                    TranslationUnit unit = TranslationUnit.parse(file, arguments)) {
                  return new DeclarationList(unit, language == Language.CPP);
                }
              });
    }
    return new SourceOutline(
        Stream.concat(list.all.stream(), MacroList.of(lines, compiled.flags()).stream()).toList(),
        list.functions,
        lines);
  }
}
