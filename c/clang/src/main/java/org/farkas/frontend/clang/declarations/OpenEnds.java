package org.farkas.frontend.clang.declarations;

import static org.bytedeco.llvm.global.clang.*;

import java.util.List;
import org.farkas.frontend.clang.ast.AstNode;

/** Functions that may return by reaching their closing brace. */
public final class OpenEnds {
  private OpenEnds() {}

  /** Whether a definition may; it does not if its last statement returns on every way. */
  public static boolean in(AstNode definition) {
    return definition.children().stream().noneMatch(OpenEnds::returns);
  }

  private static boolean returns(AstNode statement) {
    List<AstNode> parts = statement.children();
    return switch (statement.kind()) {
      case CXCursor_ReturnStmt -> true;
      case CXCursor_CompoundStmt, CXCursor_LabelStmt ->
          !parts.isEmpty() && returns(parts.getLast());
      case CXCursor_IfStmt -> parts.size() == 3 && returns(parts.get(1)) && returns(parts.get(2));
      default -> false;
    };
  }
}
