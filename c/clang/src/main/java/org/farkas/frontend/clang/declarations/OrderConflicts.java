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
import java.util.WeakHashMap;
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

    void add(Accesses other) {
      used.addAll(other.used);
      written.addAll(other.written);
    }

    boolean changes(Accesses other) {
      return !Collections.disjoint(written, other.used);
    }
  }

  private final Map<String, Accesses> ofFunctions = new HashMap<>();

  // Without these, a long chain of operators would take quadratic time. Released nodes drop out.
  private final Map<AstNode, Boolean> calling = new WeakHashMap<>();
  private final Map<AstNode, Accesses> ofExpressions = new WeakHashMap<>();
  private final Map<AstNode, Set<String>> passedByAddress = new WeakHashMap<>();

  private final boolean cpp;

  OrderConflicts(boolean cpp) {
    this.cpp = cpp;
  }

  boolean isAt(AstNode node) {
    List<AstNode> operands = unorderedOperands(node);
    long callers = operands.stream().filter(this::calls).count();
    // Both compilers run the calls of an operator's operands from left to right.
    if (operands.size() < 2 || callers == 0 || (callers > 1 && node.kind() != CXCursor_CallExpr)) {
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

  private boolean calls(AstNode node) {
    Boolean known = calling.get(node);
    if (known == null) {
      known = node.kind() == CXCursor_CallExpr || node.children().stream().anyMatch(this::calls);
      calling.put(node, known);
    }
    return known;
  }

  /** Of the target of an assignment, only the operands that locate it are evaluated. */
  private Accesses ofOperand(AstNode operand) {
    if (!operand.parent().binary(CXBinaryOperator_Assign) || operand.index() > 0) {
      return ofExpression(operand);
    }
    Accesses found = new Accesses();
    Expressions.withoutParentheses(operand).children().forEach(it -> found.add(ofExpression(it)));
    return found;
  }

  private Accesses ofExpression(AstNode node) {
    Accesses found = ofExpressions.get(node);
    if (found == null) {
      found = new Accesses();
      addOwn(node, found);
      if (Syntax.namesVariable(node) && isRead(node) && isPassedByAddress(node)) {
        found.used().add(pointee(node));
      }
      evaluated(node).stream().map(this::ofExpression).forEach(found::add);
      ofExpressions.put(node, found);
    }
    return found;
  }

  private void addBody(AstNode node, Accesses found) {
    addOwn(node, found);
    if (Syntax.writes(node)) {
      Optional<String> target = object(Expressions.withoutParentheses(node.child(0)));
      target.ifPresent(found.used()::add);
      target.ifPresent(found.written()::add);
    }
    evaluated(node).forEach(each -> addBody(each, found));
  }

  private void addOwn(AstNode node, Accesses found) {
    if (isRead(node)) {
      object(node).ifPresent(found.used()::add);
    }
    if (node.kind() == CXCursor_CallExpr) {
      found.add(ofCallee(node));
    }
  }

  /** Neither {@code sizeof} nor a lambda runs its code where it stands. */
  private static List<AstNode> evaluated(AstNode node) {
    return node.kind() == CXCursor_UnaryExpr || node.kind() == CXCursor_LambdaExpr
        ? List.of()
        : node.children();
  }

  /** Whether the value of an lvalue is taken, and not only its address or a member. */
  private static boolean isRead(AstNode node) {
    return node.parent() != null
        && Expressions.implicitCast(Syntax.parenthesised(node).parent())
        && !Syntax.array(node);
  }

  /** Whether the full expression around a local also takes its address, or binds a reference. */
  private boolean isPassedByAddress(AstNode local) {
    AstNode whole = local;
    while (whole.parent() != null && clang_isExpression(whole.parent().kind()) != 0) {
      whole = whole.parent();
    }
    return passedByAddress
        .computeIfAbsent(whole, OrderConflicts::addresses)
        .contains(local.spelling());
  }

  private static Set<String> addresses(AstNode expression) {
    Set<String> names = new HashSet<>();
    Syntax.forEach(
        expression,
        each -> {
          if (Syntax.namesVariable(each)
              && (each.parent().unary(CXUnaryOperator_AddrOf)
                  || each.parent().kind() == CXCursor_CallExpr)) {
            names.add(each.spelling());
          }
        });
    return names;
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
          .ifPresent(body -> body.children().forEach(each -> addBody(each, found)));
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
