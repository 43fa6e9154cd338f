package org.farkas.frontend.clang.cpp.stubs;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.frontend.clang.cpp.declared.CppTypes;
import org.farkas.source.CppStub;
import org.farkas.source.cpp.CppMock;
import org.jspecify.annotations.NullMarked;

/** Writes the class that derives from one of the user's, as a fake and as a mock of gMock. */
@NullMarked
final class FakeText {
  private final String base;
  private final boolean forwards;
  private final Map<String, StubShape> methods = new LinkedHashMap<>();

  /**
   * Starts without methods.
   *
   * @param forwards whether the base class declares constructors
   */
  FakeText(String base, boolean forwards) {
    this.base = base;
    this.forwards = forwards;
  }

  void add(CppStub stub, StubShape method) {
    methods.put(stub.symbol(), method);
  }

  String fake(String name) {
    return declaration(name, " final", each -> each.head() + " override;");
  }

  /** Empty if there is nothing to mock, or gMock cannot declare or tell apart the methods. */
  Optional<CppMock> mock(String name) {
    List<StubShape> all = List.copyOf(methods.values());
    if (all.isEmpty()
        || !all.stream().allMatch(FakeText::isMockable)
        || all.stream().map(it -> it.name() + parameters(it)).distinct().count() < all.size()) {
      return Optional.empty();
    }
    Map<String, CppMock.Method> described = new HashMap<>();
    methods.forEach(
        (symbol, method) ->
            described.put(
                symbol,
                new CppMock.Method(
                    method.name(),
                    parameters(method),
                    all.stream().filter(it -> it.name().equals(method.name())).count() > 1)));
    return Optional.of(new CppMock(name, declaration(name, "", FakeText::mocked), described));
  }

  private static boolean isMockable(StubShape method) {
    return method.name().matches("\\w+")
        && !method.isVariadic()
        && method.qualifiers().stream().allMatch(each -> each.matches("const|&|noexcept"));
  }

  private static List<String> parameters(StubShape method) {
    return method.parameters().stream().map(StubShape::declarable).map(FakeText::usual).toList();
  }

  private static String usual(String type) {
    return type.strip().replaceAll("std::basic_(string|string_view)<char>", "std::$1");
  }

  private static String mocked(StubShape method) {
    return "MOCK_METHOD(%s, %s, (%s), (%s));"
        .formatted(
            guarded(usual(CppTypes.declarable(method.result()))),
            method.name(),
            parameters(method).stream().map(FakeText::guarded).collect(Collectors.joining(", ")),
            Stream.concat(method.qualifiers().stream(), Stream.of("override"))
                .map(each -> each.equals("&") ? "ref(&)" : each)
                .collect(Collectors.joining(", ")));
  }

  /** A comma would end the macro's argument. */
  private static String guarded(String type) {
    return type.contains(",") ? "(" + type + ")" : type;
  }

  private String declaration(String name, String specifier, Function<StubShape, String> member) {
    StringBuilder out = new StringBuilder("struct %s%s : %s {\n".formatted(name, specifier, base));
    if (forwards) {
      out.append(
          """
            template <typename... Arguments>
            explicit %s(Arguments &&...arguments)
                : %s(static_cast<Arguments &&>(arguments)...) {}
          """
              .formatted(name, base));
    }
    methods.values().forEach(each -> out.append("  ").append(member.apply(each)).append('\n'));
    return out.append("};\n").toString();
  }
}
