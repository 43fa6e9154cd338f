package org.farkas.emit.cpp;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.farkas.source.CType;
import org.farkas.source.CppStub;
import org.farkas.source.cpp.CppMock;

/** Turns the arguments that {@link StubChecks} expects of one call into matchers of gMock. */
record MockMatchers(CppStub stub, CppMock.Method method) {

  /** The method with matchers that accept every call. */
  String any() {
    return method.overloaded() ? call(List.of()) : method.name();
  }

  /**
   * The method with its matchers.
   *
   * @param expected one for each {@linkplain CppStub#recorded recorded} part, or for none
   */
  String call(List<ExpectedArgument> expected) {
    if (!method.overloaded() && expected.stream().allMatch(ExpectedArgument::isAny)) {
      return method.name();
    }
    return IntStream.range(0, method.parameters().size())
        .mapToObj(position -> argument(position, expected))
        .collect(Collectors.joining(", ", method.name() + "(", ")"));
  }

  private String argument(int position, List<ExpectedArgument> expected) {
    String type = method.parameters().get(position);
    List<CppStub.Part> parts = stub.recorded();
    List<String> all = new ArrayList<>();
    for (int i = 0; i < expected.size(); i++) {
      if (parts.get(i).position() == position && !expected.get(i).isAny()) {
        all.add(part(parts.get(i), type, expected.get(i)));
        // A null pointer has no members to compare.
        if (all.size() == 1
            && parts.get(i).access() == CppStub.Access.VALUE
            && expected.get(i).kind() == ExpectedArgument.Kind.NULL) {
          break;
        }
      }
    }
    String matcher =
        switch (all.size()) {
          case 0 -> "_";
          case 1 -> all.getFirst();
          default -> "testing::AllOf(%s)".formatted(String.join(", ", all));
        };
    return method.overloaded() ? "testing::Matcher<%s>(%s)".formatted(type, matcher) : matcher;
  }

  private static String part(CppStub.Part part, String type, ExpectedArgument expected) {
    return switch (part.access()) {
      case ADDRESS -> "testing::Address(%s)".formatted(expected.code());
      case VALUE -> value(part, type.endsWith("*"), expected);
      case FIELD, FIELD_OF_POINTEE, GETTER ->
          "testing::%s(&%s::%s, %s)"
              .formatted(
                  part.access() == CppStub.Access.GETTER ? "Property" : "Field",
                  type.replaceAll("^const |[ *&]+$", ""),
                  part.member(),
                  value(part, false, expected));
    };
  }

  private static String value(CppStub.Part part, boolean pointer, ExpectedArgument expected) {
    String code = expected.code();
    if (part.number().orElse(null) instanceof CType.Floating it) {
      return "testing::%sEq(%s)"
          .formatted(it.sizeBytes() == Float.BYTES ? "Float" : "Double", code);
    }
    return switch (expected.kind()) {
      case ANY -> "_";
      case NUMBER -> code;
      case NULL -> "testing::IsNull()";
      case ELEMENTS ->
          (pointer ? "FarkasPointsTo(%s)" : "testing::ElementsAreArray(%s)").formatted(code);
      case TEXT -> (pointer ? "testing::StrEq(%s)" : "testing::Eq(%s)").formatted(code);
      case ADDRESS -> "testing::Eq(%s)".formatted(code);
    };
  }
}
