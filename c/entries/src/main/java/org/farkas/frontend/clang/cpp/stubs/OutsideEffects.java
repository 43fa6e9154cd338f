package org.farkas.frontend.clang.cpp.stubs;

import static org.bytedeco.llvm.global.clang.CXCursor_CStyleCastExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_CXXDeleteExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_CXXDynamicCastExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_CXXStaticCastExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_CXXTypeidExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_CallExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_DeclRefExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_Destructor;
import static org.bytedeco.llvm.global.clang.CXCursor_FieldDecl;
import static org.bytedeco.llvm.global.clang.CXCursor_MemberRefExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_OverloadedDeclRef;
import static org.bytedeco.llvm.global.clang.CXCursor_ParenExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_ParmDecl;
import static org.bytedeco.llvm.global.clang.CXCursor_UnexposedExpr;
import static org.bytedeco.llvm.global.clang.CXType_Bool;
import static org.bytedeco.llvm.global.clang.CXType_Pointer;
import static org.bytedeco.llvm.global.clang.CXType_Record;
import static org.bytedeco.llvm.global.clang.clang_getCanonicalType;

import java.util.HashSet;
import java.util.Locale;
import java.util.Set;
import org.bytedeco.llvm.clang.CXType;
import org.farkas.frontend.clang.ast.AstNode;
import org.farkas.frontend.clang.ast.Expressions;
import org.farkas.frontend.clang.cpp.declared.CppNames;
import org.farkas.frontend.clang.cpp.declared.CppTypes;
import org.jspecify.annotations.NullMarked;

/** What a file's functions can notice of the parts of the program that it does not have. */
@NullMarked
public final class OutsideEffects {
  private boolean classes;
  private boolean unwinding;
  private final Set<String> names = new HashSet<>();
  private final Set<String> fields = new HashSet<>();
  private final Set<String> getters = new HashSet<>();
  private final Set<String> tested = new HashSet<>();
  private final Set<String> deleted = new HashSet<>();
  private final MissingFunctions missing = new MissingFunctions();

  /** Adds the definition of a function. */
  public void enter(AstNode function) {
    unwinding |=
        function.kind() == CXCursor_Destructor
            && !function.children().isEmpty()
            && !function.lastChild().children().isEmpty();
  }

  /** Adds files whose code is not read, and may do anything. */
  public void addLinkedFiles() {
    classes = true;
    unwinding = true;
  }

  /** Adds a node of its body. */
  public void look(AstNode node) {
    enter(node); // a local class has its methods here
    int kind = node.kind();
    boolean cast =
        kind == CXCursor_CXXDynamicCastExpr
            || kind == CXCursor_CXXStaticCastExpr
            || kind == CXCursor_CStyleCastExpr;
    classes |=
        kind == CXCursor_CXXTypeidExpr
            || (cast && CppTypes.target(node.canonicalType()).kind() == CXType_Record);
    switch (kind) {
      case CXCursor_CallExpr,
          CXCursor_DeclRefExpr,
          CXCursor_MemberRefExpr,
          CXCursor_OverloadedDeclRef -> {
        String name = node.spelling();
        if (names.add(name)) {
          getters.add(name.toLowerCase(Locale.ROOT).replaceFirst("^(get|is|has)_?", ""));
        }
        missing.look(node);
        if (kind == CXCursor_CallExpr && name.matches("reset|unique_ptr|shared_ptr")) {
          node.children().stream()
              .filter(each -> each.canonicalTypeKind() == CXType_Pointer)
              .filter(
                  each ->
                      Expressions.withoutParentheses(each).referenced().kind() == CXCursor_ParmDecl)
              .forEach(each -> deleted.add(pointee(each.type())));
        }
        if (kind == CXCursor_MemberRefExpr && node.referenced().kind() == CXCursor_FieldDecl) {
          fields.add(CppNames.qualified(node.referenced()));
        }
        if (isTested(node)) {
          tested.add(pointee(node.type()));
        }
      }
      case CXCursor_CXXDeleteExpr ->
          node.children().forEach(each -> deleted.add(pointee(each.type())));
      default -> {}
    }
  }

  /** Whether an expression that may be a pointer is converted to {@code bool} or compared. */
  private static boolean isTested(AstNode value) {
    int type = value.canonicalTypeKind();
    if (type != CXType_Pointer && type != CXType_Record) {
      return false;
    }
    AstNode outer = value.parent();
    while (outer != null
        && outer.canonicalTypeKind() != CXType_Bool
        && (outer.kind() == CXCursor_UnexposedExpr
            || outer.kind() == CXCursor_ParenExpr
            || (outer.kind() == CXCursor_MemberRefExpr
                && outer.spelling().equals("operator bool")))) {
      outer = outer.parent();
    }
    return outer != null
        && outer.canonicalTypeKind() == CXType_Bool
        && (outer.kind() == CXCursor_CallExpr
            ? outer.spelling().startsWith("operator")
            : outer.kind() != CXCursor_MemberRefExpr);
  }

  /** What a raw or smart pointer points to; any other type itself. */
  private static String pointee(CXType sugared) {
    CXType type = clang_getCanonicalType(sugared);
    return CppNames.unqualified(
        CppTypes.isOwner(type) ? CppTypes.argument(type, 0) : CppTypes.target(type));
  }

  /** Whether its code names a function, variable or member. */
  public boolean names(String name) {
    return names.contains(name);
  }

  /** Whether its code names a data member of exactly this class. */
  public boolean uses(AstNode field) {
    return fields.contains(CppNames.qualified(field.cursor()));
  }

  /** Whether it calls a method like {@code size}, {@code getSize} or {@code is_size}. */
  boolean callsGetter(String property) {
    return getters.contains(property.toLowerCase(Locale.ROOT));
  }

  /** Whether it tests a raw or smart pointer of this kind, or such a {@code std::function}. */
  public boolean testsForNull(CXType pointer) {
    return tested.contains(pointee(pointer));
  }

  /**
   * Whether it deletes such objects, or puts a parameter that points to one into a smart pointer.
   */
  public boolean deletes(CXType type) {
    return deleted.contains(CppNames.unqualified(type));
  }

  MissingFunctions missing() {
    return missing;
  }

  /** Whether it asks for the class of an object, by a cast or {@code typeid}. */
  public boolean seesClasses() {
    return classes;
  }

  /** Whether a destructor has code, which an exception would run. */
  boolean seesUnwinding() {
    return unwinding;
  }
}
