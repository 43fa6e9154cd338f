package org.farkas.criteria.names;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/**
 * Finds why tests have their effects. It gives a test the inputs of its function's plainest
 * successful test, one at a time. A cause is an input that cannot change without the effect.
 */
@NullMarked
public final class Contrast {
  private static final int MAX_MOVES = 24;

  /** What becomes of a test if one input changes, the most telling first. */
  public enum Change {
    EFFECT_AND_PATH,
    /** The input flows into the result. */
    EFFECT,
    PATH,
    /** The changed test cannot be run, or has a fault. */
    UNKNOWN,
    NONE;

    public static Change of(boolean effect, boolean path) {
      return effect ? (path ? EFFECT_AND_PATH : EFFECT) : path ? PATH : NONE;
    }
  }

  /** Runs changed tests. Tests are named by their positions. */
  @FunctionalInterface
  public interface Runs {
    /** For tests that cannot be run again. */
    Runs NONE = (_, _, _) -> Change.UNKNOWN;

    /** Runs a test with one input as another test has it, or without it if that has none. */
    Change moved(int test, Circumstance input, int plainest);
  }

  /**
   * The circumstances of a test, the most telling first.
   *
   * @param causes how many of the first ones its name should have
   */
  public record Explanation(List<Circumstance> circumstances, int causes) {}

  private Contrast() {}

  /** An explanation for each test. */
  public static List<Explanation> of(List<Example> tests, Runs runs) {
    Map<Integer, Explanation> all = new HashMap<>();
    for (List<Integer> siblings : byFunction(tests)) {
      int plainest = plainest(tests, siblings);
      Map<String, Integer> contrasted = new HashMap<>();
      for (int test : siblings) {
        if (test != plainest) {
          Explanation found = explained(tests, test, plainest, runs);
          all.put(test, found);
          found.circumstances().stream()
              .limit(found.causes())
              .filter(it -> it.kind() != Circumstance.Kind.FAILURE)
              .forEach(it -> contrasted.merge(it.key(), 1, Integer::sum));
        }
      }
      all.put(plainest, ofPlainest(tests.get(plainest), contrasted));
    }
    return IntStream.range(0, tests.size())
        .mapToObj(it -> Objects.requireNonNull(all.get(it)))
        .toList();
  }

  /** The positions of the tests, in an order in which each function starts with its plainest. */
  public static List<Integer> plainestFirst(List<Example> tests) {
    List<Integer> order = new ArrayList<>(IntStream.range(0, tests.size()).boxed().toList());
    for (List<Integer> siblings : byFunction(tests)) {
      int plainest = plainest(tests, siblings);
      if (tests.get(plainest).succeeds()) {
        int place = order.indexOf(siblings.getFirst());
        order.add(place, order.remove(/* index */ order.indexOf(plainest)));
      }
    }
    return order;
  }

  private static Collection<List<Integer>> byFunction(List<Example> tests) {
    Map<String, List<Integer>> byFunction = new LinkedHashMap<>();
    for (int i = 0; i < tests.size(); i++) {
      byFunction.computeIfAbsent(tests.get(i).function(), _ -> new ArrayList<>()).add(i);
    }
    return byFunction.values();
  }

  private static int plainest(List<Example> tests, List<Integer> siblings) {
    return Collections.min(
        siblings,
        Comparator.comparing(
            tests::get,
            Comparator.comparingLong(Example::failures)
                .thenComparing(it -> !it.succeeds())
                .thenComparingLong(Example::absences)
                .thenComparingLong(Example::size)));
  }

  private static Explanation explained(List<Example> tests, int test, int plainest, Runs runs) {
    List<Circumstance> own = tests.get(test).circumstances();
    Map<Circumstance, Change> changes = new HashMap<>();
    for (Circumstance each : own) {
      if (!tests.get(plainest).circumstances().contains(each)) {
        changes.put(
            each, changes.size() < MAX_MOVES ? runs.moved(test, each, plainest) : Change.UNKNOWN);
      }
    }
    // A test has a failure only if it needs it.
    changes.replaceAll(
        (each, change) ->
            each.kind() == Circumstance.Kind.FAILURE && change != Change.NONE
                ? Change.EFFECT_AND_PATH
                : change);
    List<Circumstance> sorted =
        own.stream()
            .sorted(
                Comparator.comparing((Circumstance it) -> changes.getOrDefault(it, Change.NONE))
                    .thenComparing(it -> !changes.containsKey(it))
                    .thenComparing(it -> it.value().equals(Wording.VALID))
                    .thenComparing(it -> it.kind() != Circumstance.Kind.FAILURE))
            .toList();
    long decisive = changes.values().stream().filter(Change.EFFECT_AND_PATH::equals).count();
    boolean needsBoth = decisive == 2 && sorted.getFirst().kind() != Circumstance.Kind.FAILURE;
    return new Explanation(sorted, needsBoth ? 2 : Math.min(1, sorted.size()));
  }

  /** It is known by the input in which most others differ from it, or else by its argument. */
  private static Explanation ofPlainest(Example test, Map<String, Integer> contrasted) {
    List<Circumstance> sorted =
        test.circumstances().stream()
            .sorted(
                Comparator.comparing((Circumstance it) -> it.kind() != Circumstance.Kind.FAILURE)
                    .thenComparing(it -> it.value().equals(Wording.VALID))
                    .thenComparingInt(it -> -contrasted.getOrDefault(it.key(), 0))
                    .thenComparing(it -> it.kind() != Circumstance.Kind.ARGUMENT))
            .toList();
    long causes =
        sorted.stream()
            .limit(1)
            .filter(
                it ->
                    !it.connective().equals("when")
                        || it.kind() == Circumstance.Kind.FAILURE
                        || contrasted.containsKey(it.key()))
            .filter(it -> !it.value().equals(Wording.VALID))
            .count();
    return new Explanation(sorted, (int) causes);
  }
}
