package org.farkas.frontend.clang.cpp;

import static org.bytedeco.llvm.global.clang.CXLinkage_External;
import static org.bytedeco.llvm.global.clang.CXTLS_None;
import static org.bytedeco.llvm.global.clang.clang_Cursor_isNull;
import static org.bytedeco.llvm.global.clang.clang_Type_getSizeOf;
import static org.bytedeco.llvm.global.clang.clang_getCursorDefinition;
import static org.bytedeco.llvm.global.clang.clang_getCursorLinkage;
import static org.bytedeco.llvm.global.clang.clang_getCursorTLSKind;
import static org.bytedeco.llvm.global.clang.clang_isCursorDefinition;
import static org.bytedeco.llvm.global.clang.clang_isPODType;

import java.lang.foreign.Linker;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bytedeco.llvm.clang.CXCursor;
import org.farkas.frontend.clang.ast.AstNode;
import org.farkas.frontend.clang.ast.CTypeReader;
import org.farkas.frontend.clang.ast.OriginalText;
import org.farkas.source.VariableInfo;
import org.jspecify.annotations.NullMarked;

/** The variables of a C++ file that are inputs, and the definitions of those of other files. */
@NullMarked
final class CppVariables {
  private final Map<String, VariableInfo> variables = new LinkedHashMap<>();
  private final Map<String, String> storage = new LinkedHashMap<>();

  CppVariables(CppFile file, OriginalText original) {
    file.declarations().variables().forEach(each -> addVariable(each, file, original));
  }

  List<VariableInfo> inputs() {
    return List.copyOf(variables.values());
  }

  /** By symbol, the definitions of the variables that the file only declares. */
  Map<String, String> storage() {
    return storage;
  }

  /** Leaves out a definition that the compiler has refused. Returns whether there was one. */
  boolean drop(String symbol) {
    if (storage.remove(symbol) == null) {
      return false;
    }
    variables.remove(symbol);
    return true;
  }

  /** A variable that the file only declares gets storage, unless it needs a constructor. */
  private void addVariable(AstNode node, CppFile file, OriginalText original) {
    CXCursor cursor = node.cursor();
    boolean foreign =
        clang_Cursor_isNull(clang_getCursorDefinition(cursor)) != 0
            && file.stubs().isMentioned(node)
            && Linker.nativeLinker().defaultLookup().find(node.spelling()).isEmpty();
    if (foreign || clang_isCursorDefinition(cursor) != 0) {
      input(node, file.types(), original).ifPresent(each -> variables.put(each.irName(), each));
    }
    if (foreign
        && isSettable(node)
        && clang_isPODType(node.type()) != 0
        && clang_Type_getSizeOf(node.type()) > 0) {
      storage.put(
          CppDeclarations.symbol(node),
          "__typeof__(%1$s) %1$s = {};\n".formatted(CppNames.qualified(cursor)));
    }
  }

  private static boolean isSettable(AstNode variable) {
    return !CppDeclarations.templated(variable)
        && CppNames.isPublic(variable.cursor())
        && !CTypeReader.constant(variable.type())
        && clang_getCursorTLSKind(variable.cursor()) == CXTLS_None;
  }

  /** The variable, if tests can set it. */
  private static Optional<VariableInfo> input(
      AstNode node, PlainTypes types, OriginalText original) {
    CXCursor cursor = node.cursor();
    if (!isSettable(node)) {
      return Optional.empty();
    }
    boolean local = clang_getCursorLinkage(cursor) != CXLinkage_External;
    return types
        .read(node.type())
        .map(
            type ->
                new VariableInfo(
                    CppNames.qualified(cursor),
                    CppDeclarations.symbol(node),
                    type,
                    false,
                    true,
                    false,
                    local,
                    clang_isCursorDefinition(cursor) != 0,
                    false,
                    false,
                    Optional.empty(),
                    original.whereNamed(node)));
  }
}
