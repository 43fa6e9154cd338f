package org.farkas.frontend.clang.declarations;

import static org.bytedeco.llvm.global.clang.CXBinaryOperator_Add;
import static org.bytedeco.llvm.global.clang.CXBinaryOperator_Assign;
import static org.bytedeco.llvm.global.clang.CXBinaryOperator_Sub;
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
import static org.bytedeco.llvm.global.clang.CXType_Char_S;
import static org.bytedeco.llvm.global.clang.CXType_Char_U;
import static org.bytedeco.llvm.global.clang.CXType_Invalid;
import static org.bytedeco.llvm.global.clang.CXType_Pointer;
import static org.bytedeco.llvm.global.clang.CXType_SChar;
import static org.bytedeco.llvm.global.clang.CXType_UChar;
import static org.bytedeco.llvm.global.clang.CXType_Void;
import static org.bytedeco.llvm.global.clang.CXUnaryOperator_AddrOf;
import static org.bytedeco.llvm.global.clang.CXUnaryOperator_Deref;
import static org.bytedeco.llvm.global.clang.clang_Cursor_getArgument;
import static org.bytedeco.llvm.global.clang.clang_Cursor_getNumArguments;
import static org.bytedeco.llvm.global.clang.clang_Type_getSizeOf;
import static org.bytedeco.llvm.global.clang.clang_getCanonicalType;
import static org.bytedeco.llvm.global.clang.clang_getCursorLinkage;
import static org.bytedeco.llvm.global.clang.clang_getCursorSemanticParent;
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
import org.farkas.frontend.clang.ast.Cursors;
import org.farkas.frontend.clang.ast.Expressions;
import org.farkas.source.CType;
import org.farkas.source.PointeeGuesses;
import org.farkas.source.PointeeGuesses.Flow;
import org.farkas.source.PointeeTypes.Container;
import org.jspecify.annotations.NullMarked;

/**
 * Collects a file's {@link PointeeGuesses}. Unlike {@link PointeeUses}, it ignores all other uses.
 */
@NullMarked
final class PointeeCasts {
  private final CTypeReader types;
  private final Map<String, List<Container>> casts = new TreeMap<>();
  private final Map<String, List<Flow>> flows = new TreeMap<>();
  private final Map<String, List<String>> members = new TreeMap<>();
  private final Set<String> mentioned = new TreeSet<>();
  private String function = "";
  private List<String> parameters = List.of();

  /**
   * The value of a named {@code void *} or byte pointer.
   *
   * @param bytes whether it has been a byte pointer
   * @param moved whether an offset has been added or subtracted
   * @param back the constant number of bytes that has been subtracted
   */
  private record Value(String name, boolean bytes, boolean moved, long back) {}

  PointeeCasts(CTypeReader types) {
    this.types = types;
  }

  void add(AstNode definition) {
    function = DeclarationDescriber.irName(definition);
    parameters =
        IntStream.range(0, clang_Cursor_getNumArguments(definition.cursor()))
            .mapToObj(i -> Cursors.name(clang_Cursor_getArgument(definition.cursor(), i)))
            .toList();
    mentioned.clear();
    visit(definition);
    members.put(function, List.copyOf(mentioned));
  }

  PointeeGuesses all() {
    return new PointeeGuesses(casts, flows, members);
  }

  private void visit(AstNode node) {
    if (isCast(node)) {
      converted(node);
    } else if (node.kind() == CXCursor_MemberRefExpr) {
      mentioned.add(node.spelling());
    } else if (node.binary(CXBinaryOperator_Assign)) {
      value(node.child(0)).ifPresent(to -> assigned(node.child(1), to));
    } else if (node.kind() == CXCursor_VarDecl
        && untyped(node.type())
        && !node.children().isEmpty()) {
      assigned(node.lastChild(), new Value(variable(node.cursor()), bytes(node.type()), false, 0));
    } else if (node.kind() == CXCursor_ReturnStmt && !node.children().isEmpty()) {
      flow(node.child(0), PointeeGuesses.result(function));
    } else if (node.kind() == CXCursor_CallExpr
        && node.referenced().kind() == CXCursor_FunctionDecl) {
      for (int i = 1; i < node.children().size(); i++) {
        flow(node.child(i), PointeeGuesses.parameter(Cursors.name(node.referenced()), i - 1));
      }
    }
    node.children().forEach(this::visit);
  }

  private void converted(AstNode cast) {
    if (untyped(cast.lastChild().type())) {
      pointee(cast.type())
          .ifPresent(
              type -> {
                PointeeGuesses.cast(type).ifPresent(mentioned::add);
                value(cast.lastChild()).ifPresent(from -> guess(from, type));
              });
    }
  }

