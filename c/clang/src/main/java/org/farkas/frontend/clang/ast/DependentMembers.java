package org.farkas.frontend.clang.ast;

import static org.bytedeco.llvm.global.clang.CXCursor_MemberRefExpr;
import static org.bytedeco.llvm.global.clang.clang_disposeTokens;
import static org.bytedeco.llvm.global.clang.clang_getCursorExtent;
import static org.bytedeco.llvm.global.clang.clang_getTokenSpelling;
import static org.bytedeco.llvm.global.clang.clang_tokenize;

import java.util.Optional;
import org.bytedeco.javacpp.IntPointer;
import org.bytedeco.javacpp.PointerPointer;
import org.bytedeco.llvm.clang.CXToken;
import org.bytedeco.llvm.clang.CXTranslationUnit;
import org.jspecify.annotations.NullMarked;

/**
 * Libclang gives no name for a member of an object whose type depends on a template's arguments.
 */
@NullMarked
public final class DependentMembers {
  private DependentMembers() {}

  /** The name of the member that a node refers to; empty for any other node. */
  public static Optional<String> name(AstNode node) {
    return node.kind() == CXCursor_MemberRefExpr ? lastName(node) : Optional.empty();
  }

  /** The same for any expression that ends with a name, such as {@code Kind::first}. */
  public static Optional<String> lastName(AstNode node) {
    if (!node.spelling().isEmpty()) {
      return Optional.of(node.spelling());
    }
    CXTranslationUnit unit = node.unit().handle();
    PointerPointer<CXToken> found = new PointerPointer<>(1);
    IntPointer count = new IntPointer(1);
    clang_tokenize(unit, clang_getCursorExtent(node.cursor()), found, count);
    if (count.get() == 0) {
      return Optional.empty();
    }
    CXToken tokens = found.get(CXToken.class, 0);
    String last = clang_getTokenSpelling(unit, tokens.getPointer(count.get() - 1L)).getString();
    clang_disposeTokens(unit, tokens, count.get());
    return Optional.of(last).filter(it -> it.matches("[A-Za-z_]\\w*"));
  }
}
