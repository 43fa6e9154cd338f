package org.farkas.emit.body;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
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
  private final EmissionRequest request;
  private final Names fileNames;
  private final Set<String> done = new HashSet<>();

  /** By the name of a variable, the function that gives its initial value. */
  private final SortedMap<String, String> getters = new TreeMap<>();

  public Pins(EmissionRequest request, Names fileNames) {
    this.request = request;
    this.fileNames = fileNames;
  }

  private String check(PinnedValues.Pin pin) {
    String expression =
        pin.isVariable()
            ? getters.computeIfAbsent(pin.name(), it -> fileNames.fresh("initial_" + it)) + "()"
            : pin.name();
    return OwnNames.mark("expect_int(%s, %s);").formatted(expression, pin.value());
  }

  /** The last statements of the next test, whose other statements have some words. */
  public List<String> checksOf(EmissionTest test, Set<String> words) {
    return request
        .pinned()
        .of(
            test,
            request.source(),
            words::contains,
            it ->
                !request.workarounds().macros().contains(it)
                    && !request.words().undefined().contains(it),
            done)
        .stream()
        .map(this::check)
        .toList();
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
