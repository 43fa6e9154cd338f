package org.farkas.frontend.clang.probes;

import static org.bytedeco.llvm.global.clang.CXCursor_ArraySubscriptExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_FieldDecl;
import static org.bytedeco.llvm.global.clang.CXCursor_MemberRefExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_UnionDecl;
import static org.bytedeco.llvm.global.clang.CXUnaryOperator_Deref;
import static org.bytedeco.llvm.global.clang.clang_Cursor_isAnonymousRecordDecl;
import static org.bytedeco.llvm.global.clang.clang_Cursor_isBitField;
import static org.bytedeco.llvm.global.clang.clang_getCursorSemanticParent;

import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.bytedeco.llvm.clang.CXCursor;
import org.farkas.frontend.clang.ast.AstNode;
import org.farkas.frontend.clang.ast.Expressions;
import org.farkas.frontend.clang.ast.Syntax;
import org.jspecify.annotations.NullMarked;

/**
 * The largest lvalue around a variable's name that stays inside the variable's object.
 *
 * @param lvalue with its parentheses
 * @param whole false inside an array or a union
 */
@NullMarked
record AccessPath(Variable variable, AstNode lvalue, boolean whole) {
  /**
   * Follows members and subscripts from a name outwards.
   *
   * @param fieldCounts gets the number of fields of each structure on the path
   */
  static AccessPath of(AstNode name, Map<Variable, Long> fieldCounts) {
    AccessPath path =
        new AccessPath(Variable.of(name.referenced()), Syntax.parenthesised(name), true);
    while (true) {
      AstNode parent = path.lvalue.parent();
      AstNode user = Syntax.converted(path.lvalue).parent();
      if (parent.kind() == CXCursor_MemberRefExpr) {
        path = path.member(parent, fieldCounts);
      } else if (Syntax.array(path.lvalue)
          && (user.kind() == CXCursor_ArraySubscriptExpr
              || user.kind() == CXCursor_MemberRefExpr
              || user.unary(CXUnaryOperator_Deref))) {
        path = new AccessPath(path.variable, Syntax.parenthesised(user), false);
      } else {
        return path;
      }
    }
  }

  private AccessPath member(AstNode access, Map<Variable, Long> fieldCounts) {
    AstNode next = Syntax.parenthesised(access);
    if (!whole || access.spelling().isEmpty()) {
      return new AccessPath(variable, next, whole);
    }
    CXCursor record = clang_getCursorSemanticParent(access.referenced());
    Optional<CXCursor> anonymousUnion = Optional.empty();
    while (clang_Cursor_isAnonymousRecordDecl(record) != 0) {
      anonymousUnion = record.kind() == CXCursor_UnionDecl ? Optional.of(record) : anonymousUnion;
      record = clang_getCursorSemanticParent(record);
    }
    if (record.kind() == CXCursor_UnionDecl) {
      return new AccessPath(variable, next, false);
    }
    fieldCounts.put(variable, members(access, record).count());
    if (anonymousUnion.isPresent()) {
      String first =
          members(access, anonymousUnion.get())
              .filter(each -> each.kind() == CXCursor_FieldDecl)
              .map(AstNode::spelling)
              .findFirst()
              .orElse("union");
      return new AccessPath(variable.field(first), next, false);
    }
    return new AccessPath(variable.field(access.spelling()), next, true);
  }

  private static Stream<AstNode> members(AstNode near, CXCursor record) {
    return new AstNode(near.unit(), record, null, 0)
        .children().stream()
            .flatMap(
                each ->
                    clang_Cursor_isAnonymousRecordDecl(each.cursor()) != 0
                        ? members(near, each.cursor())
                        : Stream.of(each).filter(field -> field.kind() == CXCursor_FieldDecl));
  }

  /** The size of a scalar that has an address; else 0. */
  int scalarBytes() {
    AstNode plain = Expressions.withoutParentheses(lvalue);
    return whole && clang_Cursor_isBitField(plain.referenced()) == 0
        ? Syntax.scalarBytes(lvalue)
        : 0;
  }
}
