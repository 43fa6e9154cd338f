package org.farkas.frontend.clang.api;

import static org.bytedeco.llvm.global.clang.CXCursor_ExceptionSpecificationKind_None;
import static org.bytedeco.llvm.global.clang.CXType_FunctionProto;
import static org.bytedeco.llvm.global.clang.CXType_LValueReference;
import static org.bytedeco.llvm.global.clang.CXType_Pointer;
import static org.bytedeco.llvm.global.clang.CXType_Void;
import static org.bytedeco.llvm.global.clang.clang_CXXMethod_isConst;
import static org.bytedeco.llvm.global.clang.clang_getCursorExceptionSpecificationType;
import static org.bytedeco.llvm.global.clang.clang_getResultType;
import static org.bytedeco.llvm.global.clang.clang_isFunctionTypeVariadic;

import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.bytedeco.llvm.clang.CXCursor;
import org.bytedeco.llvm.clang.CXType;
import org.farkas.frontend.clang.ast.CTypeReader;
import org.farkas.frontend.clang.ast.Cursors;
import org.farkas.frontend.clang.cpp.declared.CppNames;
import org.farkas.frontend.clang.cpp.declared.CppTypes;
import org.jspecify.annotations.NullMarked;

/** Callbacks and implementations of interfaces. They record their calls, and give one answer. */
@NullMarked
final class FakeText {
  private FakeText() {}

  /** One for each answer; none if it cannot be written. */
  static List<String> lambda(CXType function, ValueReader values) {
    if (function.kind() != CXType_FunctionProto || !isWritable(function)) {
      return List.of();
    }
    CXType result = clang_getResultType(function);
    IntFunction<String> names = i -> "a" + (i + 1);
    return (values.number(result).isPresent() ? List.of("1", "0") : List.of(""))
        .stream()
            .map(
                answer ->
                    "[](%s)%s { %s }"
                        .formatted(
                            parameters(function, names),
                            result.kind() == CXType_Void
                                ? ""
                                : " -> " + ValueReader.spelled(result),
                            body("callback", function, names, answer, values)))
            .toList();
  }

  /** A class that overrides some methods; empty if one of them cannot be written. */
  static Optional<String> subclass(
      String name, String base, List<CXCursor> methods, ValueReader values) {
    if (!methods.stream().map(CppTypes::of).allMatch(FakeText::isWritable)) {
      return Optional.empty();
    }
    StringBuilder out =
        new StringBuilder(
            "struct %1$s : %2$s {\n  explicit %1$s(int number = 0) : farkas_answer(number) {}\n"
                .formatted(name, base));
    for (CXCursor each : methods) {
      CXType type = CppTypes.of(each);
      IntFunction<String> names = i -> CppNames.parameterName(each, i);
      out.append(
          "  %s%s(%s)%s%s override { %s }\n"
              .formatted(
                  declarable(clang_getResultType(type)),
                  Cursors.name(each),
                  parameters(type, names),
                  clang_CXXMethod_isConst(each) != 0 ? " const" : "",
                  clang_getCursorExceptionSpecificationType(each)
                          == CXCursor_ExceptionSpecificationKind_None
                      ? ""
                      : " noexcept",
                  body(Cursors.name(each), type, names, "farkas_answer", values)));
    }
    return Optional.of(out + "  int farkas_answer;\n};\n");
  }

  private static boolean isWritable(CXType function) {
    CXType result = clang_getResultType(function);
    return clang_isFunctionTypeVariadic(function) == 0
        && !CppTypes.isReference(result)
        && CppTypes.isSpellable(result)
        && CppTypes.parameters(function).stream().allMatch(CppTypes::isSpellable);
  }

  private static String declarable(CXType type) {
    return ValueReader.usual(CppTypes.declarable(type));
  }

  private static String parameters(CXType function, IntFunction<String> names) {
    List<CXType> types = CppTypes.parameters(function);
    return IntStream.range(0, types.size())
        .mapToObj(i -> declarable(types.get(i)) + names.apply(i))
        .collect(Collectors.joining(", "));
  }

  private static String body(
      String name, CXType function, IntFunction<String> names, String answer, ValueReader values) {
    CXType result = clang_getResultType(function);
    List<CXType> types = CppTypes.parameters(function);
    StringBuilder logged = new StringBuilder("farkas_record(\"" + name + "\"");
    StringBuilder outputs = new StringBuilder();
    for (int i = 0; i < types.size(); i++) {
      CXType target = CppTypes.referred(types.get(i));
      // The caller may pass an uninitialised number, and read it afterwards.
      if (types.get(i).kind() == CXType_LValueReference
          && !CTypeReader.constant(target)
          && values.number(target).isPresent()) {
        outputs.append(
            " %s = static_cast<%s>(%s);"
                .formatted(
                    names.apply(i), ValueReader.spelled(target), answer.isEmpty() ? "1" : answer));
      } else {
        logged.append(", ").append(names.apply(i));
      }
    }
    String record = logged + ");" + outputs;
    if (result.kind() == CXType_Void) {
      return record;
    }
    return record
        + (values.number(result).isPresent()
            ? " return static_cast<%s>(%s);".formatted(ValueReader.spelled(result), answer)
            : result.kind() == CXType_Pointer ? " return nullptr;" : " return {};");
  }
}
