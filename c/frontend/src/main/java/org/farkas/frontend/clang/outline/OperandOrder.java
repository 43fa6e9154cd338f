package org.farkas.frontend.clang.outline;

import static org.bytedeco.llvm.global.clang.CXBinaryOperator_Assign;
import static org.bytedeco.llvm.global.clang.CXBinaryOperator_Comma;
import static org.bytedeco.llvm.global.clang.CXCursor_ArraySubscriptExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_BinaryOperator;
import static org.bytedeco.llvm.global.clang.CXCursor_CXXThrowExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_CallExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_CompoundAssignOperator;
import static org.bytedeco.llvm.global.clang.CXCursor_Constructor;
import static org.bytedeco.llvm.global.clang.CXCursor_DeclRefExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_FieldDecl;
import static org.bytedeco.llvm.global.clang.CXCursor_FunctionDecl;
import static org.bytedeco.llvm.global.clang.CXCursor_GCCAsmStmt;
import static org.bytedeco.llvm.global.clang.CXCursor_InitListExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_MemberRefExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_ParenExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_StructDecl;
import static org.bytedeco.llvm.global.clang.CXCursor_UnaryExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_UnaryOperator;
import static org.bytedeco.llvm.global.clang.CXType_ConstantArray;
import static org.bytedeco.llvm.global.clang.CXType_Double;
import static org.bytedeco.llvm.global.clang.CXType_Float;
import static org.bytedeco.llvm.global.clang.CXType_LValueReference;
import static org.bytedeco.llvm.global.clang.CXType_LongDouble;
import static org.bytedeco.llvm.global.clang.CXType_Pointer;
import static org.bytedeco.llvm.global.clang.CXType_RValueReference;
import static org.bytedeco.llvm.global.clang.CXType_Record;
import static org.bytedeco.llvm.global.clang.CXUnaryOperator_AddrOf;
import static org.bytedeco.llvm.global.clang.CXUnaryOperator_Deref;
import static org.bytedeco.llvm.global.clang.clang_CXXConstructor_isMoveConstructor;
import static org.bytedeco.llvm.global.clang.clang_CXXMethod_isConst;
import static org.bytedeco.llvm.global.clang.clang_CXXMethod_isDefaulted;
import static org.bytedeco.llvm.global.clang.clang_CXXMethod_isVirtual;
import static org.bytedeco.llvm.global.clang.clang_Cursor_hasVarDeclGlobalStorage;
import static org.bytedeco.llvm.global.clang.clang_Cursor_isNull;
import static org.bytedeco.llvm.global.clang.clang_getCanonicalType;
import static org.bytedeco.llvm.global.clang.clang_getCursorDefinition;
import static org.bytedeco.llvm.global.clang.clang_getCursorSemanticParent;
import static org.bytedeco.llvm.global.clang.clang_getCursorType;
import static org.bytedeco.llvm.global.clang.clang_getCursorUSR;
import static org.bytedeco.llvm.global.clang.clang_hashCursor;
import static org.bytedeco.llvm.global.clang.clang_isConstQualifiedType;
import static org.bytedeco.llvm.global.clang.clang_isVolatileQualifiedType;

import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.bytedeco.llvm.clang.CXCursor;
import org.bytedeco.llvm.clang.CXType;
import org.farkas.frontend.clang.ast.AstNode;
import org.farkas.frontend.clang.ast.Cursors;
import org.farkas.frontend.clang.ast.Expressions;
import org.farkas.frontend.clang.ast.Syntax;
import org.farkas.frontend.clang.declarations.UnorderedEffects;
import org.jspecify.annotations.NullMarked;

/**
 * Finds operands in an unspecified order of which one writes memory and another uses it. {@link
 * UnorderedEffects} only chooses an assumption that stored certificates list. This one forbids a
 * proof, so it follows reads too, and knows recursion and C++.
 */
@NullMarked
final class OperandOrder {
  /** What code does to the memory that other functions can reach. */
  private enum Access {
    NONE,
    READS,
    WRITES
  }

  private static final Pattern READER_OF_LIBRARY =
      Pattern.compile(
          "operator(\\[]|->|[-+*<>]|[=!<>]=)|c?r?(begin|end)|at|front|back|data|get|find|size|min|max|clamp|move|forward|to_string|make_(pair|tuple)|__ctype_\\w+|__errno_location");

