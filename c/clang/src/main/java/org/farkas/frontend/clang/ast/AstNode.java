package org.farkas.frontend.clang.ast;

import static org.bytedeco.llvm.global.clang.*;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.bytedeco.javacpp.Pointer;
import org.bytedeco.llvm.clang.CXCursor;
import org.bytedeco.llvm.clang.CXEvalResult;
import org.bytedeco.llvm.clang.CXSourceLocation;
import org.bytedeco.llvm.clang.CXSourceRange;
import org.bytedeco.llvm.clang.CXType;
import org.farkas.base.Deadline;

/** A cursor in its tree; children are asked for when they are needed. */
public final class AstNode {
  private final TranslationUnit unit;
  private final CXCursor cursor;
  private final int kind;
  private final AstNode parent;
  private final int index;
  private List<AstNode> children;
  private String spelling;
  private int start = -1;
  private int end = -1;

  // Each answer of libclang is an allocation. The end of its scope makes it a null pointer.
  private CXSourceRange range;
  private CXSourceLocation rangeStart;
  private CXSourceLocation rangeEnd;
  private CXType type;
  private CXType canonicalType;
  private CXCursor referenced;

  public AstNode(TranslationUnit unit, CXCursor cursor, AstNode parent, int index) {
    this.unit = unit;
    this.cursor = cursor;
    this.kind = cursor.kind();
    this.parent = parent;
    this.index = index;
  }

  public TranslationUnit unit() {
    return unit;
  }

  public CXCursor cursor() {
    return cursor;
  }

  public int kind() {
    return kind;
  }

  /** Null for a declaration at file scope. */
  public AstNode parent() {
    return parent;
  }

  /** Its place among its parent's children. */
  public int index() {
    return index;
  }

  public List<AstNode> children() {
    Deadline.check(); // all readers and planners walk the tree, and may start no process for long
    if (children == null) {
      List<CXCursor> cursors = unit.children(cursor);
      children = new ArrayList<>(cursors.size());
      for (CXCursor each : cursors) {
        children.add(new AstNode(unit, each, this, children.size()));
      }
    }
    return children;
  }

  public AstNode child(int at) {
    return children().get(at);
  }

  public AstNode lastChild() {
    return children().getLast();
  }

  /** Byte offset of its first character in its file. */
  public int start() {
    if (start < 0) {
      start = unit.fileLocation(rangeStart()).offset();
    }
    return start;
  }

  /** Byte offset behind its last character. */
  public int end() {
    if (end < 0) {
      end = unit.fileLocation(rangeEnd()).offset();
    }
    return end;
  }

  /** The byte offsets of a node. */
  public record Extent(int start, int end) {}

  public Extent extent() {
    return new Extent(start(), end());
  }

  boolean sameExtent(AstNode other) {
    return start() == other.start() && end() == other.end();
  }

  CXSourceLocation rangeStart() {
    return isLive(rangeStart) ? rangeStart : (rangeStart = clang_getRangeStart(range()));
  }

  CXSourceLocation rangeEnd() {
    return isLive(rangeEnd) ? rangeEnd : (rangeEnd = clang_getRangeEnd(range()));
  }

  private CXSourceRange range() {
    return isLive(range) ? range : (range = clang_getCursorExtent(cursor));
  }

  private static boolean isLive(Pointer answer) {
    return answer != null && !answer.isNull();
  }

  /** Of a declaration: its name's place. */
  public CXSourceLocation location() {
    return clang_getCursorLocation(cursor);
  }

  boolean inSystemHeader() {
    return clang_Location_isInSystemHeader(location()) != 0;
  }

  /**
   * Whether it stands in the parsed file itself and is not marked as a system header's. In a
   * preprocessed text that is what the user wrote.
   */
  public boolean usersText() {
    return clang_Location_isFromMainFile(location()) != 0 && !inSystemHeader();
  }

  /**
   * The declaration that this one was instantiated from, or itself. Only that one shows default
   * arguments and member initialisers before they are used.
   */
  public AstNode written() {
    if (kind == CXCursor_FieldDecl) {
      String name = spelling();
      return other(clang_getCursorSemanticParent(cursor))
          .flatMap(AstNode::template)
          .flatMap(each -> each.written().definition())
          .stream()
          .flatMap(each -> each.children().stream())
          .filter(each -> each.kind() == kind && each.spelling().equals(name))
          .findFirst()
          .orElse(this);
    }
    return template().map(AstNode::written).orElse(this);
  }

