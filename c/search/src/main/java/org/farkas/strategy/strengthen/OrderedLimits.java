package org.farkas.strategy.strengthen;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.farkas.search.shrink.InputCell;
import org.farkas.testcase.InputVector;
import org.jspecify.annotations.NullMarked;

/** Puts each minimum of a test below the maximum of the same name, where that does as well. */
@NullMarked
final class OrderedLimits {
  private static final int DISTANCE = 10;

  private OrderedLimits() {}

  static InputVector in(InputVector inputs, List<InputCell> used, Predicate<InputVector> holds) {
    Map<String, InputCell> byName = new LinkedHashMap<>();
    used.stream()
        .filter(it -> it.in(inputs) && !it.truth() && it.enumerators().isEmpty())
        .forEach(
            it ->
                byName.put(
                    (inputs.object(it.object()).name() + it.cell().path()).toLowerCase(Locale.ROOT),
                    it));
    InputVector best = inputs;
    for (Map.Entry<String, InputCell> each : byName.entrySet()) {
      InputCell low = each.getValue();
      InputCell high = byName.get(each.getKey().replace("min", "max").replace("lower", "upper"));
      if (high != null && !high.equals(low) && low.real(best) >= high.real(best)) {
        best =
            ordered(best, low, high)
                .filter(it -> low.real(it) < high.real(it))
                .filter(holds)
                .findFirst()
                .orElse(best);
      }
    }
    return best;
  }

  private static Stream<InputVector> ordered(InputVector inputs, InputCell low, InputCell high) {
    return Stream.of(
        high.with(inputs, high.encode(low.real(inputs) + DISTANCE)),
        low.with(inputs, low.encode(high.real(inputs) - DISTANCE)),
        low.with(inputs, 0));
  }
}
