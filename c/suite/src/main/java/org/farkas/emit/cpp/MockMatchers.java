package org.farkas.emit.cpp;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.farkas.source.CType;
import org.farkas.source.CppMock;
import org.farkas.source.CppStub;

/** Turns the arguments that {@link StubChecks} expects of one call into matchers of gMock. */
record MockMatchers(CppStub stub, CppMock.Method method) {
  private static final Pattern MEMBER = Pattern.compile(".*(?:\\.|->)(\\w+)(\\(\\))?( : 0)?");

  /** The method with matchers that accept every call. */
  String any() {
    return method.overloaded() ? call(List.of()) : method.name();
  }

  /**
   * The method with its matchers.
   *
   * @param expected a text for each {@linkplain CppStub#recorded recorded} part, or for none
   */
  String call(List<String> expected) {
    if (!method.overloaded() && expected.stream().allMatch(StubChecks.ANY::equals)) {
      return method.name();
    }
    return IntStream.range(0, method.parameters().size())
        .mapToObj(position -> argument(position, expected))
        .collect(Collectors.joining(", ", method.name() + "(", ")"));
  }

  private String argument(int position, List<String> expected) {
    String type = method.parameters().get(position);
    List<CppStub.Part> parts = stub.recorded();
    List<String> all =
        IntStream.range(0, expected.size())
            .filter(i -> parts.get(i).position() == position)
            .filter(i -> !expected.get(i).equals(StubChecks.ANY))
            .mapToObj(i -> part(parts.get(i), type, expected.get(i)))
            .toList();
    String matcher =
        all.isEmpty()
            ? "_"
            : all.size() == 1 || all.getFirst().equals("testing::IsNull()")
                ? all.getFirst()
                : "testing::AllOf(%s)".formatted(String.join(", ", all));
    return method.overloaded() ? "testing::Matcher<%s>(%s)".formatted(type, matcher) : matcher;
  }

  private static String part(CppStub.Part part, String type, String expected) {
    if (part.expression().startsWith("&")) {
      return "testing::Address(%s)".formatted(expected);
    }
    Matcher member = MEMBER.matcher(part.expression());
    if (!member.matches()) {
      return value(part, type.endsWith("*"), expected);
    }
    return "testing::%s(&%s::%s, %s)"
        .formatted(
            member.group(2) == null ? "Field" : "Property",
            type.replaceAll("^const |[ *&]+$", ""),
            member.group(1),
            value(part, false, expected));
  }

  private static String value(CppStub.Part part, boolean pointer, String expected) {
    if (part.number().orElse(null) instanceof CType.Floating it) {
      return "testing::%sEq(%s)"
          .formatted(it.sizeBytes() == Float.BYTES ? "Float" : "Double", expected);
    }
    if (part.number().isPresent()) {
      return expected;
    }
    if (expected.startsWith("{")) {
      return (pointer ? "FarkasPointsTo(%s)" : "testing::ElementsAreArray(%s)").formatted(expected);
    }
    return expected.equals("nullptr")
        ? "testing::IsNull()"
        : "testing::%s(%s)"
            .formatted(pointer && expected.startsWith("\"") ? "StrEq" : "Eq", expected);
  }
}
