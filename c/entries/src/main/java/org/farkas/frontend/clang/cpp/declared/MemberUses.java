package org.farkas.frontend.clang.cpp.declared;

import static org.bytedeco.llvm.global.clang.CXBinaryOperator_Assign;
import static org.bytedeco.llvm.global.clang.CXBinaryOperator_PtrMemD;
import static org.bytedeco.llvm.global.clang.CXBinaryOperator_PtrMemI;
import static org.bytedeco.llvm.global.clang.CXCursor_ArraySubscriptExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_BinaryOperator;
import static org.bytedeco.llvm.global.clang.CXCursor_CStyleCastExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_CXXDeleteExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_CXXForRangeStmt;
import static org.bytedeco.llvm.global.clang.CXCursor_CXXMethod;
import static org.bytedeco.llvm.global.clang.CXCursor_CallExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_CaseStmt;
import static org.bytedeco.llvm.global.clang.CXCursor_CompoundAssignOperator;
import static org.bytedeco.llvm.global.clang.CXCursor_CompoundStmt;
import static org.bytedeco.llvm.global.clang.CXCursor_Constructor;
import static org.bytedeco.llvm.global.clang.CXCursor_DeclRefExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_DefaultStmt;
import static org.bytedeco.llvm.global.clang.CXCursor_ForStmt;
import static org.bytedeco.llvm.global.clang.CXCursor_IfStmt;
import static org.bytedeco.llvm.global.clang.CXCursor_InitListExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_MemberRef;
import static org.bytedeco.llvm.global.clang.CXCursor_MemberRefExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_ParenExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_ParmDecl;
import static org.bytedeco.llvm.global.clang.CXCursor_UnaryOperator;
import static org.bytedeco.llvm.global.clang.CXCursor_UnexposedExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_VarDecl;
import static org.bytedeco.llvm.global.clang.CXCursor_WhileStmt;
import static org.bytedeco.llvm.global.clang.CXType_Bool;
import static org.bytedeco.llvm.global.clang.CXType_ConstantArray;
import static org.bytedeco.llvm.global.clang.CXType_Pointer;
import static org.bytedeco.llvm.global.clang.CXType_Record;
import static org.bytedeco.llvm.global.clang.CXType_Void;
import static org.bytedeco.llvm.global.clang.clang_Cursor_hasVarDeclGlobalStorage;
import static org.bytedeco.llvm.global.clang.clang_getPointeeType;

import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.bytedeco.llvm.clang.CXType;
import org.farkas.base.Reachable;
import org.farkas.frontend.clang.ast.AstNode;
import org.farkas.frontend.clang.ast.CTypeReader;
import org.jspecify.annotations.NullMarked;

/**
 * What functions and their callees do with data members and pointers, judged by the syntax. It only
 * chooses the calls that an entry offers, so no verdict depends on it.
 */
@NullMarked
public final class MemberUses {
  /** Among the callees, it stands for an access to an array through a pointer. */
  public static final String BUFFER_ACCESS = "[]";

  /** Among the callees, it stands for a call through a pointer to a method. */
  public static final String MEMBER_POINTER = "->*";

  /**
   * What code does.
   *
   * @param used the names of the members that it mentions
   * @param written those that it may change
   * @param assigned those of them that are objects, or that it initialises or assigns to
   * @param tested the types that it compares pointers to, or tests them for null
   * @param callees the names of the functions that it calls
   * @param shared the names of the static variables that it mentions, and of members that point to
   *     buffers
   */
  public record Uses(
      Set<String> used,
      Set<String> written,
      Set<String> assigned,
      Set<String> tested,
      Set<String> callees,
      Set<String> shared) {
    private static Uses none() {
      return new Uses(
          new HashSet<>(),
          new HashSet<>(),
          new HashSet<>(),
          new HashSet<>(),
          new HashSet<>(),
          new HashSet<>());
    }

    public Uses and(Uses other) {
      Uses both = none();
      both.add(this);
      both.add(other);
      return both;
    }

    private void add(Uses other) {
      used.addAll(other.used);
      written.addAll(other.written);
      assigned.addAll(other.assigned);
      tested.addAll(other.tested);
      callees.addAll(other.callees);
      shared.addAll(other.shared);
    }
  }

  /** By unqualified name, so that a call also stands for overloads and overriders. */
  private final Map<String, Uses> direct = new HashMap<>();

  private final Map<String, Uses> closed = new HashMap<>();
  private final Set<String> discarded = new HashSet<>();
  private Uses current = Uses.none();

  /** The nodes that follow belong to this function. */
  public void enter(AstNode function) {
    current = direct.computeIfAbsent(function.spelling(), _ -> Uses.none());
    function.children().stream()
        .filter(each -> each.kind() == CXCursor_MemberRef)
        .forEach(each -> current.assigned().add(each.spelling()));
  }

  public void look(AstNode node) {
    AstNode parent = node.parent();
    if (node.kind() == CXCursor_CallExpr) {
      current.callees().add(node.spelling());
      if (isStatement(node)) {
        discarded.add(node.spelling());
      }
    } else if (node.binary(CXBinaryOperator_PtrMemI) || node.binary(CXBinaryOperator_PtrMemD)) {
      current.callees().add(MEMBER_POINTER);
    } else if (accessesBuffer(node)) {
      current.callees().add(BUFFER_ACCESS);
    } else if (node.kind() == CXCursor_MemberRefExpr
        && node.referenced().kind() != CXCursor_CXXMethod) {
      current.used().add(node.spelling());
      int type = node.canonicalTypeKind();
      boolean scalar = type != CXType_Record && type != CXType_ConstantArray;
      if (!scalar || parent == null || parent.kind() != CXCursor_UnexposedExpr) {
        current.written().add(node.spelling());
      }
      if (!scalar || isAssigned(node)) {
        current.assigned().add(node.spelling());
      }
    }
    if (node.kind() == CXCursor_DeclRefExpr && handsOn(node)) {
      current.callees().add(keeping(clang_getPointeeType(node.canonicalType())));
    }
    if (isShared(node)) {
      current.shared().add(node.spelling());
    }
    if (node.canonicalTypeKind() == CXType_Pointer && isTested(node)) {
      current.tested().add(CppNames.unqualified(clang_getPointeeType(node.canonicalType())));
    }
  }

