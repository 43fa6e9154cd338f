package org.farkas.frontend.clang.declarations;

import static org.bytedeco.llvm.global.clang.CXBinaryOperator_Assign;
import static org.bytedeco.llvm.global.clang.CXBinaryOperator_Comma;
import static org.bytedeco.llvm.global.clang.CXCursor_ArraySubscriptExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_BinaryOperator;
import static org.bytedeco.llvm.global.clang.CXCursor_CallExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_FieldDecl;
import static org.bytedeco.llvm.global.clang.CXCursor_LambdaExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_MemberRefExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_UnaryExpr;
import static org.bytedeco.llvm.global.clang.CXType_LValueReference;
import static org.bytedeco.llvm.global.clang.CXUnaryOperator_AddrOf;
import static org.bytedeco.llvm.global.clang.CXUnaryOperator_Deref;
import static org.bytedeco.llvm.global.clang.clang_Cursor_getNumArguments;
import static org.bytedeco.llvm.global.clang.clang_Cursor_hasVarDeclGlobalStorage;
import static org.bytedeco.llvm.global.clang.clang_getCursorType;
import static org.bytedeco.llvm.global.clang.clang_getCursorUSR;
import static org.bytedeco.llvm.global.clang.clang_getTypeSpelling;
import static org.bytedeco.llvm.global.clang.clang_isExpression;

import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.farkas.frontend.clang.ast.AstNode;
import org.farkas.frontend.clang.ast.Cursors;
import org.farkas.frontend.clang.ast.Expressions;
import org.farkas.frontend.clang.ast.Syntax;
import org.jspecify.annotations.NullMarked;

/**
 * Finds the expressions to which gcc's order of evaluation gives another result than clang's. Gcc
 * evaluates arguments from right to left, and reads an operand after the calls of the other one.
 *
 * <p>Unlike {@link UnorderedEffects}, it reports a conflict only if the source of a callee writes
 * the variable, the member or the type of pointee that the other operand uses.
 */
@NullMarked
final class OrderConflicts {
  /** The objects that code uses itself or in its callees, and those that its callees write. */
  private record Accesses(Set<String> used, Set<String> written) {
    Accesses() {
      this(new HashSet<>(), new HashSet<>());
    }

    boolean changes(Accesses other) {
      return !Collections.disjoint(written, other.used);
    }
  }

  private final Map<String, Accesses> ofFunctions = new HashMap<>();
  private final boolean cpp;

  OrderConflicts(boolean cpp) {
    this.cpp = cpp;
  }

  boolean isAt(AstNode node) {
    List<AstNode> operands = unorderedOperands(node);
    long calling = operands.stream().filter(OrderConflicts::calls).count();
    // Both compilers run the calls of an operator's operands from left to right.
    if (operands.size() < 2 || calling == 0 || (calling > 1 && node.kind() != CXCursor_CallExpr)) {
      return false;
    }
    List<Accesses> all = operands.stream().map(this::ofOperand).toList();
    for (int i = 0; i < all.size(); i++) {
      for (int j = 0; j < i; j++) {
        if (all.get(i).changes(all.get(j)) || all.get(j).changes(all.get(i))) {
          return true;
        }
      }
    }
    return false;
  }

  private List<AstNode> unorderedOperands(AstNode node) {
    if (node.kind() == CXCursor_CallExpr) {
      List<AstNode> children = node.children();
      int count = Math.clamp(clang_Cursor_getNumArguments(node.cursor()), 0, children.size());
      // C++17 fixes the order for these operators.
      return count < 2 || node.spelling().matches("operator(<<|>>|\\[]|[^=!<>]*=)")
          ? List.of()
          : children.subList(children.size() - count, children.size());
    }
    if (node.binary(CXBinaryOperator_Assign)) {
      AstNode target = Expressions.withoutParentheses(node.child(0));
      return cpp || target.children().isEmpty() ? List.of() : node.children();
    }
    boolean unordered =
        node.kind() == CXCursor_BinaryOperator
            && !Expressions.and(node)
            && !Expressions.or(node)
            && !node.binary(CXBinaryOperator_Comma);
    return unordered ? node.children() : List.of();
  }

