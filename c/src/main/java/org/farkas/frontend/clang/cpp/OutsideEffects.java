package org.farkas.frontend.clang.cpp;

import static org.bytedeco.llvm.global.clang.CXCursor_CStyleCastExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_CXXDynamicCastExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_CXXStaticCastExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_CXXTypeidExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_Destructor;
import static org.bytedeco.llvm.global.clang.CXType_Record;
import static org.bytedeco.llvm.global.clang.clang_getCanonicalType;

import org.farkas.frontend.clang.ast.AstNode;
import org.jspecify.annotations.NullMarked;

/** What a file's functions can notice of the parts of the program that it does not have. */
@NullMarked
final class OutsideEffects {
  private boolean classes;
  private boolean unwinding;

  /** Adds the definition of a function. */
  void enter(AstNode function) {
    unwinding |=
        function.kind() == CXCursor_Destructor
            && !function.children().isEmpty()
            && !function.lastChild().children().isEmpty();
  }

  /** Adds a node of its body. */
  void look(AstNode node) {
    enter(node); // a local class has its methods here
    int kind = node.kind();
    boolean cast =
        kind == CXCursor_CXXDynamicCastExpr
            || kind == CXCursor_CXXStaticCastExpr
            || kind == CXCursor_CStyleCastExpr;
    classes |=
        kind == CXCursor_CXXTypeidExpr
            || (cast
                && CppTypes.target(clang_getCanonicalType(node.type())).kind() == CXType_Record);
  }

  /** Whether it asks for the class of an object, by a cast or {@code typeid}. */
  boolean seesClasses() {
    return classes;
  }

  /** Whether a destructor has code, which an exception would run. */
  boolean seesUnwinding() {
    return unwinding;
  }
}
