package org.farkas.frontend.clang.cpp;

import static org.bytedeco.llvm.global.clang.CXType_Record;
import static org.bytedeco.llvm.global.clang.clang_Type_getTemplateArgumentAsType;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.bytedeco.llvm.clang.CXType;
import org.farkas.source.CType;
import org.jspecify.annotations.NullMarked;

/** The parts of results of library types that tests compare. */
@NullMarked
final class ResultViews {
  private static final int CHARACTERS = 32;
  private static final CType BOOL = new CType.Int("bool", 8, false, CType.IntKind.BOOL, 1);
  private static final CType CHAR = new CType.Int("char", 8, true, CType.IntKind.CHAR, 1);
  private static final CType SIZE =
      new CType.Int("unsigned int", 32, false, CType.IntKind.OTHER, 4);

  private ResultViews() {}

  /** The types of the parts, by their accessors. */
  static Map<String, CType> of(CXType result, PlainTypes types) {
    Map<String, CType> parts = new LinkedHashMap<>();
    // A reference may refer to a temporary argument, which is gone when its parts are read.
    String name = result.kind() == CXType_Record ? CppNames.unqualified(result) : "";
    switch (name.substring(0, Math.max(0, name.indexOf('<')))) {
      case "std::optional" -> {
        parts.put(".has_value()", BOOL);
        number(result, 0, types)
            .ifPresent(
                each ->
                    parts.put(
                        ".value_or(static_cast<%s>(0))"
                            .formatted(
                                CppNames.unqualified(
                                    clang_Type_getTemplateArgumentAsType(result, 0))),
                        each));
      }
      case "std::pair" -> {
        number(result, 0, types).ifPresent(each -> parts.put(".first", each));
        number(result, 1, types).ifPresent(each -> parts.put(".second", each));
      }
      case "std::unique_ptr" -> parts.put(".operator bool()", BOOL);
      case "std::vector", "std::basic_string", "std::basic_string_view" ->
          parts.put(".size()", SIZE);
      default -> {}
    }
    if (name.equals("std::basic_string<char>")) {
      parts.put(".data()", new CType.Array(CHAR, CHARACTERS));
    }
    return parts;
  }

  private static Optional<CType> number(CXType template, int argument, PlainTypes types) {
    return types.number(clang_Type_getTemplateArgumentAsType(template, argument));
  }
}