  private final boolean cpp;
  private final Map<String, Access> summaries = new HashMap<>();

  OperandOrder(boolean cpp) {
    this.cpp = cpp;
  }

  boolean mattersIn(AstNode function) {
    Set<Integer> exposed =
        Syntax.descendants(function)
            .filter(it -> CompilerFreedom.address(it).isPresent())
            .map(it -> clang_hashCursor(it.referenced()))
            .collect(Collectors.toSet());
    Walk walk = new Walk(exposed, this::ofCall);
    var _ = walk.value(function);
    return walk.conflict;
  }

  /** The most that the callee, or any function that it reaches, does by itself. */
  private Access ofCall(AstNode call) {
    return summaries.computeIfAbsent(
        callee(call),
        _ -> {
          Set<String> seen = new HashSet<>();
          Deque<AstNode> pending = new ArrayDeque<>(List.of(call));
          Walk walk =
              new Walk(
                  Set.of(),
                  inner -> {
                    pending.add(inner);
                    return Access.NONE;
                  });
          Access most = Access.NONE;
          while (!pending.isEmpty() && most != Access.WRITES) {
            AstNode next = pending.remove();
            if (seen.add(callee(next))) {
              most = max(most, own(next, walk));
            }
          }
          return most;
        });
  }

  private static String callee(AstNode call) {
    return clang_getCursorUSR(call.referenced()).getString();
  }

  private static Access own(AstNode call, Walk walk) {
    CXCursor callee = call.referenced();
    if (!Cursors.isFunction(callee.kind()) || clang_CXXMethod_isVirtual(callee) != 0) {
      return Access.WRITES;
    }
    CXCursor definition = clang_getCursorDefinition(callee);
    String name = call.spelling().replace("__builtin_", "");
    boolean builtIn = !name.equals(call.spelling());
    if (!builtIn && !Cursors.inSystemHeader(callee)) {
      return clang_Cursor_isNull(definition) == 0
          ? walk.value(new AstNode(call.unit(), definition, null, 0))
          : clang_CXXMethod_isDefaulted(callee) != 0 && callee.kind() == CXCursor_Constructor
              ? Access.READS
              : Access.WRITES;
    }
    List<Integer> kinds = call.children().stream().skip(1).map(AstNode::canonicalTypeKind).toList();
    if (callee.kind() == CXCursor_FunctionDecl
        && !kinds.contains(CXType_Pointer)
        && !kinds.contains(CXType_Record)
        && (builtIn
            || !Collections.disjoint(
                kinds, List.of(CXType_Float, CXType_Double, CXType_LongDouble)))) {
      return Access.NONE;
    }
    return UnorderedEffects.WITHOUT_EFFECT.contains(name)
            || READER_OF_LIBRARY.matcher(name).matches()
            || (clang_CXXMethod_isConst(callee) != 0 && !name.equals("operator()"))
            || (callee.kind() == CXCursor_Constructor
                && clang_CXXConstructor_isMoveConstructor(callee) == 0)
        ? Access.READS
        : Access.WRITES;
  }

  private static boolean isPlainMember(AstNode node) {
    return node.kind() == CXCursor_MemberRefExpr
        && clang_getCursorSemanticParent(node.referenced()).kind() == CXCursor_StructDecl
        && clang_isVolatileQualifiedType(node.canonicalType()) == 0
        && node.referenced().kind() == CXCursor_FieldDecl
        && clang_getCursorType(node.referenced()).kind() != CXType_LValueReference;
  }

  private static Access max(Access one, Access other) {
    return one.compareTo(other) > 0 ? one : other;
  }

  private final class Walk {
    /** The locals that count as memory, because their addresses are taken. */
    private final Set<Integer> exposed;

    private final Function<AstNode, Access> calls;
    boolean conflict;

    Walk(Set<Integer> exposed, Function<AstNode, Access> calls) {
      this.exposed = exposed;
      this.calls = calls;
    }

