package org.farkas.frontend.clang.cpp.declared;

import static org.bytedeco.llvm.global.clang.CXCursor_Namespace;
import static org.bytedeco.llvm.global.clang.CXType_ConstantArray;
import static org.bytedeco.llvm.global.clang.CXType_Enum;
import static org.bytedeco.llvm.global.clang.CXType_Invalid;
import static org.bytedeco.llvm.global.clang.clang_getArrayElementType;
import static org.bytedeco.llvm.global.clang.clang_getCursorPrettyPrinted;
import static org.bytedeco.llvm.global.clang.clang_getCursorSemanticParent;
import static org.bytedeco.llvm.global.clang.clang_getPointeeType;
import static org.bytedeco.llvm.global.clang.clang_getTypeDeclaration;
import static org.bytedeco.llvm.global.clang.clang_getTypeSpelling;
import static org.bytedeco.llvm.global.clang.clang_getUnqualifiedType;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bytedeco.llvm.clang.CXCursor;
import org.bytedeco.llvm.clang.CXType;
import org.jspecify.annotations.NullMarked;

/** Names an unnamed enumeration by its first enumerator, as in {@code decltype(Message::ping)}. */
@NullMarked
final class UnnamedEnums {
  private static final Pattern FIRST = Pattern.compile("\\{\\s*(\\w+)");

  private UnnamedEnums() {}

  /**
   * The name of a canonical type that is such an enumeration, or an array of or pointer to one.
   *
   * @param spelling what clang calls it; the result for every other type
   */
  static String spelled(CXType type, String spelling) {
    CXType element = type;
    while (element.kind() != CXType_Enum) {
      element =
          element.kind() == CXType_ConstantArray
              ? clang_getArrayElementType(element)
              : clang_getPointeeType(element);
      if (element.kind() == CXType_Invalid) {
        return spelling;
      }
    }
    CXCursor declaration = clang_getTypeDeclaration(element);
    CXCursor scope = clang_getCursorSemanticParent(declaration);
    String outer =
        CppNames.isClass(scope.kind())
            ? CppNames.of(CppTypes.of(scope))
            : scope.kind() == CXCursor_Namespace ? CppNames.qualified(scope) : "";
    Matcher first = FIRST.matcher(clang_getCursorPrettyPrinted(declaration, null).getString());
    if (outer.contains("(") || !PlainTypes.accessible(element) || !first.find()) {
      return spelling;
    }
    String own =
        clang_getTypeSpelling(clang_getUnqualifiedType(element))
            .getString()
            .replace("(anonymous namespace)::", "");
    return spelling.replace(
        own, "decltype(%s%s)".formatted(outer.isEmpty() ? "" : outer + "::", first.group(1)));
  }

  /** Whether a type is such an enumeration, and has a name. */
  static boolean isSpelled(CXType type) {
    return CppNames.unqualified(type).startsWith("decltype(");
  }
}
