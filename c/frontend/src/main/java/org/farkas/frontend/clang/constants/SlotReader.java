package org.farkas.frontend.clang.constants;

import static org.bytedeco.llvm.global.clang.CXBinaryOperator_Add;
import static org.bytedeco.llvm.global.clang.CXBinaryOperator_Assign;
import static org.bytedeco.llvm.global.clang.CXCursor_ArraySubscriptExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_CStyleCastExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_CXXFunctionalCastExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_CXXStaticCastExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_CallExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_DeclRefExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_EnumDecl;
import static org.bytedeco.llvm.global.clang.CXCursor_FieldDecl;
import static org.bytedeco.llvm.global.clang.CXCursor_FunctionTemplate;
import static org.bytedeco.llvm.global.clang.CXCursor_MemberRef;
import static org.bytedeco.llvm.global.clang.CXCursor_MemberRefExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_ParmDecl;
import static org.bytedeco.llvm.global.clang.CXCursor_UnaryOperator;
import static org.bytedeco.llvm.global.clang.CXCursor_VarDecl;
import static org.bytedeco.llvm.global.clang.CXType_Pointer;
import static org.bytedeco.llvm.global.clang.CXUnaryOperator_AddrOf;
import static org.bytedeco.llvm.global.clang.CXUnaryOperator_Deref;
import static org.bytedeco.llvm.global.clang.clang_Cursor_getArgument;
import static org.bytedeco.llvm.global.clang.clang_Cursor_getNumArguments;
import static org.bytedeco.llvm.global.clang.clang_EnumDecl_isScoped;
import static org.bytedeco.llvm.global.clang.clang_equalCursors;
import static org.bytedeco.llvm.global.clang.clang_getCursorSemanticParent;
import static org.bytedeco.llvm.global.clang.clang_getCursorType;
import static org.bytedeco.llvm.global.clang.clang_getTypeSpelling;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.bytedeco.llvm.clang.CXCursor;
import org.farkas.frontend.clang.ast.AstNode;
import org.farkas.frontend.clang.ast.Cursors;
import org.farkas.frontend.clang.ast.Expressions;
import org.farkas.frontend.clang.ast.TranslationUnit;
import org.farkas.source.constants.ValueSlot;
import org.jspecify.annotations.NullMarked;

/** Tells which slot an expression or a declaration stands for. */
@NullMarked
final class SlotReader {
  private final Map<String, List<String>> membersByRecord = new HashMap<>();

  /** Takes off parentheses and all casts. */
  static AstNode bare(AstNode node) {
    AstNode plain = Expressions.withoutParentheses(node);
    boolean cast =
        plain.kind() == CXCursor_CStyleCastExpr
            || plain.kind() == CXCursor_CXXStaticCastExpr
            || plain.kind() == CXCursor_CXXFunctionalCastExpr;
    return cast && !plain.children().isEmpty() ? bare(plain.lastChild()) : plain;
  }

  Optional<ValueSlot> of(AstNode expression) {
    AstNode node = bare(expression);
    if (node.kind() == CXCursor_DeclRefExpr
        || node.kind() == CXCursor_MemberRefExpr
        || node.kind() == CXCursor_MemberRef) {
      return declared(node.referenced(), node.unit());
    }
    if (node.kind() == CXCursor_CallExpr) {
      return callee(node).map(ValueSlot::result);
    }
    boolean pointer = node.canonicalTypeKind() == CXType_Pointer;
    boolean ofFirstOperand =
        node.kind() == CXCursor_ArraySubscriptExpr
            || node.unary(CXUnaryOperator_Deref)
            || node.unary(CXUnaryOperator_AddrOf)
            || node.binary(CXBinaryOperator_Assign)
            || (pointer && node.kind() == CXCursor_UnaryOperator)
            || (pointer && node.binary(CXBinaryOperator_Add));
    return ofFirstOperand ? of(node.child(0)) : Optional.empty();
  }

  /** The function that a call names; empty for a call through a pointer, and for an operator. */
  static Optional<String> callee(AstNode call) {
    CXCursor target = call.referenced();
    return isFunction(target) && !call.spelling().matches("operator\\W.*")
        ? Optional.of(qualified(target))
        : Optional.empty();
  }

  Optional<ValueSlot> declared(CXCursor declaration, TranslationUnit unit) {
    CXCursor parent = clang_getCursorSemanticParent(declaration);
    String name = Cursors.name(declaration);
    return switch (declaration.kind()) {
      case CXCursor_VarDecl -> Optional.of(ValueSlot.variable(qualified(declaration)));
      case CXCursor_FieldDecl -> Optional.of(ValueSlot.member(members(parent, unit), name));
      case CXCursor_ParmDecl ->
          IntStream.range(0, clang_Cursor_getNumArguments(parent))
              .filter(
                  i -> clang_equalCursors(clang_Cursor_getArgument(parent, i), declaration) != 0)
              .mapToObj(i -> ValueSlot.parameter(qualified(parent), i))
              .findFirst();
      default -> Optional.empty();
    };
  }

  /** The names of a record's members. */
  List<String> members(CXCursor record, TranslationUnit unit) {
    return membersByRecord.computeIfAbsent(
        clang_getTypeSpelling(clang_getCursorType(record)).getString(),
        _ ->
            new AstNode(unit, record, null, 0)
                .children().stream()
                    .filter(each -> each.kind() == CXCursor_FieldDecl)
                    .map(AstNode::spelling)
                    .filter(name -> !name.isEmpty())
                    .toList());
  }

  static boolean isFunction(CXCursor declaration) {
    return Cursors.isFunction(declaration.kind())
        || declaration.kind() == CXCursor_FunctionTemplate;
  }

  /** The name with those of the enclosing scopes that have one. */
  static String qualified(CXCursor declaration) {
    Deque<String> parts = new ArrayDeque<>();
    for (CXCursor scope : Cursors.scopes(declaration)) {
      String name = Cursors.name(scope);
      boolean transparent =
          scope.kind() == CXCursor_EnumDecl && clang_EnumDecl_isScoped(scope) == 0;
      if (!name.isEmpty() && !name.contains("(") && !transparent) {
        parts.addFirst(name);
      }
    }
    return String.join("::", parts);
  }
}
