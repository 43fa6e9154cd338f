package org.farkas.frontend.clang.mutants;

import static org.bytedeco.llvm.global.clang.CXBinaryOperator_Assign;
import static org.bytedeco.llvm.global.clang.CXCursor_CaseStmt;
import static org.bytedeco.llvm.global.clang.CXCursor_CompoundStmt;
import static org.bytedeco.llvm.global.clang.CXCursor_DeclRefExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_DefaultStmt;
import static org.bytedeco.llvm.global.clang.CXCursor_LabelStmt;

import java.util.List;
import org.farkas.frontend.clang.ast.AstNode;
import org.farkas.frontend.clang.ast.Syntax;
import org.jspecify.annotations.NullMarked;

/**
 * Recognises local variables that are assigned before their first use. Many coding standards demand
 * an initialiser for them, and no test can depend on its value.
 */
@NullMarked
final class DeadInitialisers {
  private DeadInitialisers() {}

  /** Whether the first mention is an assignment that every path to the other mentions passes. */
  static boolean isOverwritten(AstNode variable) {
    AstNode scope = variable.parent() == null ? null : variable.parent().parent();
    if (scope == null) {
      return false;
    }
    List<AstNode> uses =
        Syntax.descendants(scope)
            .filter(each -> each.kind() == CXCursor_DeclRefExpr)
            .filter(each -> each.spelling().equals(variable.spelling()))
            .toList();
    if (uses.isEmpty()) {
      return false;
    }
    AstNode assignment = uses.getFirst().parent();
    AstNode block = assignment.parent();
    return assignment.binary(CXBinaryOperator_Assign)
        && assignment.child(0).equals(uses.getFirst())
        && block.kind() == CXCursor_CompoundStmt
        && uses.stream()
            .skip(1)
            .allMatch(use -> use.start() >= assignment.end() && use.end() <= block.end())
        && !Syntax.holds(block, each -> isEntry(each, block));
  }

  /** Whether a jump can enter the block at this node. */
  private static boolean isEntry(AstNode node, AstNode block) {
    return node.kind() == CXCursor_LabelStmt
        || ((node.kind() == CXCursor_CaseStmt || node.kind() == CXCursor_DefaultStmt)
            && block.equals(node.parent()));
  }
}
