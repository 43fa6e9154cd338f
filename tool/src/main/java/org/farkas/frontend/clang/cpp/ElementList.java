package org.farkas.frontend.clang.cpp;

import static org.bytedeco.llvm.global.clang.CXType_LValueReference;
import static org.bytedeco.llvm.global.clang.CXType_Record;
import static org.bytedeco.llvm.global.clang.clang_Type_getTemplateArgumentAsType;
import static org.bytedeco.llvm.global.clang.clang_getPointeeType;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bytedeco.llvm.clang.CXType;
import org.farkas.frontend.clang.ast.CTypeReader;
import org.farkas.source.CppEntry;
import org.jspecify.annotations.NullMarked;

/** A parameter of a library type that a test builds from a list of numbers. */
@NullMarked
record ElementList(String type, CppEntry.Passing passing, List<CXType> elements) {
  /** The run-time text names this number in the reason of what it leaves open. */
  private static final int VECTOR_ELEMENTS = 4;

  private static final int MOST_ARRAY_ELEMENTS = 64;
  private static final Pattern ARRAY = Pattern.compile("std::array<.*, (\\d{1,2})>");

  /** Empty unless the parameter is such a type, by value or const reference. */
  static Optional<ElementList> of(CXType parameter, PlainTypes types) {
    boolean reference = parameter.kind() == CXType_LValueReference;
    CXType value = reference ? clang_getPointeeType(parameter) : parameter;
    if (value.kind() != CXType_Record || (reference && !CTypeReader.constant(value))) {
      return Optional.empty();
    }
    return of(value, CppNames.unqualified(value))
        .filter(list -> list.elements().stream().allMatch(each -> types.number(each).isPresent()));
  }

  private static Optional<ElementList> of(CXType value, String name) {
    CXType first = clang_Type_getTemplateArgumentAsType(value, 0);
    Matcher array = ARRAY.matcher(name);
    if (array.matches() && Integer.parseInt(array.group(1)) <= MOST_ARRAY_ELEMENTS) {
      return Optional.of(
          new ElementList(
              name,
              CppEntry.Passing.ALL_ELEMENTS,
              Collections.nCopies(Integer.parseInt(array.group(1)), first)));
    }
    return switch (name.substring(0, Math.max(0, name.indexOf('<')))) {
      case "std::pair" ->
          Optional.of(
              new ElementList(
                  name,
                  CppEntry.Passing.ALL_ELEMENTS,
                  List.of(first, clang_Type_getTemplateArgumentAsType(value, 1))));
      case "std::optional" ->
          Optional.of(new ElementList(name, CppEntry.Passing.SOME_ELEMENTS, List.of(first)));
      case "std::vector" ->
          Optional.of(
              new ElementList(
                  name,
                  CppEntry.Passing.FIRST_ELEMENTS,
                  Collections.nCopies(VECTOR_ELEMENTS, first)));
      default -> Optional.empty();
    };
  }
}