  /** Its definition; that of its template if nothing has instantiated it. */
  public Optional<AstNode> definition() {
    return other(clang_getCursorDefinition(cursor))
        .or(() -> template().flatMap(AstNode::definition));
  }

  /** The template, or the member of one, that it is an instance or a specialisation of. */
  public Optional<AstNode> template() {
    return other(clang_getSpecializedCursorTemplate(cursor));
  }

  /** An instantiated function has the place of its template, and an explicit specialisation not. */
  boolean isInstantiatedBody() {
    return clang_Cursor_getNumArguments(cursor) >= 0
        && template()
            .flatMap(AstNode::definition)
            .filter(each -> clang_equalLocations(each.location(), location()) != 0)
            .isPresent();
  }

  private Optional<AstNode> other(CXCursor declaration) {
    return clang_isDeclaration(declaration.kind()) == 0
        ? Optional.empty()
        : Optional.of(new AstNode(unit, declaration, null, -1));
  }

  /** Forgets the nodes below, before the scope that holds their cursors is closed. */
  public void release() {
    children = null;
  }

  public String spelling() {
    if (spelling == null) {
      spelling = Cursors.name(cursor);
    }
    return spelling;
  }

  public CXType type() {
    return isLive(type) ? type : (type = clang_getCursorType(cursor));
  }

  public CXType canonicalType() {
    return isLive(canonicalType) ? canonicalType : (canonicalType = clang_getCanonicalType(type()));
  }

  /** Kind of its type without typedefs and other sugar. */
  public int canonicalTypeKind() {
    return canonicalType().kind();
  }

  public boolean binary(int operator) {
    return kind == CXCursor_BinaryOperator && clang_getCursorBinaryOperatorKind(cursor) == operator;
  }

  public boolean unary(int operator) {
    return kind == CXCursor_UnaryOperator && clang_getCursorUnaryOperatorKind(cursor) == operator;
  }

  /** What a name refers to; a cursor of an invalid kind if nothing. */
  public CXCursor referenced() {
    return isLive(referenced) ? referenced : (referenced = clang_getCursorReferenced(cursor));
  }

  /** Its value if it folds to an integer of at most 64 bits (unsigned ones reinterpreted). */
  public Optional<Long> integerValue() {
    return exactIntegerValue().map(BigInteger::longValue);
  }

  /** Its value if it folds to an integer; of more than 64 bits the lowest ones. */
  public Optional<BigInteger> exactIntegerValue() {
    return folded(
        result -> {
          if (clang_EvalResult_getKind(result) != CXEval_Int) {
            return Optional.empty();
          }
          return Optional.of(
              clang_EvalResult_isUnsignedInt(result) != 0
                  ? new BigInteger(Long.toUnsignedString(clang_EvalResult_getAsUnsigned(result)))
                  : BigInteger.valueOf(clang_EvalResult_getAsLongLong(result)));
        });
  }

  /** Its value, rounded, if it folds to a floating number. */
  public Optional<Double> floatingValue() {
    return folded(
        result ->
            clang_EvalResult_getKind(result) == CXEval_Float
                ? Optional.of(clang_EvalResult_getAsDouble(result))
                : Optional.empty());
  }

  /** Whether it is true, if it folds to a number. */
  public Optional<Boolean> truthValue() {
    return folded(
        result ->
            switch (clang_EvalResult_getKind(result)) {
              case CXEval_Int ->
                  Optional.of(
                      clang_EvalResult_isUnsignedInt(result) != 0
                          ? clang_EvalResult_getAsUnsigned(result) != 0
                          : clang_EvalResult_getAsLongLong(result) != 0);
              case CXEval_Float -> Optional.of(clang_EvalResult_getAsDouble(result) != 0);
              default -> Optional.empty();
            });
  }

  private <T> Optional<T> folded(Function<CXEvalResult, Optional<T>> reader) {
    // libclang crashes on some lists as they are written, such as {{1}}; none is a number.
    int type = kind() == CXCursor_InitListExpr ? canonicalTypeKind() : CXType_Invalid;
    if (type == CXType_ConstantArray || type == CXType_Record) {
      return Optional.empty();
    }
    CXEvalResult result = clang_Cursor_Evaluate(cursor);
    if (result == null || result.isNull()) {
      return Optional.empty();
    }
    try {
      return reader.apply(result);
    } finally {
      clang_EvalResult_dispose(result);
    }
  }
}
