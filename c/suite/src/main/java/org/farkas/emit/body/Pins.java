package org.farkas.emit.body;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.farkas.emit.request.EmissionRequest;
import org.farkas.emit.request.EmissionTest;
import org.farkas.emit.request.PinnedValues;
import org.farkas.emit.syntax.CodeText;
import org.farkas.emit.syntax.Names;
import org.farkas.emit.syntax.OwnNames;
import org.farkas.model.RunEnd;
import org.farkas.source.SourceModel;
import org.farkas.testcase.InputObject;
import org.farkas.trace.TraceReader;
import org.jspecify.annotations.NullMarked;

/** Checks each of the {@link PinnedValues} in the first test of a suite that depends on it. */
@NullMarked
public final class Pins {
  private final IdentityHashMap<EmissionTest, List<String>> checks = new IdentityHashMap<>();

  /** By the name of a variable, the function that gives its initial value. */
  private final SortedMap<String, String> getters = new TreeMap<>();

  public Pins(EmissionRequest request, Names fileNames) {
    PinnedValues pinned = request.pinned();
    Set<String> done = new HashSet<>(request.workarounds().macros());
    for (EmissionTest test :
        pinned.equals(PinnedValues.NONE) ? List.<EmissionTest>of() : request.tests()) {
      if (test.finding().isPresent() || !test.run().end().equals(RunEnd.RETURNED)) {
        continue;
      }
      List<String> lines = new ArrayList<>();
      wordsOfConditions(request.source(), test)
          .filter(it -> pinned.constants().containsKey(it) && done.add(it))
          .forEach(it -> lines.add(check(it, Objects.requireNonNull(pinned.constants().get(it)))));
      for (InputObject object : test.inputs().layout().objects()) {
        if (object.origin() instanceof InputObject.Global it
            && pinned.initialValues().containsKey(it.irName())
            && done.add(it.irName())) {
          String getter = fileNames.fresh("initial_" + it.irName());
          getters.put(it.irName(), getter);
          lines.add(check(getter + "()", pinned.initialValues().get(it.irName())));
        }
      }
      // A test that fails its trial loses these checks with those of the machine.
      checks.put(test, test.skipped().observed().isPresent() ? lines : List.of());
    }
  }

  private static String check(String expression, Object value) {
    return OwnNames.mark("expect_int(%s, %s);").formatted(expression, value);
  }

  private static Stream<String> wordsOfConditions(SourceModel source, EmissionTest test) {
    return new TraceReader(source)
        .read(test.run().trace()).rows().stream()
            .map(row -> row.decision())
            .distinct()
            .flatMap(it -> source.decisions().get(it).conditions().stream())
            .flatMap(it -> Stream.of(source.conditions().get(it).text().split("\\W+", -1)));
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
