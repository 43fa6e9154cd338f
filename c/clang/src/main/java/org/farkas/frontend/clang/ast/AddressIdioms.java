package org.farkas.frontend.clang.ast;

import static org.bytedeco.llvm.global.clang.CXBinaryOperator_Sub;
import static org.bytedeco.llvm.global.clang.CXCursor_CStyleCastExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_DeclRefExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_FunctionDecl;
import static org.bytedeco.llvm.global.clang.CXCursor_VarDecl;
import static org.bytedeco.llvm.global.clang.CXType_Bool;
import static org.bytedeco.llvm.global.clang.CXType_IncompleteArray;
import static org.bytedeco.llvm.global.clang.CXType_Pointer;
import static org.bytedeco.llvm.global.clang.CXType_Record;
import static org.bytedeco.llvm.global.clang.CXUnaryOperator_AddrOf;
import static org.bytedeco.llvm.global.clang.CX_SC_Extern;
import static org.bytedeco.llvm.global.clang.clang_Cursor_getStorageClass;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bytedeco.llvm.clang.CXCursor;
import org.jspecify.annotations.NullMarked;

/**
 * Finds the functions that use addresses as firmware does, beyond the rules of C on which proofs
 * rest: linker symbols, addresses that a device gets as numbers, and numbers in pointers.
 */
@NullMarked
public final class AddressIdioms {
  private static final long FIRST_PAGE_BYTES = 4_096;

  private final boolean embedded;
  private final Map<String, String> reasons = new HashMap<>();

  /**
   * Linker symbols count everywhere; the other idioms only if the flags name an embedded target.
   */
  public AddressIdioms(boolean embedded) {
    this.embedded = embedded;
  }

  /** Adds a declaration at file scope, with its IR name. */
  public void add(AstNode declaration, String name) {
    if (declaration.kind() == CXCursor_FunctionDecl) {
      firstUse(declaration, new HashSet<>()).ifPresent(reason -> reasons.putIfAbsent(name, reason));
    }
  }

  /** Adds, by IR name of a function, why proofs about it may not hold. */
  public Map<String, String> addedTo(Map<String, String> others) {
    others.forEach(reasons::putIfAbsent);
    return reasons;
  }

  /** Also collects the addresses of outside symbols, since a loop needs one for each end. */
  private Optional<String> firstUse(AstNode node, Set<String> symbols) {
    Optional<String> symbol = symbol(node);
    symbol.ifPresent(symbols::add);
    Optional<String> reason =
        symbol
            .filter(name -> name.startsWith("_") || name.contains("$"))
            .map(AddressIdioms::ofLinker)
            .or(() -> embedded ? conversion(node) : Optional.empty());
    for (int i = 0; reason.isEmpty() && i < node.children().size(); i++) {
      reason = firstUse(node.child(i), symbols);
    }
    if (reason.isEmpty()
        && symbols.size() > 1
        && (Expressions.comparison(node) || node.binary(CXBinaryOperator_Sub))) {
      return node.children().stream()
          .flatMap(each -> symbol(Expressions.withoutCasts(each)).stream())
          .findFirst()
          .map(AddressIdioms::ofLinker);
    }
    return reason;
  }

  private static String ofLinker(String symbol) {
    return "'%s' may be a linker symbol, which is no object of its own".formatted(symbol);
  }

  /** The name in {@code &x} or in an array of unknown length, if the file only declares it. */
  private static Optional<String> symbol(AstNode node) {
    boolean taken = node.unary(CXUnaryOperator_AddrOf);
    AstNode name = taken ? Expressions.withoutParentheses(node.child(0)) : node;
    if (name.kind() != CXCursor_DeclRefExpr
        || (taken
            ? name.canonicalTypeKind() == CXType_Record
            : name.canonicalTypeKind() != CXType_IncompleteArray)) {
      return Optional.empty();
    }
    CXCursor variable = name.referenced();
    boolean outside =
        variable.kind() == CXCursor_VarDecl
            && clang_Cursor_getStorageClass(variable) == CX_SC_Extern
            && !Cursors.isDefined(variable)
            && !Cursors.inSystemHeader(variable);
    return outside ? Optional.of(name.spelling()) : Optional.empty();
  }

  private static Optional<String> conversion(AstNode node) {
    if (node.kind() == CXCursor_CStyleCastExpr
        && Expressions.integer(node)
        && node.canonicalTypeKind() != CXType_Bool
        && node.lastChild().canonicalTypeKind() == CXType_Pointer
        && !Expressions.constant(Expressions.withoutCasts(node))) {
      return Optional.of(
          "an address becomes a number, which a device may use or which may be no address");
    }
    boolean small =
        Expressions.comparison(node)
            && node.children().stream()
                .filter(each -> each.canonicalTypeKind() == CXType_Pointer)
                .flatMap(each -> Expressions.withoutCasts(each).integerValue().stream())
                .anyMatch(value -> value != 0 && Math.abs(value) < FIRST_PAGE_BYTES);
    return small ? Optional.of("a pointer may hold a small number") : Optional.empty();
  }
}
