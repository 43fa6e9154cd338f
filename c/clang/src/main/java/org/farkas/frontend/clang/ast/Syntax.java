package org.farkas.frontend.clang.ast;

import static org.bytedeco.llvm.global.clang.CXBinaryOperator_Assign;
import static org.bytedeco.llvm.global.clang.CXCursor_CompoundAssignOperator;
import static org.bytedeco.llvm.global.clang.CXCursor_CompoundStmt;
import static org.bytedeco.llvm.global.clang.CXCursor_ConditionalOperator;
import static org.bytedeco.llvm.global.clang.CXCursor_DeclRefExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_DoStmt;
import static org.bytedeco.llvm.global.clang.CXCursor_ForStmt;
import static org.bytedeco.llvm.global.clang.CXCursor_IfStmt;
import static org.bytedeco.llvm.global.clang.CXCursor_ParenExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_ParmDecl;
import static org.bytedeco.llvm.global.clang.CXCursor_VarDecl;
import static org.bytedeco.llvm.global.clang.CXCursor_WhileStmt;
import static org.bytedeco.llvm.global.clang.CXType_ConstantArray;
import static org.bytedeco.llvm.global.clang.CXType_IncompleteArray;
import static org.bytedeco.llvm.global.clang.CXType_Pointer;
import static org.bytedeco.llvm.global.clang.CXType_VariableArray;
import static org.bytedeco.llvm.global.clang.CXUnaryOperator_PostDec;
import static org.bytedeco.llvm.global.clang.CXUnaryOperator_PostInc;
import static org.bytedeco.llvm.global.clang.CXUnaryOperator_PreDec;
import static org.bytedeco.llvm.global.clang.CXUnaryOperator_PreInc;
import static org.bytedeco.llvm.global.clang.clang_Type_getSizeOf;

import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Queries on the syntax tree that several readers need. */
@NullMarked
public final class Syntax {
  private Syntax() {}

  /** The node with the parentheses around it. */
  public static AstNode parenthesised(AstNode node) {
    return node.parent().kind() == CXCursor_ParenExpr ? parenthesised(node.parent()) : node;
  }

  /** The node with the parentheses and implicit conversions around it. */
  public static AstNode converted(AstNode node) {
    AstNode parent = node.parent();
    return parent.kind() == CXCursor_ParenExpr || Expressions.implicitCast(parent)
        ? converted(parent)
        : node;
  }

  /** A node and all below it, in the order of the text. */
  public static Stream<AstNode> descendants(AstNode node) {
    return Stream.concat(Stream.of(node), node.children().stream().flatMap(Syntax::descendants));
  }

  public static void forEach(AstNode node, Consumer<AstNode> action) {
    action.accept(node);
    node.children().forEach(child -> forEach(child, action));
  }

  /** Whether a node, or one below it, is of some kind. */
  public static boolean holds(AstNode node, Predicate<AstNode> kind) {
    return kind.test(node) || node.children().stream().anyMatch(each -> holds(each, kind));
  }

  /** Whether it assigns to, increments or decrements its first operand. */
  public static boolean writes(AstNode node) {
    return node.binary(CXBinaryOperator_Assign)
        || node.kind() == CXCursor_CompoundAssignOperator
        || node.unary(CXUnaryOperator_PreInc)
        || node.unary(CXUnaryOperator_PreDec)
        || node.unary(CXUnaryOperator_PostInc)
        || node.unary(CXUnaryOperator_PostDec);
  }

  public static boolean namesVariable(AstNode node) {
    return node.kind() == CXCursor_DeclRefExpr
        && (node.referenced().kind() == CXCursor_VarDecl || namesParameter(node));
  }

  public static boolean namesParameter(AstNode node) {
    return node.kind() == CXCursor_DeclRefExpr && node.referenced().kind() == CXCursor_ParmDecl;
  }

  /**
   * Whether an lvalue is an array. libclang shows array parameters so too, but they are pointers.
   */
  public static boolean array(AstNode node) {
    return arrayType(node) && !namesParameter(Expressions.withoutParentheses(node));
  }

  public static boolean pointerOrArray(AstNode node) {
    return node.canonicalTypeKind() == CXType_Pointer || arrayType(node);
  }

  public static boolean arrayType(AstNode node) {
    int kind = node.canonicalTypeKind();
    return kind == CXType_ConstantArray
        || kind == CXType_IncompleteArray
        || kind == CXType_VariableArray;
  }

  /** The size of a scalar of at most 8 bytes; 0 for every other type. */
  public static int scalarBytes(AstNode node) {
    boolean scalar =
        Expressions.integer(node)
            || Expressions.floating(node)
            || node.canonicalTypeKind() == CXType_Pointer;
    long size = scalar ? clang_Type_getSizeOf(node.type()) : 0;
    return size > 0 && size <= Long.BYTES ? (int) size : 0;
  }

  /** The condition of an {@code if}, a loop or a conditional operator. */
  public static Optional<AstNode> condition(AstNode node, String text) {
    return switch (node.kind()) {
      case CXCursor_IfStmt, CXCursor_WhileStmt, CXCursor_ConditionalOperator ->
          Optional.of(node.child(0));
      case CXCursor_DoStmt -> Optional.of(node.child(1));
      case CXCursor_ForStmt -> Optional.ofNullable(ForHeader.condition(node, text));
      default -> Optional.empty();
    };
  }

  public static AstNode body(AstNode function) {
    return function.children().stream()
        .filter(child -> child.kind() == CXCursor_CompoundStmt)
        .findFirst()
        .orElseThrow();
  }
}
