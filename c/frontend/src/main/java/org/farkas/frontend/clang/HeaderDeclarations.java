package org.farkas.frontend.clang;

import static org.bytedeco.llvm.global.clang.CXCursor_EnumDecl;
import static org.bytedeco.llvm.global.clang.CXCursor_FunctionDecl;
import static org.bytedeco.llvm.global.clang.CXCursor_StructDecl;
import static org.bytedeco.llvm.global.clang.CXCursor_TypedefDecl;
import static org.bytedeco.llvm.global.clang.CXCursor_VarDecl;
import static org.bytedeco.llvm.global.clang.clang_Location_isInSystemHeader;
import static org.bytedeco.llvm.global.clang.clang_Type_getSizeOf;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.farkas.frontend.clang.ast.AstNode;
import org.farkas.frontend.clang.ast.CTypeReader;
import org.farkas.frontend.clang.ast.OriginalText;
import org.farkas.frontend.clang.ast.QueryCache;
import org.farkas.frontend.clang.ast.Readings;
import org.farkas.frontend.clang.ast.TranslationUnit;
import org.farkas.frontend.clang.declarations.DeclarationDescriber;
import org.farkas.frontend.clang.driver.ClangTools;
import org.farkas.source.CType;
import org.farkas.source.FunctionInfo;
import org.farkas.source.language.Language;
import org.jspecify.annotations.NullMarked;

/**
 * What a C file declares, without the bodies of its functions.
 *
 * @param functions the first declaration of each; of system headers, none
 * @param constants the enumerators, and the macros that were asked for and are integers
 * @param variables with their sizes in bytes; 0 for those of the system, and of unknown size
 * @param names all that are declared at file scope, also in system headers
 * @param error the first one; the other members hold what could be read
 */
@NullMarked
public record HeaderDeclarations(
    List<FunctionInfo> functions,
    SequencedMap<String, Long> constants,
    SequencedMap<String, CType> typedefs,
    Map<String, Long> variables,
    Set<String> names,
    Optional<String> error) {
  private static final String VALUE = "farkas_value_of_";

  /** Lines for the end of a file that make these macros constants. They may have errors. */
  public static String askingFor(Collection<String> macros) {
    return macros.stream()
        .map(
            it ->
                "#ifdef %1$s\nconst __auto_type %2$s%1$s = (%1$s);\n#endif\n".formatted(it, VALUE))
        .collect(Collectors.joining());
  }

  public static HeaderDeclarations read(Path file, List<String> flags) throws IOException {
    return parsed(file, flags, HeaderDeclarations::of);
  }

  /** Lets a function read a C file, which may have errors. */
  public static <T> T parsed(Path file, List<String> flags, Function<TranslationUnit, T> reader)
      throws IOException {
    List<String> arguments = arguments(Language.C, flags);
    return Readings.run(
        () -> {
          try (TranslationUnit unit = TranslationUnit.parseAllErrors(file, arguments)) {
            return QueryCache.during(() -> reader.apply(unit));
          }
        });
  }

  /** What libclang needs to report all errors of a file, and no warning. */
  public static List<String> arguments(Language language, List<String> flags) {
    List<String> arguments = new ArrayList<>(flags);
    arguments.addAll(
        List.of("-resource-dir", ClangTools.unpacked().resourceDirectory().toString()));
    arguments.addAll(
        List.of("-Wno-everything", "-ferror-limit=0", "-x", language == Language.C ? "c" : "c++"));
    return arguments;
  }

  private static HeaderDeclarations of(TranslationUnit unit) {
    CTypeReader types = new CTypeReader(unit);
    HeaderDeclarations all =
        new HeaderDeclarations(
            new ArrayList<>(),
            new LinkedHashMap<>(),
            new LinkedHashMap<>(),
            new HashMap<>(),
            new HashSet<>(),
            unit.firstError().map(TranslationUnit.SyntaxError::text));
    for (AstNode node : unit.topLevel()) {
      String name = node.spelling();
      boolean isNew =
          node.kind() != CXCursor_StructDecl
              && node.kind() != CXCursor_EnumDecl
              && all.names.add(name);
      if (node.kind() == CXCursor_VarDecl && name.startsWith(VALUE)) {
        if (!node.children().isEmpty()) {
          node.lastChild()
              .integerValue()
              .ifPresent(it -> all.constants.put(name.substring(VALUE.length()), it));
        }
      } else if (node.kind() == CXCursor_VarDecl) {
        all.variables.put(
            name,
            clang_Location_isInSystemHeader(node.location()) == 0
                ? Math.max(0, clang_Type_getSizeOf(node.type()))
                : 0);
      } else if (clang_Location_isInSystemHeader(node.location()) == 0) {
        all.add(node, isNew, types);
      }
    }
    all.names.addAll(all.constants.keySet());
    return all;
  }

  private void add(AstNode node, boolean isNew, CTypeReader types) {
    if (node.kind() == CXCursor_FunctionDecl && isNew) {
      functions.add(
          DeclarationDescriber.function(
              node, types, false, OriginalText.presumed(node.location())));
    } else if (node.kind() == CXCursor_TypedefDecl) {
      typedefs.put(node.spelling(), types.read(node.type()));
    } else if (node.kind() == CXCursor_EnumDecl
        && types.read(node.type()) instanceof CType.Enumeration type) {
      type.constants().forEach(it -> constants.put(it.name(), it.value()));
    }
  }
}
