package org.farkas.frontend.clang.probes;

import static org.bytedeco.llvm.global.clang.CXCursor_ArraySubscriptExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_IfStmt;
import static org.bytedeco.llvm.global.clang.CXCursor_MemberRefExpr;
import static org.bytedeco.llvm.global.clang.CXType_Pointer;
import static org.bytedeco.llvm.global.clang.CXType_Record;
import static org.bytedeco.llvm.global.clang.CXUnaryOperator_AddrOf;
import static org.bytedeco.llvm.global.clang.CXUnaryOperator_Deref;

import java.util.Optional;
import java.util.OptionalLong;
import org.farkas.frontend.clang.ast.AstNode;
import org.farkas.frontend.clang.ast.Expressions;
import org.farkas.frontend.clang.ast.Syntax;
import org.jspecify.annotations.NullMarked;

/**
 * How much a postcondition reads of a value from before the call.
 *
 * @param elements how many it reads through the parameter, if it is a pointer; empty if an index
 *     varies or the pointer is passed on
 * @param onlyNumbers whether it reads nothing but numbers, so follows no further pointer
 */
@NullMarked
record OldValueUse(OptionalLong elements, boolean onlyNumbers) {
  static final OldValueUse NONE = new OldValueUse(OptionalLong.of(0), true);

  /** The use at one mention of the parameter. */
  static OldValueUse of(AstNode name) {
    AstNode user = Syntax.converted(name).parent();
    if (!Syntax.pointerOrArray(name)) {
      return new OldValueUse(OptionalLong.of(0), number(name));
    }
    if (user.unary(CXUnaryOperator_Deref) || user.kind() == CXCursor_MemberRefExpr) {
      return element(user, Optional.of(0L));
    }
    if (user.kind() == CXCursor_ArraySubscriptExpr) {
      return element(user, user.child(1).integerValue().filter(index -> index >= 0));
    }
    boolean tested =
        Expressions.comparison(user)
            || Expressions.not(user)
            || Expressions.and(user)
            || Expressions.or(user)
            || user.kind() == CXCursor_IfStmt;
    return tested ? NONE : new OldValueUse(OptionalLong.empty(), false);
  }

  private static OldValueUse element(AstNode element, Optional<Long> index) {
    boolean address = Syntax.parenthesised(element).parent().unary(CXUnaryOperator_AddrOf);
    return new OldValueUse(
        index.isPresent() && !address ? OptionalLong.of(index.get() + 1) : OptionalLong.empty(),
        number(element));
  }

  private static boolean number(AstNode lvalue) {
    AstNode user = Syntax.converted(lvalue).parent();
    if (lvalue.canonicalTypeKind() == CXType_Record || Syntax.array(lvalue)) {
      return (user.kind() == CXCursor_MemberRefExpr || user.kind() == CXCursor_ArraySubscriptExpr)
          && number(user);
    }
    return lvalue.canonicalTypeKind() != CXType_Pointer;
  }

  OldValueUse and(OldValueUse other) {
    return new OldValueUse(
        elements.isPresent() && other.elements.isPresent()
            ? OptionalLong.of(Math.max(elements.getAsLong(), other.elements.getAsLong()))
            : OptionalLong.empty(),
        onlyNumbers && other.onlyNumbers);
  }
}
