package org.farkas.frontend.clang.instrument;

import static org.bytedeco.llvm.global.clang.CXCursor_CaseStmt;
import static org.bytedeco.llvm.global.clang.CXCursor_EnumConstantDecl;
import static org.bytedeco.llvm.global.clang.CXCursor_SwitchStmt;
import static org.bytedeco.llvm.global.clang.clang_equalCursors;
import static org.bytedeco.llvm.global.clang.clang_getCursorSemanticParent;
import static org.bytedeco.llvm.global.clang.clang_isExpression;
import static org.bytedeco.llvm.global.clang.clang_isStatement;

import java.util.Optional;
import java.util.stream.Stream;
import org.bytedeco.llvm.clang.CXCursor;
import org.farkas.frontend.clang.ast.AstNode;
import org.jspecify.annotations.NullMarked;

/** The expressions of the case labels of a switch, also in a template. */
@NullMarked
final class SwitchLabels {
  private SwitchLabels() {}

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
        : node.children().stream().flatMap(SwitchLabels::below);
  }

  /** Empty if it may differ between the instances of a template. */
  static Optional<Long> value(AstNode label) {
    return label.integerValue().or(() -> ofEnumerator(label));
  }

  /** Clang does not count the enumerators that a class template declares. */
  private static Optional<Long> ofEnumerator(AstNode label) {
    CXCursor wanted = label.referenced();
    if (wanted.kind() != CXCursor_EnumConstantDecl) {
      return Optional.empty();
    }
    Optional<Long> last = Optional.of(-1L);
    for (AstNode each :
        new AstNode(label.unit(), clang_getCursorSemanticParent(wanted), null, 0).children()) {
      if (each.kind() == CXCursor_EnumConstantDecl) {
        boolean hasValue =
            !each.children().isEmpty() && clang_isExpression(each.lastChild().kind()) != 0;
        last = hasValue ? each.lastChild().integerValue() : last.map(it -> it + 1);
        if (clang_equalCursors(each.cursor(), wanted) != 0) {
          return last;
        }
      }
    }
    return Optional.empty();
  }
}
