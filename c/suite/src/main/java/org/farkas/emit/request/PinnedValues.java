package org.farkas.emit.request;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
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
   * The values that a test depends on, and no earlier one has pinned. These are the variables that
   * it sets, the constants in its conditions, and the limits that it names.
   *
   * @param named whether the test has a name in its statements
   * @param usable whether it may have one
   * @param done the names that are pinned so far; it gets the new ones
   */
  public List<Pin> of(
      EmissionTest test,
      SourceModel source,
      Predicate<String> named,
      Predicate<String> usable,
      Set<String> done) {
    // A test that fails its trial loses these checks with those of the machine.
    if (equals(NONE)
        || test.finding().isPresent()
        || !test.run().end().equals(RunEnd.RETURNED)
        || test.skipped().observed().isEmpty()) {
      return List.of();
    }
    List<Pin> pins = new ArrayList<>();
    Stream.concat(
            wordsOfConditions(source, test)
                .distinct()
                .flatMap(
                    word ->
                        constants.keySet().stream()
                            .filter(it -> it.equals(word) || it.endsWith("::" + word))
                            .sorted()),
            source.constants().limits().stream()
                .filter(it -> constants.containsKey(it) && named.test(it)))
        .filter(it -> usable.test(it) && done.add(it))
        .forEach(it -> pins.add(new Pin(it, Objects.requireNonNull(constants.get(it)), false)));
    for (InputObject object : test.inputs().layout().objects()) {
      if (object.origin() instanceof InputObject.Global it
          && initialValues.containsKey(it.irName())
          && usable.test(object.name())
          && done.add(object.name())) {
        pins.add(new Pin(object.name(), initialValues.get(it.irName()), true));
      }
    }
    return pins;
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
