package org.farkas.emit.body;

import java.util.IdentityHashMap;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.farkas.emit.request.EmissionRequest;
import org.farkas.emit.request.EmissionTest;
import org.farkas.emit.request.PinnedValues;
import org.farkas.emit.syntax.CodeText;
import org.farkas.emit.syntax.Names;
import org.farkas.emit.syntax.OwnNames;
import org.jspecify.annotations.NullMarked;

/** Checks each of the {@link PinnedValues} in the first test of a suite that depends on it. */
@NullMarked
public final class Pins {
  private final IdentityHashMap<EmissionTest, List<String>> checks = new IdentityHashMap<>();

  /** By the name of a variable, the function that gives its initial value. */
  private final SortedMap<String, String> getters = new TreeMap<>();

  public Pins(EmissionRequest request, Names fileNames) {
    request
        .pinned()
        .byFirstTest(
            request.source(),
            request.tests(),
            (_, name) -> !request.workarounds().macros().contains(name))
        .forEach(
            (test, pins) ->
                checks.put(test, pins.stream().map(it -> check(it, fileNames)).toList()));
  }

  private String check(PinnedValues.Pin pin, Names fileNames) {
    String expression =
        pin.isVariable()
            ? getters.computeIfAbsent(pin.name(), it -> fileNames.fresh("initial_" + it)) + "()"
            : pin.name();
    return OwnNames.mark("expect_int(%s, %s);").formatted(expression, pin.value());
  }

  /** The last statements of a test. */
  public List<String> checksOf(EmissionTest test) {
    return checks.getOrDefault(test, List.of());
  }

  /** The functions that remember initial values, for tests that run in one process. */
  public void define(CodeText out) {
    getters.forEach(
        (variable, getter) -> {
          String known = OwnNames.mark("farkas_known");
          String value = OwnNames.mark("farkas_value");
          out.line("/* The value of %s before the first test. */".formatted(variable));
          out.line("static long %s(void)".formatted(getter)).open("{");
          out.line("static long %s, %s;".formatted(known, value)).blank();
          out.open("if (!%s) {".formatted(known));
          out.line(known + " = 1;").line("%s = (long)%s;".formatted(value, variable));
          out.close("}").line("return %s;".formatted(value)).close("}").blank();
        });
  }

  /** Statements that must run before each test. */
  public List<String> resets() {
    return getters.values().stream().map(it -> it + "();").toList();
  }
}
