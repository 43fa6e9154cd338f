package org.farkas.search;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Collectors;
import org.farkas.testcase.InputLayout;
import org.farkas.testcase.InputVector;
import org.jspecify.annotations.NullMarked;

/**
 * The tests of all functions of a file. The fuzzer of one function starts from those of the others,
 * so a valid structure or text has to be found only once. Safe for several threads.
 */
@NullMarked
public final class Corpus {
  private static final int MAX_SEEDS = 64;
  private static final int MAX_PER_FUNCTION = 12;

  /** Inputs of different functions correspond if they agree in this. */
  private record Key(String name, long elementBytes) {}

  private record Tests(Set<Key> inputs, List<Candidate> longestFirst) {}

  private final SequencedMap<String, Tests> byFunction = new LinkedHashMap<>();

  private final Literals literals;

  /** What the project's code and tests pass to its functions. */
  @FunctionalInterface
  public interface Literals {
    /** The numbers, as {@link Double}s, and the strings of one argument in calls with so many. */
    List<Object> of(String function, int count, int position);
  }

  public Corpus() {
    this((_, _, _) -> List.of());
  }

  public Corpus(Literals literals) {
    this.literals = literals;
  }

  public Literals literals() {
    return literals;
  }

  /** Replaces the tests of a function. */
  public synchronized void put(String function, List<Candidate> tests) {
    List<Candidate> deepest =
        tests.stream()
            .filter(each -> each.clean() && each.inputs().stop().none())
            .sorted(Comparator.comparingInt(each -> -each.usable().size()))
            .limit(MAX_PER_FUNCTION)
            .toList();
    if (!deepest.isEmpty()) {
      byFunction.put(function, new Tests(keys(deepest.getFirst().inputs().layout()), deepest));
    }
  }

  /** Tests of the functions that have most inputs in common with a layout. */
  public synchronized List<InputVector> nearest(InputLayout layout) {
    Set<Key> own = keys(layout);
    return byFunction.sequencedValues().reversed().stream()
        .limit(MAX_SEEDS)
        .map(each -> Map.entry(each, -each.inputs().stream().filter(own::contains).count()))
        .filter(each -> each.getValue() < 0)
        .sorted(Map.Entry.comparingByValue())
        .flatMap(each -> each.getKey().longestFirst().stream())
        .limit(MAX_SEEDS)
        .map(Candidate::inputs)
        .toList();
  }

  private static Set<Key> keys(InputLayout layout) {
    return layout.objects().stream()
        .map(each -> new Key(each.name(), each.elementType().sizeBytes()))
        .collect(Collectors.toSet());
  }
}
