package org.farkas.frontend.clang.probes;

import static org.bytedeco.llvm.global.clang.*;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.bytedeco.llvm.clang.CXCursor;
import org.bytedeco.llvm.clang.CXType;
import org.farkas.frontend.clang.ast.AstNode;
import org.farkas.frontend.clang.ast.Cursors;
import org.farkas.frontend.clang.ast.Expressions;
import org.farkas.frontend.clang.ast.Syntax;
import org.farkas.frontend.clang.instrument.CppSyntax;
import org.jspecify.annotations.NullMarked;

/** Tells which expressions of a function a probe may evaluate a second time. */
@NullMarked
final class Operands {
  private final String text;
  private final boolean cpp;

  /** The labels of the function. */
  private final List<AstNode> labels = new ArrayList<>();

  /** The keys of the variables into which the function may copy an indeterminate value. */
  private final Set<String> copied = new HashSet<>();

  Operands(String text, AstNode function, boolean cpp) {
    this.text = text;
    this.cpp = cpp;
    Syntax.forEach(
        function,
        node -> {
          if (node.kind() == CXCursor_LabelStmt
              || node.kind() == CXCursor_CaseStmt
              || node.kind() == CXCursor_DefaultStmt) {
            labels.add(node);
          } else if (node.kind() == CXCursor_VarDecl
              && !node.children().isEmpty()
              && copies(node.lastChild())) {
            copied.add(key(node.cursor(), node));
          } else if (Syntax.writes(node)
              && variable(Expressions.withoutParentheses(node.child(0)))
              && node.children().size() == 2
              && (node.binary(CXBinaryOperator_Assign) || bitwise(node))
              && copies(node.child(1))) {
            copied.add(key(Expressions.withoutParentheses(node.child(0)).referenced(), node));
          }
        });
  }

  /** The text of a node on one line, without line markers. */
  String text(AstNode node) {
    return text(node.start(), node.end());
  }

  String text(int start, int end) {
    return text.substring(start, end)
        .lines()
        .filter(line -> !line.startsWith("#"))
        .collect(Collectors.joining(" "));
  }

  /**
   * Whether an {@code if} has just a condition before its branches, and evaluates it at run time.
   */
  boolean plainIf(AstNode statement) {
    return !cpp
        || (CppSyntax.firstBranch(statement, text) == 1
            && !CppSyntax.compileTime(statement, text)
            && clang_isExpression(statement.child(0).kind()) != 0);
  }

  /**
   * Whether a node names a variable that is no reference, so that no other name is the same object.
   */
  static boolean variable(AstNode node) {
    if (!Syntax.namesVariable(node)) {
      return false;
    }
    int declared = clang_getCanonicalType(clang_getCursorType(node.referenced())).kind();
    return declared != CXType_LValueReference && declared != CXType_RValueReference;
  }

  /** Tells a variable from all others, and from the text of any expression. */
  static String key(CXCursor variable, AstNode use) {
    AstNode first = new AstNode(use.unit(), clang_getCanonicalCursor(variable), use, 0);
    return "@" + first.start() + first.spelling();
  }

  /** Whether a node is a variable that has a value when a region starts. */
  boolean hasValue(AstNode node, AstNode region) {
    if (!variable(node)) {
      return false;
    }
    CXCursor cursor = node.referenced();
    if (copied.contains(key(cursor, node))) {
      return false;
    }
    if (Syntax.namesParameter(node)) {
      return true;
    }
    if (clang_Cursor_hasVarDeclGlobalStorage(cursor) == 1) {
      // One of another file may be weak, and that of a thread may have code to initialise it.
      return clang_Cursor_hasVarDeclExternalStorage(cursor) == 0
          && clang_getCursorTLSKind(cursor) == CXTLS_None;
    }
    int end = new AstNode(node.unit(), cursor, node, 0).end();
    return Cursors.hasInitialiser(cursor)
        && end <= region.start()
        && labels.stream().noneMatch(label -> skips(label, end));
  }

  /** Whether an expression may pass on bits of memory or of a local variable without using them. */
  private static boolean copies(AstNode expression) {
    AstNode node = Expressions.withoutParentheses(expression);
    return switch (node.kind()) {
      case CXCursor_MemberRefExpr, CXCursor_ArraySubscriptExpr -> true;
      case CXCursor_DeclRefExpr ->
          node.referenced().kind() == CXCursor_VarDecl
              && clang_Cursor_hasVarDeclGlobalStorage(node.referenced()) != 1;
      case CXCursor_CStyleCastExpr, CXCursor_CXXStaticCastExpr -> copies(node.lastChild());
      case CXCursor_ConditionalOperator -> copies(node.child(1)) || copies(node.child(2));
      default ->
          node.unary(CXUnaryOperator_Deref)
              || ((bitwise(node) || node.binary(CXBinaryOperator_Assign))
                  && node.children().stream().anyMatch(Operands::copies));
    };
  }