  private void assigned(AstNode expression, Value to) {
    flow(expression, to.name());
    AstNode node = expression;
    while (untyped(node.type()) && (isCast(node) || node.kind() == CXCursor_ParenExpr)) {
      node = node.lastChild();
    }
    pointee(node.type()).ifPresent(type -> guess(to, type));
  }

  private void flow(AstNode expression, String to) {
    value(expression)
        .ifPresent(
            from ->
                PointeeGuesses.add(
                    flows, from.name(), List.of(new Flow(to, from.bytes() || from.moved()))));
  }

  /** Bytes serve as well as numbers where the code also sees them as bytes. */
  private void guess(Value pointer, CType type) {
    boolean useful =
        type.containsPointer()
            || (!pointer.moved() && (type instanceof CType.Record || !pointer.bytes()));
    if (useful) {
      Container object = new Container(type, Math.max(0, pointer.back()));
      PointeeGuesses.add(casts, pointer.name(), List.of(object));
    }
  }

  /** What a pointer type points to, if a test can declare such objects. */
  private Optional<CType> pointee(CXType type) {
    CXType canonical = clang_getCanonicalType(type);
    if (canonical.kind() != CXType_Pointer) {
      return Optional.empty();
    }
    CXType pointee = clang_getUnqualifiedType(clang_getPointeeType(canonical));
    return clang_Type_getSizeOf(pointee) <= 0
        ? Optional.empty()
        : Optional.of(types.pointee(type))
            .filter(each -> PointeeUses.nameable(pointee, each))
            .filter(each -> PointeeGuesses.cast(each).isPresent());
  }

  /** The pointer whose value an expression has. An array of such pointers counts as one. */
  private Optional<Value> value(AstNode node) {
    if (!untyped(node.type())) {
      return Optional.empty();
    }
    boolean bytes = bytes(node.type());
    if (isCast(node) || node.kind() == CXCursor_ParenExpr) {
      return value(node.lastChild())
          .map(each -> new Value(each.name(), each.bytes() || bytes, each.moved(), each.back()));
    }
    if (node.binary(CXBinaryOperator_Add) || node.binary(CXBinaryOperator_Sub)) {
      long constant = node.child(1).integerValue().orElse(0L);
      return moved(node.child(0), node.binary(CXBinaryOperator_Sub) ? constant : -constant);
    }
    if (node.unary(CXUnaryOperator_AddrOf)) {
      AstNode element = Expressions.withoutParentheses(node.child(0));
      return element.kind() == CXCursor_ArraySubscriptExpr
          ? moved(element.child(0), 0)
          : Optional.empty();
    }
    boolean element =
        node.kind() == CXCursor_ArraySubscriptExpr || node.unary(CXUnaryOperator_Deref);
    return name((element ? Expressions.withoutParentheses(node.child(0)) : node).referenced())
        .map(name -> new Value(name, bytes, false, 0));
  }

  private Optional<Value> moved(AstNode pointer, long back) {
    return value(pointer)
        .map(each -> new Value(each.name(), each.bytes(), true, each.back() + back));
  }

  private Optional<String> name(CXCursor named) {
    return switch (named.kind()) {
      case CXCursor_ParmDecl ->
          Optional.of(PointeeGuesses.parameter(function, parameters.indexOf(Cursors.name(named))));
      case CXCursor_VarDecl -> Optional.of(variable(named));
      case CXCursor_FunctionDecl -> Optional.of(PointeeGuesses.result(Cursors.name(named)));
      case CXCursor_FieldDecl ->
          types.read(clang_getCursorType(clang_getCursorSemanticParent(named)))
                  instanceof CType.Record record
              ? Optional.of(PointeeGuesses.member(record, Cursors.name(named)))
              : Optional.empty();
      default -> Optional.empty();
    };
  }

  private String variable(CXCursor declaration) {
    boolean ofFile = clang_getCursorLinkage(declaration) >= CXLinkage_Internal;
    return (ofFile ? "" : function + ":") + Cursors.name(declaration);
  }

  private static boolean isCast(AstNode node) {
    return node.kind() == CXCursor_CStyleCastExpr || Expressions.implicitCast(node);
  }

  /** Whether a type is a pointer to {@code void} or to bytes. */
  static boolean untyped(CXType type) {
    return pointeeKind(type) == CXType_Void || bytes(type);
  }

  private static boolean bytes(CXType type) {
    return switch (pointeeKind(type)) {
      case CXType_Char_S, CXType_Char_U, CXType_SChar, CXType_UChar -> true;
      default -> false;
    };
  }

  private static int pointeeKind(CXType type) {
    CXType canonical = clang_getCanonicalType(type);
    return canonical.kind() == CXType_Pointer
        ? clang_getCanonicalType(clang_getPointeeType(canonical)).kind()
        : CXType_Invalid;
  }
}
