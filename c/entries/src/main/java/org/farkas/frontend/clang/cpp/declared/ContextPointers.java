package org.farkas.frontend.clang.cpp.declared;

import static org.bytedeco.llvm.global.clang.CXCursor_CStyleCastExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_CXXReinterpretCastExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_CXXStaticCastExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_DeclRefExpr;
import static org.bytedeco.llvm.global.clang.CXType_Pointer;
import static org.bytedeco.llvm.global.clang.CXType_Void;

import java.util.Optional;
import org.bytedeco.llvm.clang.CXType;
import org.farkas.frontend.clang.ast.AstNode;
import org.farkas.frontend.clang.ast.Expressions;
import org.farkas.frontend.clang.ast.Syntax;
import org.farkas.frontend.clang.instrument.CppSyntax;
import org.jspecify.annotations.NullMarked;

/** Finds the class that a callback expects in its {@code void *} parameter. */
@NullMarked
public final class ContextPointers {
  private ContextPointers() {}

  /** The first pointer to a class of the user's to which the body casts a parameter. */
  public static Optional<CXType> typeOf(AstNode function, int index, CppClasses classes) {
    CXType declared = CppTypes.parameters(function.cursor()).get(index);
    if (declared.kind() != CXType_Pointer || CppTypes.target(declared).kind() != CXType_Void) {
      return Optional.empty();
    }
    String name = CppNames.parameterName(function.cursor(), index);
    return function.definition().stream()
        .flatMap(each -> CppSyntax.code(each).stream())
        .flatMap(Syntax::descendants)
        .filter(each -> isCast(each) && names(each.lastChild(), name))
        .map(each -> each.canonicalType())
        .filter(each -> each.kind() == CXType_Pointer && classes.isUsers(CppTypes.target(each)))
        .findFirst();
  }

  private static boolean isCast(AstNode node) {
    return node.kind() == CXCursor_CXXStaticCastExpr
        || node.kind() == CXCursor_CXXReinterpretCastExpr
        || node.kind() == CXCursor_CStyleCastExpr;
  }

  private static boolean names(AstNode operand, String parameter) {
    AstNode bare = Expressions.withoutParentheses(operand);
    return bare.kind() == CXCursor_DeclRefExpr && bare.spelling().equals(parameter);
  }
}