  /** Among the callees, it says that a pointer parameter is stored, deleted or passed on. */
  public static String keeping(CXType pointee) {
    return "&" + CppNames.unqualified(pointee).hashCode(); // patterns for callees match words
  }

  private static boolean handsOn(AstNode name) {
    if (name.canonicalTypeKind() != CXType_Pointer
        || name.referenced().kind() != CXCursor_ParmDecl) {
      return false;
    }
    AstNode outer = name.parent();
    while (outer != null
        && outer.canonicalTypeKind() == CXType_Pointer
        && outer.kind() == CXCursor_UnexposedExpr) {
      outer = outer.parent();
    }
    return outer == null
        || outer.binary(CXBinaryOperator_Assign)
        || outer.kind() == CXCursor_CallExpr
        || outer.kind() == CXCursor_CXXDeleteExpr
        || outer.kind() == CXCursor_InitListExpr
        || outer.kind() == CXCursor_Constructor;
  }

  private static boolean isShared(AstNode node) {
    return node.kind() == CXCursor_MemberRefExpr
        ? node.canonicalTypeKind() == CXType_Pointer
            && CppTypes.target(node.canonicalType()).kind() != CXType_Record
        : node.kind() == CXCursor_DeclRefExpr
            && node.referenced().kind() == CXCursor_VarDecl
            && clang_Cursor_hasVarDeclGlobalStorage(node.referenced()) == 1
            && !CTypeReader.constant(node.type());
  }

  /**
   * Whether a function may change what other code reads without assigning to a member: through a
   * member that points to a buffer, or in a static variable.
   */
  public boolean mayWriteIndirectly(String function, Uses reader) {
    return !Collections.disjoint(of(function).shared(), reader.shared());
  }

  /** Other operators get the value of a member, through a conversion. */
  private static boolean isAssigned(AstNode member) {
    AstNode outer = member.parent();
    return outer != null
        && switch (outer.kind()) {
          case CXCursor_ParenExpr -> isAssigned(outer);
          case CXCursor_BinaryOperator, CXCursor_CompoundAssignOperator, CXCursor_UnaryOperator ->
              true;
          default -> false;
        };
  }

  private static boolean isStatement(AstNode expression) {
    AstNode outer = expression.parent();
    if (outer == null) {
      return false;
    }
    return switch (outer.kind()) {
      case CXCursor_UnexposedExpr -> isStatement(outer);
      case CXCursor_CompoundStmt, CXCursor_CaseStmt, CXCursor_DefaultStmt -> true;
      case CXCursor_IfStmt, CXCursor_WhileStmt -> outer.child(0).start() != expression.start();
      case CXCursor_ForStmt, CXCursor_CXXForRangeStmt ->
          outer.lastChild().start() == expression.start();
      default ->
          outer.kind() == CXCursor_CStyleCastExpr && outer.canonicalTypeKind() == CXType_Void;
    };
  }

  private static boolean accessesBuffer(AstNode node) {
    boolean access =
        node.kind() == CXCursor_ArraySubscriptExpr
            || (node.kind() == CXCursor_UnaryOperator
                && node.canonicalTypeKind() != CXType_Bool
                && node.canonicalTypeKind() != CXType_Record);
    return access
        && !node.children().isEmpty()
        && node.child(0).canonicalTypeKind() == CXType_Pointer
        && node.child(0).children().stream()
            .noneMatch(each -> each.canonicalTypeKind() == CXType_ConstantArray);
  }

  /** The names of the functions whose result some call ignores. */
  public Set<String> discarded() {
    return discarded;
  }

  private static boolean isTested(AstNode pointer) {
    AstNode outer = pointer.parent();
    while (outer != null
        && outer.canonicalTypeKind() == CXType_Pointer
        && (outer.kind() == CXCursor_UnexposedExpr || outer.kind() == CXCursor_ParenExpr)) {
      outer = outer.parent();
    }
    return outer != null
        && outer.canonicalTypeKind() == CXType_Bool
        && (outer.kind() == CXCursor_UnexposedExpr || outer.kind() == CXCursor_BinaryOperator);
  }

  /** Of the functions of this name, with all that they call. */
  public Uses of(String function) {
    return closed.computeIfAbsent(
        function,
        _ -> {
          Uses all = Uses.none();
          Reachable.from(function, name -> direct.getOrDefault(name, Uses.none()).callees())
              .forEach(name -> all.add(direct.getOrDefault(name, Uses.none())));
          return all;
        });
  }

  /** The members that are assigned to by functions which call one of some names. */
  public Set<String> assignedByCallersOf(Predicate<String> callee) {
    return direct.values().stream()
        .filter(each -> each.callees().stream().anyMatch(callee))
        .flatMap(each -> each.assigned().stream())
        .collect(Collectors.toSet());
  }

  /** The members that any function of the file mentions. */
  public Set<String> usedAnywhere() {
    return direct.values().stream()
        .flatMap(each -> each.used().stream())
        .collect(Collectors.toSet());
  }
}