  private static boolean calls(AstNode operand) {
    return Syntax.holds(operand, each -> each.kind() == CXCursor_CallExpr);
  }

  private Accesses ofOperand(AstNode operand) {
    Accesses found = new Accesses();
    boolean assigned = operand.parent().binary(CXBinaryOperator_Assign) && operand.index() == 0;
    (assigned ? Expressions.withoutParentheses(operand).children() : List.of(operand))
        .forEach(each -> collect(each, found, false));
    return found;
  }

  private void collect(AstNode node, Accesses found, boolean inCallee) {
    if (node.kind() == CXCursor_UnaryExpr || node.kind() == CXCursor_LambdaExpr) {
      return; // neither sizeof nor a lambda runs its code here
    }
    if (isRead(node)) {
      object(node).ifPresent(found.used()::add);
      if (!inCallee && Syntax.namesVariable(node) && isPassedByAddress(node)) {
        found.used().add(pointee(node));
      }
    }
    if (inCallee && Syntax.writes(node)) {
      Optional<String> target = object(Expressions.withoutParentheses(node.child(0)));
      target.ifPresent(found.used()::add);
      target.ifPresent(found.written()::add);
    }
    if (node.kind() == CXCursor_CallExpr) {
      Accesses callee = ofCallee(node);
      found.used().addAll(callee.used());
      found.written().addAll(callee.written());
    }
    node.children().forEach(each -> collect(each, found, inCallee));
  }

  /** Whether the value of an lvalue is taken, and not only its address or a member. */
  private static boolean isRead(AstNode node) {
    return node.parent() != null
        && Expressions.implicitCast(Syntax.parenthesised(node).parent())
        && !Syntax.array(node);
  }

  /** Whether the full expression around a local also takes its address, or binds a reference. */
  private static boolean isPassedByAddress(AstNode local) {
    AstNode whole = local;
    while (whole.parent() != null && clang_isExpression(whole.parent().kind()) != 0) {
      whole = whole.parent();
    }
    return Syntax.holds(
        whole,
        each ->
            Syntax.namesVariable(each)
                && each.spelling().equals(local.spelling())
                && (each.parent().unary(CXUnaryOperator_AddrOf)
                    || each.parent().kind() == CXCursor_CallExpr));
  }

  private Accesses ofCallee(AstNode call) {
    if (!Cursors.isFunction(call.referenced().kind())
        || Cursors.inSystemHeader(call.referenced())) {
      return new Accesses();
    }
    String key = clang_getCursorUSR(call.referenced()).getString();
    Accesses known = ofFunctions.get(key);
    if (known == null) {
      Accesses found = new Accesses();
      ofFunctions.put(key, found); // a recursive call sees what is known so far
      new AstNode(call.unit(), call.referenced(), null, 0)
          .definition()
          .ifPresent(body -> body.children().forEach(each -> collect(each, found, true)));
      known = found;
    }
    return known;
  }

  /** A name for the memory that an lvalue may be; empty for a plain local, and for no lvalue. */
  private static Optional<String> object(AstNode node) {
    if (node.kind() == CXCursor_MemberRefExpr && node.referenced().kind() == CXCursor_FieldDecl) {
      return Optional.of(clang_getCursorUSR(node.referenced()).getString());
    }
    if (Syntax.namesVariable(node)) {
      return clang_Cursor_hasVarDeclGlobalStorage(node.referenced()) == 1
          ? Optional.of(clang_getCursorUSR(node.referenced()).getString())
          : Optional.of(pointee(node))
              .filter(_ -> clang_getCursorType(node.referenced()).kind() == CXType_LValueReference);
    }
    if (node.kind() == CXCursor_ArraySubscriptExpr) {
      AstNode base = Expressions.withoutCasts(node.child(0));
      return Syntax.array(base) ? object(base) : Optional.of(pointee(node));
    }
    return Optional.of(node)
        .filter(it -> it.unary(CXUnaryOperator_Deref))
        .map(OrderConflicts::pointee);
  }

  private static String pointee(AstNode lvalue) {
    return "*" + clang_getTypeSpelling(lvalue.canonicalType()).getString().replace("const ", "");
  }
}
