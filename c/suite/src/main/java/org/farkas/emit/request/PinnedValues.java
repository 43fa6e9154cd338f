package org.farkas.emit.request;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.model.RunEnd;
import org.farkas.source.SourceModel;
import org.farkas.testcase.InputObject;
import org.farkas.trace.TraceReader;
import org.jspecify.annotations.NullMarked;

/**
 * Values that a test must state as numbers. Tests name constants and set variables themselves, so
 * no other check fails if these values change.
 *
 * @param constants by the name of a macro, enumerator or constant
 * @param initialValues by the IR name of a variable
 */
@NullMarked
public record PinnedValues(
    Map<String, BigInteger> constants, Map<String, BigInteger> initialValues) {
  public static final PinnedValues NONE = new PinnedValues(Map.of(), Map.of());

  /** One of them, with the name that a test uses. */
  public record Pin(String name, BigInteger value, boolean isVariable) {}

  public static String simpleName(String qualified) {
    return qualified.replaceFirst(".*::", "");
  }

  /**
   * Gives each value to the first test that depends on it.
   *
   * @param usable whether a test can use a name
   */
  public IdentityHashMap<EmissionTest, List<Pin>> byFirstTest(
      SourceModel source, List<EmissionTest> tests, BiPredicate<EmissionTest, String> usable) {
    IdentityHashMap<EmissionTest, List<Pin>> all = new IdentityHashMap<>();
    Map<String, List<String>> bySimpleName =
        constants.keySet().stream()
            .sorted()
            .collect(Collectors.groupingBy(PinnedValues::simpleName));
    Set<String> done = new HashSet<>();
    for (EmissionTest test : equals(NONE) ? List.<EmissionTest>of() : tests) {
      if (test.finding().isPresent() || !test.run().end().equals(RunEnd.RETURNED)) {
        continue;
      }
      List<Pin> pins = new ArrayList<>();
      wordsOfConditions(source, test)
          .flatMap(it -> bySimpleName.getOrDefault(it, List.of()).stream())
          .filter(it -> usable.test(test, it) && done.add(it))
          .forEach(it -> pins.add(new Pin(it, Objects.requireNonNull(constants.get(it)), false)));
      for (InputObject object : test.inputs().layout().objects()) {
        if (object.origin() instanceof InputObject.Global it
            && initialValues.containsKey(it.irName())
            && usable.test(test, object.name())
            && done.add(it.irName())) {
          pins.add(new Pin(object.name(), initialValues.get(it.irName()), true));
        }
      }
      // A test that fails its trial loses these checks with those of the machine.
      all.put(test, test.skipped().observed().isPresent() ? pins : List.of());
    }
    return all;
  }

  private static Stream<String> wordsOfConditions(SourceModel source, EmissionTest test) {
    return new TraceReader(source)
        .read(test.run().trace()).rows().stream()
            .map(row -> row.decision())
            .distinct()
            .flatMap(it -> source.decisions().get(it).conditions().stream())
            .flatMap(it -> Stream.of(source.conditions().get(it).text().split("\\W+", -1)));
  }
}
