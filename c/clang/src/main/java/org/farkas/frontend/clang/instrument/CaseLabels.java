package org.farkas.frontend.clang.instrument;

import static org.bytedeco.llvm.global.clang.CXCursor_CaseStmt;
import static org.bytedeco.llvm.global.clang.CXCursor_DeclRefExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_EnumConstantDecl;
import static org.bytedeco.llvm.global.clang.CXCursor_EnumDecl;
import static org.bytedeco.llvm.global.clang.CXCursor_SwitchStmt;
import static org.bytedeco.llvm.global.clang.clang_EnumDecl_isScoped;
import static org.bytedeco.llvm.global.clang.clang_getCursorSemanticParent;
import static org.bytedeco.llvm.global.clang.clang_getTypeDeclaration;
import static org.bytedeco.llvm.global.clang.clang_isExpression;
import static org.bytedeco.llvm.global.clang.clang_isStatement;

import java.util.Optional;
import java.util.stream.Stream;
import org.bytedeco.llvm.clang.CXCursor;
import org.farkas.frontend.clang.ast.AstNode;
import org.farkas.frontend.clang.ast.DependentMembers;
import org.jspecify.annotations.NullMarked;

/** The expressions of the case labels of a switch, also in a template. */
@NullMarked
final class CaseLabels {
  private CaseLabels() {}

  static Stream<AstNode> of(AstNode statement) {
    return below(statement.lastChild());
  }

  static Optional<AstNode> first(AstNode statement) {
    return of(statement).findFirst();
  }

  private static Stream<AstNode> below(AstNode node) {
    if (node.kind() == CXCursor_CaseStmt) {
      return Stream.concat(
          node.children().stream().limit(node.children().size() - 1L), below(node.lastChild()));
    }
    return node.kind() == CXCursor_SwitchStmt || clang_isStatement(node.kind()) == 0
        ? Stream.empty()
        : node.children().stream().flatMap(CaseLabels::below);
  }

  /** Whether a label belongs to an {@code enum class}, which is not promoted. */
  static boolean isScoped(AstNode label) {
    CXCursor type =
        enumerationOf(label).orElseGet(() -> clang_getTypeDeclaration(label.canonicalType()));
    return clang_EnumDecl_isScoped(type) != 0;
  }

  /** Empty if it may differ between the instances of a template. */
  static Optional<Long> value(AstNode label) {
    return label.integerValue().or(() -> ofEnumerator(label));
  }

  /** Clang does not count the enumerators that a class template declares. */
  private static Optional<Long> ofEnumerator(AstNode label) {
    Optional<CXCursor> enumeration = enumerationOf(label);
    if (enumeration.isEmpty()) {
      return Optional.empty();
    }
    Optional<String> wanted = DependentMembers.lastName(label);
    Optional<Long> last = Optional.of(-1L);
    for (AstNode each : new AstNode(label.unit(), enumeration.get(), null, 0).children()) {
      if (each.kind() == CXCursor_EnumConstantDecl) {
        boolean hasValue =
            !each.children().isEmpty() && clang_isExpression(each.lastChild().kind()) != 0;
        last = hasValue ? each.lastChild().integerValue() : last.map(it -> it + 1);
        if (wanted.equals(Optional.of(each.spelling()))) {
          return last;
        }
      }
    }
    return Optional.empty();
  }

  /** Clang does not look a name up if a dependent type qualifies it. */
  private static Optional<CXCursor> enumerationOf(AstNode label) {
    if (label.kind() != CXCursor_DeclRefExpr) {
      return Optional.empty();
    } else if (label.referenced().kind() == CXCursor_EnumConstantDecl) {
      return Optional.of(clang_getCursorSemanticParent(label.referenced()));
    }
    return label.children().isEmpty()
        ? Optional.empty()
        : Optional.of(label.lastChild().referenced()).filter(it -> it.kind() == CXCursor_EnumDecl);
  }
}
