package org.farkas.frontend.clang.declarations;

import static org.bytedeco.llvm.global.clang.*;

import org.bytedeco.llvm.clang.CXCursor;
import org.farkas.frontend.clang.ast.AstNode;
import org.farkas.frontend.clang.ast.Syntax;

/**
 * Bit-fields wider than {@code int}, but narrower than their declared type: in an expression clang
 * gives them that type, gcc one of just their width.
 */
public final class WideBitFields {
  private static final int INT_BITS = 32;

  private WideBitFields() {}

  /** Whether an expression in this definition names one. */
  public static boolean usedIn(AstNode node) {
    return Syntax.holds(
        node, each -> each.kind() == CXCursor_MemberRefExpr && wide(each.referenced()));
  }

  private static boolean wide(CXCursor field) {
    if (clang_Cursor_isBitField(field) == 0) {
      return false;
    }
    int bits = clang_getFieldDeclBitWidth(field);
    return bits > INT_BITS && bits < 8 * clang_Type_getSizeOf(clang_getCursorType(field));
  }
}