    Access value(AstNode node) {
      if (node.kind() == CXCursor_UnaryExpr) {
        return Access.NONE; // sizeof
      }
      Access own =
          node.kind() == CXCursor_CallExpr
              ? calls.apply(node)
              : (Syntax.writes(node)
                          && (isMemory(node.child(0)) || node.child(0).kind() == CXCursor_CallExpr))
                      || node.kind() == CXCursor_GCCAsmStmt
                      || node.kind() == CXCursor_CXXThrowExpr
                  ? Access.WRITES
                  : !isMemory(node) || node.canonicalTypeKind() == CXType_ConstantArray
                      ? Access.NONE
                      : clang_isVolatileQualifiedType(node.canonicalType()) != 0
                          ? Access.WRITES
                          : Access.READS;
      return max(own, operands(node));
    }

    /** For an lvalue, this is what it takes to find its address. */
    private Access operands(AstNode node) {
      boolean locates =
          node.binary(CXBinaryOperator_Assign)
              || node.unary(CXUnaryOperator_AddrOf)
              || node.kind() == CXCursor_ParenExpr;
      List<Access> parts =
          node.children().stream()
              .map(
                  it ->
                      it.index() == 0
                              && (locates || node.kind() == CXCursor_MemberRefExpr)
                              && isMemory(it)
                          ? operands(it)
                          : value(it))
              .filter(it -> it != Access.NONE)
              .toList();
      conflict |=
          parts.size() > 1
              && parts.contains(Access.WRITES)
              && isUnordered(node)
              && !usesSeparateMembers(node);
      return parts.stream().reduce(Access.NONE, OperandOrder::max);
    }

    /** As in {@code b->data[b->size++]}: different members of one structure cannot overlap. */
    private boolean usesSeparateMembers(AstNode node) {
      List<AstNode> inner = node.children().stream().flatMap(Syntax::descendants).toList();
      List<AstNode> accessed = inner.stream().filter(this::isMemory).toList();
      return inner.stream()
              .noneMatch(
                  it ->
                      List.of(CXCursor_CallExpr, CXCursor_GCCAsmStmt, CXCursor_CXXThrowExpr)
                          .contains(it.kind()))
          && accessed.stream().allMatch(OperandOrder::isPlainMember)
          && accessed.stream().map(AstNode::spelling).distinct().count() == accessed.size()
          && accessed.stream()
                  .map(
                      it ->
                          clang_getCursorUSR(clang_getCursorSemanticParent(it.referenced()))
                              .getString())
                  .distinct()
                  .count()
              == 1;
    }

    private boolean isMemory(AstNode node) {
      return switch (node.kind()) {
        case CXCursor_ParenExpr -> isMemory(node.child(0));
        case CXCursor_UnaryOperator -> node.unary(CXUnaryOperator_Deref);
        case CXCursor_DeclRefExpr -> Syntax.namesVariable(node) && isMemory(node.referenced());
        case CXCursor_MemberRefExpr, CXCursor_ArraySubscriptExpr ->
            !Cursors.isFunction(node.referenced().kind())
                && (node.children().isEmpty()
                    || isPartOfMemory(Expressions.withoutParentheses(node.child(0))));
        default -> false;
      };
    }

    private boolean isPartOfMemory(AstNode whole) {
      return whole.canonicalTypeKind() == CXType_Pointer
          || Syntax.namesParameter(whole)
          || whole.kind() == CXCursor_CallExpr
          || isMemory(whole);
    }

    private boolean isMemory(CXCursor variable) {
      CXType type = clang_getCanonicalType(clang_getCursorType(variable));
      return clang_isConstQualifiedType(type) == 0
          && (clang_Cursor_hasVarDeclGlobalStorage(variable) == 1
              || type.kind() == CXType_LValueReference
              || type.kind() == CXType_RValueReference
              || exposed.contains(clang_hashCursor(variable)));
    }

    private boolean isUnordered(AstNode node) {
      return switch (node.kind()) {
        case CXCursor_BinaryOperator ->
            !Expressions.and(node) && !Expressions.or(node) && !node.binary(CXBinaryOperator_Comma);
        case CXCursor_CallExpr -> !node.spelling().matches("operator(<<|>>|=)");
        case CXCursor_InitListExpr -> !cpp;
        case CXCursor_CompoundAssignOperator, CXCursor_ArraySubscriptExpr -> true;
        default -> false;
      };
    }
  }
}
