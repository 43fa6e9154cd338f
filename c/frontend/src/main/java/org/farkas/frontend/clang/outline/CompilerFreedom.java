package org.farkas.frontend.clang.outline;

import static org.bytedeco.llvm.global.clang.CXBinaryOperator_Assign;
import static org.bytedeco.llvm.global.clang.CXCursor_ArraySubscriptExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_CallExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_CompoundLiteralExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_CompoundStmt;
import static org.bytedeco.llvm.global.clang.CXCursor_ForStmt;
import static org.bytedeco.llvm.global.clang.CXCursor_InitListExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_MemberRefExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_ParenExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_VarDecl;
import static org.bytedeco.llvm.global.clang.CXType_Invalid;
import static org.bytedeco.llvm.global.clang.CXType_Pointer;
import static org.bytedeco.llvm.global.clang.CXUnaryOperator_AddrOf;
import static org.bytedeco.llvm.global.clang.clang_Cursor_hasVarDeclGlobalStorage;
import static org.bytedeco.llvm.global.clang.clang_getArrayElementType;
import static org.bytedeco.llvm.global.clang.clang_hashCursor;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.farkas.frontend.clang.ast.AstNode;
import org.farkas.frontend.clang.ast.Expressions;
import org.farkas.frontend.clang.ast.Syntax;
import org.farkas.source.SourceFacts.Contract;
import org.jspecify.annotations.NullMarked;

/**
 * Where another compiler may give a function another meaning than clang does without optimisation.
 *
 * @param unordered whether the order of some operands matters
 * @param storesLocal whether it stores the address of a variable of an inner block
 * @param callsAfterBlocks how many calls follow the blocks whose variables it passes to callees
 * @param contracts what it promises to an optimiser
 */
@NullMarked
public record CompilerFreedom(
    Path file,
    int line,
    boolean unordered,
    boolean storesLocal,
    long callsAfterBlocks,
    List<Contract> contracts) {
  static CompilerFreedom of(AstNode function, OperandOrder order, List<Contract> contracts) {
    List<AstNode> nodes = Syntax.descendants(function).toList();
    Map<Integer, AstNode> blocks = new HashMap<>();
    nodes.stream()
        .filter(
            it ->
                it.kind() == CXCursor_VarDecl
                    && clang_Cursor_hasVarDeclGlobalStorage(it.cursor()) == 0)
        .forEach(
            it ->
                innerBlock(it, function)
                    .ifPresent(block -> blocks.put(clang_hashCursor(it.cursor()), block)));
    boolean stores = false;
    Set<Integer> ends = new HashSet<>();
    for (AstNode each : nodes) {
      Optional<AstNode> block =
          each.kind() == CXCursor_CompoundLiteralExpr
              ? innerBlock(each, function)
              : Optional.ofNullable(
                  Syntax.namesVariable(each)
                      ? blocks.get(clang_hashCursor(each.referenced()))
                      : null);
      for (AstNode use = block.flatMap(_ -> address(each)).orElse(null);
          use != null;
          use = use.canonicalTypeKind() == CXType_Pointer ? use.parent() : null) {
        stores |=
            use.binary(CXBinaryOperator_Assign)
                || use.kind() == CXCursor_InitListExpr
                || use.spelling().equals("operator=")
                || (use.kind() == CXCursor_VarDecl
                    && Syntax.holds(
                        block.orElseThrow(),
                        it ->
                            it.binary(CXBinaryOperator_Assign)
                                && it.canonicalTypeKind() == CXType_Pointer));
        if (use.kind() == CXCursor_CallExpr) {
          ends.add(block.orElseThrow().end());
        }
      }
    }
    long calls =
        ends.stream()
            .flatMap(
                end ->
                    nodes.stream()
                        .filter(it -> it.kind() == CXCursor_CallExpr && it.start() >= end))
            .count();
    return new CompilerFreedom(
        DeclarationList.file(function),
        function.unit().fileLocation(function.location()).line(),
        order.mattersIn(function),
        stores,
        calls,
        contracts);
  }

  private static Optional<AstNode> innerBlock(AstNode node, AstNode function) {
    return Stream.iterate(
            node, it -> !it.equals(function) && !it.parent().equals(function), AstNode::parent)
        .filter(it -> it.kind() == CXCursor_CompoundStmt || it.kind() == CXCursor_ForStmt)
        .findFirst();
  }

  /** The node that takes the address of a variable or literal, or of a part of it, at this use. */
  static Optional<AstNode> address(AstNode use) {
    if (!Syntax.namesVariable(use) && use.kind() != CXCursor_CompoundLiteralExpr) {
      return Optional.empty();
    }
    for (AstNode object = use; ; ) {
      AstNode parent = object.parent();
      boolean decays =
          Expressions.implicitCast(parent)
              && clang_getArrayElementType(object.canonicalType()).kind() != CXType_Invalid;
      if (decays && parent.parent().kind() == CXCursor_ArraySubscriptExpr) {
        object = parent.parent();
      } else if (parent.kind() == CXCursor_ParenExpr || parent.kind() == CXCursor_MemberRefExpr) {
        object = parent;
      } else {
        // Without a conversion, a call or a variable binds a reference to it.
        return Optional.of(parent)
            .filter(
                it ->
                    decays
                        || it.unary(CXUnaryOperator_AddrOf)
                        || it.kind() == CXCursor_CallExpr
                        || it.kind() == CXCursor_VarDecl);
      }
    }
  }
}
