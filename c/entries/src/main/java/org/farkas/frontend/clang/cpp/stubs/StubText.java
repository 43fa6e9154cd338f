package org.farkas.frontend.clang.cpp.stubs;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.base.Resources;
import org.farkas.base.SourceSpan;
import org.farkas.harness.FileHarness;
import org.farkas.source.CType;
import org.farkas.source.CppArgument;
import org.farkas.source.CppStub;
import org.farkas.source.FunctionInfo;
import org.farkas.source.cpp.CppDoubles;
import org.farkas.source.observers.ObserverText;
import org.jspecify.annotations.NullMarked;

/** Writes the {@link CppDoubles} for the instrumented text. */
@NullMarked
public final class StubText {
  /** Line markers give each definition a file of its own, so that an error names it. */
  public static final String MARKER = "farkas-double/";

  private StubText() {}

  public static String of(
      CppDoubles doubles, List<StubPlan.Variant> stubs, Optional<ObserverText> observers) {
    StringBuilder out = new StringBuilder(choice("__farkas_beyond", CppStub.BEYOND));
    if (stubs.stream().anyMatch(each -> each.needs().contains(CppDoubles.CALLBACKS))) {
      out.append(Resources.text(StubText.class, "callbacks.cpp"));
    }
    Stream.of(doubles.declarations(), doubles.variables())
        .forEach(all -> all.forEach((name, text) -> out.append(marker(name)).append(text)));
    for (StubPlan.Variant each : stubs) {
      out.append(marker(each.stub().symbol()))
          .append(definition(each.stub(), each.ofC().type(), observers));
    }
    return out.toString();
  }

  /** The description of a stub of C that only makes a choice. */
  public static FunctionInfo choice(String symbol) {
    return ofC(symbol, new CType.Function(CppArgument.SELECTOR, List.of(), false, true), List.of());
  }

  /** The description of a stub of C. */
  public static FunctionInfo ofC(
      String symbol, CType.Function type, List<FunctionInfo.Parameter> parameters) {
    return new FunctionInfo(
        symbol, type, parameters, false, false, false, false, SourceSpan.UNKNOWN);
  }

  private static String choice(String identifier, String symbol) {
    return "unsigned char %s() noexcept __asm__(\"%s\");\n".formatted(identifier, symbol);
  }

  private static String marker(String name) {
    return "# 1 \"%s%s\"\n".formatted(MARKER, name);
  }

  private static String definition(
      CppStub stub, CType.Function type, Optional<ObserverText> observers) {
    String name = "__farkas_stub_of_" + stub.name();
    StringBuilder out = new StringBuilder();
    out.append(
        "%s %s(%s) noexcept __asm__(\"%s\");\n"
            .formatted(
                FileHarness.abi(type.result()),
                name,
                type.parameters().stream().map(FileHarness::abi).collect(Collectors.joining(", ")),
                stub.symbol()));
    StringBuilder body = new StringBuilder();
    if (stub.incomplete()) {
      // A function without source or model ends the path, and may call back and throw.
      out.append(
          "void %s_real() __asm__(%s);\n"
              .formatted(name, FileHarness.quoted(CppStub.REAL + stub.signature())));
      body.append(
          "if (__farkas_beyond() == %d) FARKAS_REAL(%s_real)\n"
              .formatted(FileHarness.BEYOND, name));
    }
    String arguments =
        stub.passed().stream()
            .map(each -> "(%s)%s".formatted(FileHarness.abi(each.type()), each.expression()))
            .collect(Collectors.joining(", "));
    String call = "((%s)%s(%s))".formatted(stub.resultType(), name, arguments);
    if (observers.isPresent()) {
      body.append(observers.get().arguments(stub)).append(marker(stub.symbol()));
      call = "(" + ObserverText.call(stub) + ", " + call + ")";
    }
    if (!stub.exceptions().isEmpty()) {
      out.append(choice(name + "_throws", stub.throwing()));
      body.append("switch (%s_throws()) {".formatted(name));
      for (int i = 0; i < stub.exceptions().size(); i++) {
        body.append(" case %d: %s; throw %s;".formatted(i + 1, call, stub.exceptions().get(i)));
      }
      body.append(" }\n");
    }
    return out.append("%s {\n%s%s }\n".formatted(stub.head(), body, stub.ending(call))).toString();
  }
}
