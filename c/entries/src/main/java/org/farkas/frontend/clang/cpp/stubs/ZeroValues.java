package org.farkas.frontend.clang.cpp.stubs;

import static org.bytedeco.llvm.global.clang.CXType_NullPtr;
import static org.bytedeco.llvm.global.clang.CXType_Pointer;
import static org.bytedeco.llvm.global.clang.CXType_Record;

import org.bytedeco.llvm.clang.CXType;
import org.farkas.frontend.clang.cpp.declared.CppNames;
import org.farkas.frontend.clang.cpp.declared.EigenTypes;
import org.jspecify.annotations.NullMarked;

/** The C++ for a value that no test has planned. */
@NullMarked
final class ZeroValues {
  private ZeroValues() {}

  static String of(CXType type) {
    String name = CppNames.unqualified(type);
    return switch (type.kind()) {
      case CXType_Record -> EigenTypes.zero(type).orElse(name + initialiser(type));
      case CXType_Pointer, CXType_NullPtr -> "static_cast<%s>(nullptr)".formatted(name);
      default -> name.equals("int") ? "0" : "static_cast<%s>(0)".formatted(name);
    };
  }

  /** Some common classes of the standard library have no default constructor. */
  static String initialiser(CXType type) {
    return switch (CppNames.unqualified(type)) {
      case "std::type_index" -> "{typeid(void)}";
      case "std::basic_ostream<char>", "std::basic_istream<char>" -> "{nullptr}";
      default -> EigenTypes.zero(type).map(" = "::concat).orElse("{}");
    };
  }
}
