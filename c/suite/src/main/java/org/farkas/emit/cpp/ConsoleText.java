package org.farkas.emit.cpp;

import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.farkas.base.Resources;
import org.farkas.emit.cpp.values.CppValues;
import org.farkas.emit.request.EmissionTest;
import org.farkas.source.FunctionInfo;
import org.farkas.source.cpp.ConsoleInput;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.ObjectValue;

/**
 * The texts that a test gives to {@code std::cin} and to {@code stdin}. Kinds and outcomes are
 * those of input.cpp.
 */
final class ConsoleText {
  private static final int MOST_EXTRACTIONS = 16;
  private static final int MOST_READINGS = 16;
  private static final int KIND_FACTOR = 16;

  private enum Kind {
    SIGNED,
    UNSIGNED,
    FLOAT,
    DOUBLE,
    CHARACTER,
    WORD
  }

  private ConsoleText() {}

  /** The statement that feeds {@code stdin}, if that is an input. */
  static List<String> standardInput(EmissionTest test) {
    return test.inputs().standardInput().stream()
        .map(CppValues::text)
        .map("farkas_standard_input(%s);"::formatted)
        .toList();
  }

  /** What a suite needs for the {@link #setUp} of its tests, and for their string streams. */
  static String definitions(List<CppTestBody> tests) {
    boolean streams =
        tests.stream()
            .anyMatch(each -> !extractions(each.test()).isEmpty() || hasStream(each.function));
    boolean clock = tests.stream().anyMatch(each -> clock(each.test()).isPresent());
    return (streams ? "#include <sstream>\n" : "")
        + (clock ? "\n" + Resources.text(ConsoleText.class, "clock.cpp") : "");
  }

  private static boolean hasStream(FunctionInfo function) {
    return function.entry().stream()
        .flatMap(entry -> entry.instances().stream())
        .flatMap(object -> object.recipes().stream())
        .anyMatch(recipe -> recipe.type().endsWith("stringstream"));
  }

  /** The statements that feed the input streams and the clocks; none if the run reads nothing. */
  static List<String> setUp(EmissionTest test) {
    return Stream.of(standardInput(test).stream(), extractions(test).stream(), clock(test).stream())
        .flatMap(it -> it)
        .toList();
  }

  private static Map<String, ObjectValue> variablesAfter(EmissionTest test) {
    Map<String, ObjectValue> after = new HashMap<>();
    for (InputObject each : test.inputs().layout().objects()) {
      if (each.origin() instanceof InputObject.Global global) {
        after.put(global.irName(), test.run().after().get(each.id()));
      }
    }
    return after;
  }

  private static Optional<String> clock(EmissionTest test) {
    ObjectValue steps = variablesAfter(test).get(ConsoleInput.CLOCK);
    long count = steps == null ? 0 : steps.bits((long) MOST_READINGS * Integer.SIZE, Integer.SIZE);
    if (steps == null || count < 1 || count > MOST_READINGS) {
      return Optional.empty();
    }
    return Optional.of(
        LongStream.range(0, count)
            .mapToObj(i -> Long.toString(steps.bits(i * Integer.SIZE, Integer.SIZE)))
            .collect(Collectors.joining(", ", "farkas_clock farkas_milliseconds{", "};")));
  }

  private static List<String> extractions(EmissionTest test) {
    Map<String, ObjectValue> after = variablesAfter(test);
    ObjectValue values = after.get(ConsoleInput.VALUES);
    ObjectValue forms = after.get(ConsoleInput.FORMS);
    int count = forms == null ? 0 : forms.bytes()[MOST_EXTRACTIONS];
    if (values == null || forms == null || count < 1 || count > MOST_EXTRACTIONS) {
      return List.of();
    }
    StringBuilder text = new StringBuilder();
    for (int i = 0; i < count; i++) {
      int form = Byte.toUnsignedInt(forms.bytes()[i]);
      Kind kind = Kind.values()[form / KIND_FACTOR % Kind.values().length];
      text.append(token(kind, form % KIND_FACTOR, values.bits((long) i * Long.SIZE, Long.SIZE)));
    }
    String literal = CppValues.string(text.toString().getBytes(StandardCharsets.ISO_8859_1));
    return List.of(
        "static std::stringbuf console(%s);".formatted(literal), "std::cin.rdbuf(&console);");
  }

  private static String token(Kind kind, int outcome, long bits) {
    String huge = kind == Kind.FLOAT || kind == Kind.DOUBLE ? "1e999" : "9".repeat(20);
    String end = outcome % 2 == 0 ? "" : "\n";
    return switch (outcome) {
      case 0 -> value(kind, bits) + "\n";
      case 1 -> value(kind, bits);
      case 3, 4 -> "-" + end;
      case 5, 6 -> huge + end;
      case 7, 8 -> "-" + huge + end;
      default -> "";
    };
  }

  private static String value(Kind kind, long bits) {
    return switch (kind) {
      case SIGNED -> Long.toString(bits);
      case UNSIGNED -> Long.toUnsignedString(bits);
      case FLOAT -> Float.toString(Float.intBitsToFloat((int) bits));
      case DOUBLE -> Double.toString(Double.longBitsToDouble(bits));
      case CHARACTER, WORD ->
          (char) (bits & 0xff) + (bits >>> Byte.SIZE == 0 ? "" : value(kind, bits >>> Byte.SIZE));
    };
  }
}
