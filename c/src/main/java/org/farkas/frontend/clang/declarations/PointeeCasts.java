package org.farkas.frontend.clang.declarations;

import static org.bytedeco.llvm.global.clang.CXBinaryOperator_Assign;
import static org.bytedeco.llvm.global.clang.CXCursor_ArraySubscriptExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_CStyleCastExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_CallExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_FieldDecl;
import static org.bytedeco.llvm.global.clang.CXCursor_FunctionDecl;
import static org.bytedeco.llvm.global.clang.CXCursor_MemberRefExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_ParenExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_ParmDecl;
import static org.bytedeco.llvm.global.clang.CXCursor_ReturnStmt;
import static org.bytedeco.llvm.global.clang.CXCursor_VarDecl;
import static org.bytedeco.llvm.global.clang.CXLinkage_Internal;
import static org.bytedeco.llvm.global.clang.CXType_Pointer;
import static org.bytedeco.llvm.global.clang.CXType_Void;
import static org.bytedeco.llvm.global.clang.clang_Cursor_getArgument;
import static org.bytedeco.llvm.global.clang.clang_Cursor_getNumArguments;
import static org.bytedeco.llvm.global.clang.clang_Type_getSizeOf;
import static org.bytedeco.llvm.global.clang.clang_getCanonicalType;
import static org.bytedeco.llvm.global.clang.clang_getCursorLinkage;
import static org.bytedeco.llvm.global.clang.clang_getCursorSemanticParent;
import static org.bytedeco.llvm.global.clang.clang_getCursorSpelling;
import static org.bytedeco.llvm.global.clang.clang_getCursorType;
import static org.bytedeco.llvm.global.clang.clang_getPointeeType;
import static org.bytedeco.llvm.global.clang.clang_getUnqualifiedType;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.bytedeco.llvm.clang.CXCursor;
import org.bytedeco.llvm.clang.CXType;
import org.farkas.frontend.clang.ast.AstNode;
import org.farkas.frontend.clang.ast.CTypeReader;
import org.farkas.frontend.clang.ast.Expressions;
import org.farkas.source.CType;
import org.farkas.source.PointeeGuesses;
import org.jspecify.annotations.NullMarked;

/**
 * Collects a file's {@link PointeeGuesses}. Unlike {@link PointeeUses}, it ignores all other uses.
 */
@NullMarked
final class PointeeCasts {
  private final CTypeReader types;
  private final Map<String, List<CType.Record>> casts = new TreeMap<>();
  private final Map<String, List<String>> flows = new TreeMap<>();
  private final Map<String, List<String>> members = new TreeMap<>();
  private final Set<String> mentioned = new TreeSet<>();
  private String function = "";
  private List<String> parameters = List.of();

  PointeeCasts(CTypeReader types) {
    this.types = types;
  }

  void add(AstNode definition) {
    function = DeclarationDescriber.irName(definition);
    parameters =
        IntStream.range(0, clang_Cursor_getNumArguments(definition.cursor()))
            .mapToObj(i -> spelling(clang_Cursor_getArgument(definition.cursor(), i)))
            .toList();
    mentioned.clear();
    visit(definition);
    members.put(function, List.copyOf(mentioned));
  }

  PointeeGuesses all() {
    return new PointeeGuesses(casts, flows, members);
  }

  private void visit(AstNode node) {
    if (node.kind() == CXCursor_CStyleCastExpr || Expressions.implicitCast(node)) {
      pointer(node.lastChild()).ifPresent(from -> cast(from, node.type()));
    } else if (node.kind() == CXCursor_MemberRefExpr) {
      mentioned.add(spelling(node.cursor()));
    } else if (node.binary(CXBinaryOperator_Assign)) {
      pointer(node.child(0)).ifPresent(to -> assigned(node.child(1), to));
    } else if (node.kind() == CXCursor_VarDecl
        && untyped(node.type())
        && !node.children().isEmpty()) {
      assigned(node.lastChild(), variable(node.cursor()));
    } else if (node.kind() == CXCursor_ReturnStmt && !node.children().isEmpty()) {
      pointer(node.child(0)).ifPresent(from -> flow(from, function + "()"));
    } else if (node.kind() == CXCursor_CallExpr
        && node.referenced().kind() == CXCursor_FunctionDecl) {
      for (int i = 1; i < node.children().size(); i++) {
        String parameter = PointeeGuesses.parameter(spelling(node.referenced()), i - 1);
        pointer(node.child(i)).ifPresent(from -> flow(from, parameter));
      }
    }
    node.children().forEach(this::visit);
  }

  private void assigned(AstNode value, String to) {
    pointer(value).ifPresent(from -> flow(from, to));
    cast(to, bare(value).type());
  }

  private void flow(String from, String to) {
    PointeeGuesses.add(flows, from, List.of(to));
  }

  private void cast(String pointer, CXType type) {
    CXType canonical = clang_getCanonicalType(type);
    if (canonical.kind() == CXType_Pointer) {
      CXType pointee = clang_getUnqualifiedType(clang_getPointeeType(canonical));
      if (clang_Type_getSizeOf(pointee) > 0
          && types.pointee(type) instanceof CType.Record record
          && PointeeUses.nameable(pointee, record)) {
        PointeeGuesses.add(casts, pointer, List.of(record));
      }
    }
  }

  /** The name of the {@code void *} whose value an expression has. */
  private Optional<String> pointer(AstNode expression) {
    AstNode node = bare(expression);
    if (node.kind() == CXCursor_ArraySubscriptExpr && untyped(node.type())) {
      node = Expressions.withoutParentheses(node.child(0));
    } else if (!untyped(node.type())) {
      return Optional.empty();
    }
    CXCursor named = node.referenced();
    return switch (named.kind()) {
      case CXCursor_ParmDecl ->
          Optional.of(PointeeGuesses.parameter(function, parameters.indexOf(spelling(named))));
      case CXCursor_VarDecl -> Optional.of(variable(named));
      case CXCursor_FunctionDecl -> Optional.of(spelling(named) + "()");
      case CXCursor_FieldDecl ->
          types.read(clang_getCursorType(clang_getCursorSemanticParent(named)))
                  instanceof CType.Record record
              ? Optional.of(PointeeGuesses.member(record, spelling(named)))
              : Optional.empty();
      default -> Optional.empty();
    };
  }

  private String variable(CXCursor declaration) {
    boolean ofFile = clang_getCursorLinkage(declaration) >= CXLinkage_Internal;
    return (ofFile ? "" : function + ":") + spelling(declaration);
  }

  /** An expression without parentheses and conversions to {@code void *}. */
  private static AstNode bare(AstNode expression) {
    AstNode node = expression;
    while (untyped(node.type())
        && (node.kind() == CXCursor_ParenExpr
            || node.kind() == CXCursor_CStyleCastExpr
            || Expressions.implicitCast(node))) {
      node = node.lastChild();
    }
    return node;
  }

  private static boolean untyped(CXType type) {
    CXType canonical = clang_getCanonicalType(type);
    return canonical.kind() == CXType_Pointer
        && clang_getCanonicalType(clang_getPointeeType(canonical)).kind() == CXType_Void;
  }

  private static String spelling(CXCursor cursor) {
    return clang_getCursorSpelling(cursor).getString();
  }
}