  /**
   * Whether the program computes with the value of a node, or decides by it. Correct programs copy
   * and mask indeterminate values, and a probe that compared those would add a fault.
   */
  static boolean used(AstNode node) {
    AstNode parent = Syntax.converted(node).parent();
    if (Expressions.comparison(node)) {
      return true;
    }
    return switch (parent.kind()) {
      case CXCursor_CStyleCastExpr, CXCursor_CXXStaticCastExpr -> used(parent);
      case CXCursor_IfStmt, CXCursor_ConditionalOperator -> Syntax.converted(node).index() == 0;
      case CXCursor_WhileStmt, CXCursor_DoStmt, CXCursor_SwitchStmt -> true;
      case CXCursor_BinaryOperator, CXCursor_CompoundAssignOperator, CXCursor_UnaryOperator ->
          bitwise(parent)
              ? used(parent)
              : !parent.binary(CXBinaryOperator_Assign) && !parent.binary(CXBinaryOperator_Comma);
      default -> false;
    };
  }

  private static boolean bitwise(AstNode node) {
    boolean binary =
        node.kind() == CXCursor_BinaryOperator || node.kind() == CXCursor_CompoundAssignOperator;
    return binary
        ? Expressions.operator(node).matches("([&|^]|<<|>>)=?")
        : node.unary(CXUnaryOperator_Not);
  }

  /** Whether a jump to a label may pass over a declaration that ends at an offset. */
  private static boolean skips(AstNode label, int end) {
    AstNode owner = label;
    while (owner.kind() != CXCursor_SwitchStmt && owner.kind() != CXCursor_LabelStmt) {
      owner = owner.parent();
    }
    return label.start() >= end && (owner.kind() == CXCursor_LabelStmt || owner.start() < end);
  }

  /** Whether an expression has no side effects and no decisions. */
  static boolean pure(AstNode node) {
    CXType type = node.canonicalType();
    if (clang_isVolatileQualifiedType(type) != 0
        || Set.of(CXType_Atomic, CXType_Dependent, CXType_Unexposed).contains(type.kind())) {
      return false;
    }
    return switch (node.kind()) {
      case CXCursor_IntegerLiteral,
          CXCursor_FloatingLiteral,
          CXCursor_CharacterLiteral,
          CXCursor_CXXBoolLiteralExpr,
          CXCursor_CXXNullPtrLiteralExpr,
          CXCursor_GNUNullExpr,
          CXCursor_CXXThisExpr,
          CXCursor_DeclRefExpr ->
          true;
      case CXCursor_UnaryExpr -> node.integerValue().isPresent();
      case CXCursor_CStyleCastExpr, CXCursor_CXXStaticCastExpr -> pure(node.lastChild());
      case CXCursor_UnexposedExpr -> Expressions.implicitCast(node) && pure(node.child(0));
      case CXCursor_ParenExpr,
          CXCursor_MemberRefExpr,
          CXCursor_ArraySubscriptExpr,
          CXCursor_UnaryOperator,
          CXCursor_BinaryOperator ->
          !Syntax.writes(node)
              && !Expressions.and(node)
              && !Expressions.or(node)
              && node.children().stream().allMatch(Operands::pure);
      default -> false;
    };
  }

  /**
   * Whether only the value of an expression can matter. In C++ it may also be a choice of objects.
   */
  boolean rvalue(AstNode node) {
    if (!cpp) {
      return true;
    }
    return switch (node.kind()) {
      case CXCursor_ParenExpr,
          CXCursor_CStyleCastExpr,
          CXCursor_CXXStaticCastExpr,
          CXCursor_CXXFunctionalCastExpr ->
          rvalue(node.lastChild());
      // The only conversion that keeps an lvalue adds const.
      case CXCursor_UnexposedExpr ->
          Expressions.implicitCast(node) && clang_isConstQualifiedType(node.canonicalType()) == 0;
      case CXCursor_ConditionalOperator -> rvalue(node.child(1)) && rvalue(node.child(2));
      case CXCursor_BinaryOperator -> !Syntax.writes(node) && !node.binary(CXBinaryOperator_Comma);
      case CXCursor_UnaryOperator ->
          !Syntax.writes(node)
              && !node.unary(CXUnaryOperator_Deref)
              && !node.unary(CXUnaryOperator_Extension);
      default -> Expressions.constant(node);
    };
  }
}
