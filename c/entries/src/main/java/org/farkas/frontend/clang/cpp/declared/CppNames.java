package org.farkas.frontend.clang.cpp.declared;

import static org.bytedeco.llvm.global.clang.CXCursor_ClassDecl;
import static org.bytedeco.llvm.global.clang.CXCursor_ClassTemplate;
import static org.bytedeco.llvm.global.clang.CXCursor_ClassTemplatePartialSpecialization;
import static org.bytedeco.llvm.global.clang.CXCursor_ConversionFunction;
import static org.bytedeco.llvm.global.clang.CXCursor_FunctionTemplate;
import static org.bytedeco.llvm.global.clang.CXCursor_LinkageSpec;
import static org.bytedeco.llvm.global.clang.CXCursor_StructDecl;
import static org.bytedeco.llvm.global.clang.CXCursor_UnionDecl;
import static org.bytedeco.llvm.global.clang.CXType_Invalid;
import static org.bytedeco.llvm.global.clang.CX_CXXPrivate;
import static org.bytedeco.llvm.global.clang.CX_CXXProtected;
import static org.bytedeco.llvm.global.clang.clang_CXXMethod_isConst;
import static org.bytedeco.llvm.global.clang.clang_Cursor_getArgument;
import static org.bytedeco.llvm.global.clang.clang_getCXXAccessSpecifier;
import static org.bytedeco.llvm.global.clang.clang_getCanonicalType;
import static org.bytedeco.llvm.global.clang.clang_getCursorDisplayName;
import static org.bytedeco.llvm.global.clang.clang_getCursorLexicalParent;
import static org.bytedeco.llvm.global.clang.clang_getCursorSemanticParent;
import static org.bytedeco.llvm.global.clang.clang_getTypeSpelling;
import static org.bytedeco.llvm.global.clang.clang_getUnqualifiedType;

import org.bytedeco.llvm.clang.CXCursor;
import org.bytedeco.llvm.clang.CXType;
import org.farkas.frontend.clang.ast.Cursors;
import org.farkas.frontend.clang.ast.QueryCache;
import org.jspecify.annotations.NullMarked;

/** Names of declarations and types, as code at file scope can spell them. */
@NullMarked
public final class CppNames {
  private static final QueryCache<String> NAMES = new QueryCache<>();
  private static final QueryCache<String> UNQUALIFIED = new QueryCache<>();

  private CppNames() {}

  /** The name with its namespaces and classes. */
  public static String qualified(CXCursor declaration) {
    // In a partial specialisation, a constructor's name has placeholders that only clang knows.
    String name = Cursors.name(declaration).replaceFirst("^(~?\\w+)<.*-parameter-\\d.*", "$1");
    for (CXCursor scope : Cursors.scopes(clang_getCursorSemanticParent(declaration))) {
      String outer = Cursors.name(scope);
      if (scope.kind() != CXCursor_LinkageSpec && !outer.isEmpty() && !outer.startsWith("(")) {
        name = outer + "::" + name;
      }
    }
    return name;
  }

  /** The name of a function with the template arguments of its class and its own. */
  public static String instance(CXCursor function) {
    CXCursor scope = clang_getCursorSemanticParent(function);
    String owner = isClass(scope.kind()) ? of(CppTypes.of(scope)) : "";
    return owner.contains("<")
        ? owner + "::" + member(function)
        : qualified(function) + TemplateArguments.of(function);
  }

  /** How a call names a free or static function. Only its arguments lead to a friend in a class. */
  public static String callee(CXCursor function) {
    boolean hidden =
        isClass(clang_getCursorLexicalParent(function).kind())
            && !isClass(clang_getCursorSemanticParent(function).kind());
    return hidden ? member(function) : "::" + instance(function);
  }

  /** How a call names a method after the dot. */
  public static String member(CXCursor function) {
    if (function.kind() == CXCursor_ConversionFunction && Cursors.name(function).contains("*)(")) {
      // A pointer to a function cannot be spelled after the word operator.
      return "operator __typeof__(" + of(CppTypes.result(function)) + ")";
    }
    return Cursors.name(function) + TemplateArguments.of(function);
  }

  /** The qualified name with the parameters' types as they are written. */
  public static String signature(CXCursor function) {
    return signature(qualified(function), function);
  }

  public static String signature(String name, CXCursor function) {
    String shown = clang_getCursorDisplayName(function).getString();
    String parameters = shown.substring(Math.min(shown.length(), Cursors.name(function).length()));
    return name
        + parameters.replaceFirst("^<>", "")
        + (clang_CXXMethod_isConst(function) != 0 ? " const" : "");
  }

  public static String of(CXType type) {
    return NAMES.of(type, () -> spelled(type));
  }

  private static String spelled(CXType type) {
    CXType canonical = clang_getCanonicalType(type);
    String name =
        clang_getTypeSpelling(canonical).getString().replace("(anonymous namespace)::", "");
    return name.contains("(unnamed") ? UnnamedEnums.spelled(canonical, name) : name;
  }

  public static String unqualified(CXType type) {
    if (type.kind() == CXType_Invalid) {
      return ""; // libclang would crash
    }
    return UNQUALIFIED.of(type, () -> of(clang_getUnqualifiedType(clang_getCanonicalType(type))));
  }

  /** A C identifier that resembles a qualified name. */
  public static String identifier(String qualified) {
    return qualified
        .replace("~", "destroy_")
        .replaceAll("[^A-Za-z0-9_]+", "_")
        .replaceAll("_$", "");
  }

  public static boolean isPublic(CXCursor declaration) {
    int access = clang_getCXXAccessSpecifier(declaration);
    return access != CX_CXXPrivate && access != CX_CXXProtected;
  }

  public static boolean isClass(int kind) {
    return kind == CXCursor_ClassDecl || kind == CXCursor_StructDecl || kind == CXCursor_UnionDecl;
  }

  static boolean isTemplate(int kind) {
    return kind == CXCursor_FunctionTemplate
        || kind == CXCursor_ClassTemplate
        || kind == CXCursor_ClassTemplatePartialSpecialization;
  }

  public static String parameterName(CXCursor function, int index) {
    String name = Cursors.name(clang_Cursor_getArgument(function, index));
    return name.matches("\\w+") ? name : "argument" + (index + 1);
  }
}
