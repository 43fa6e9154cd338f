package org.farkas.jvm.suite;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.farkas.jvm.oracle.Check;
import org.farkas.jvm.oracle.View;
import org.farkas.jvm.sequence.Step;
import org.farkas.jvm.sequence.Value;
import org.jspecify.annotations.NullMarked;

/** Finds the blocks of assertions on properties that an earlier test has word for word. */
@NullMarked
final class RepeatedChecks {
  /** Fewer repeated assertions do not hinder a reader. */
  private static final int MIN_BLOCK = 4;

  private final Set<List<Object>> seen = new HashSet<>();

  /**
   * The next test of the suite with only the first assertion of such a block; the same test if it
   * has none.
   */
  TestCase shortened(TestCase test) {
    List<Check> properties = test.checks().stream().filter(each -> isProperty(test, each)).toList();
    List<Check> repeated =
        properties.stream().filter(each -> seen.contains(wording(test, each))).toList();
    properties.forEach(each -> seen.add(wording(test, each)));
    if (repeated.size() < MIN_BLOCK) {
      return test;
    }
    List<Check> kept = new ArrayList<>(test.checks());
    kept.removeAll(repeated.subList(1, repeated.size()));
    return test.with(test.sequence(), kept);
  }

  private static boolean isProperty(TestCase test, Check check) {
    Step step = test.sequence().steps().get(check.step());
    return check.step() >= test.regular()
        && !check.changed()
        && View.of(step).isEmpty()
        && step.operation().hasReceiver()
        && !step.operation().name().equals("next");
  }

  /** The expected value, and the calls that lead to the actual one from a result of the test. */
  private static List<Object> wording(TestCase test, Check check) {
    List<Object> words = new ArrayList<>(List.of(check.expected()));
    for (int index = check.step(); index >= test.regular(); ) {
      Step step = test.sequence().steps().get(index);
      words.add(step.operation());
      step.arguments().stream().filter(Value.Literal.class::isInstance).forEach(words::add);
      index = step.uses().map(test.sequence()::indexOf).findFirst().orElse(-1);
    }
    return words;
  }
}
