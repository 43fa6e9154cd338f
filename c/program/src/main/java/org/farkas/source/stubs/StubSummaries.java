package org.farkas.source.stubs;

import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/**
 * Summaries by name. The name is that of a function, or of a member or variable that holds a
 * function pointer. {@link #toString} is the same for equal summaries.
 */
@NullMarked
public record StubSummaries(SortedMap<String, StubSummary> byName) {
  public static final StubSummaries NONE = of(Map.of());

  public StubSummaries {
    byName = Collections.unmodifiableSortedMap(new TreeMap<>(byName));
  }

  public static StubSummaries of(Map<String, StubSummary> byName) {
    return new StubSummaries(new TreeMap<>(byName));
  }

  public StubSummary of(String name) {
    return byName.getOrDefault(name, StubSummary.NONE);
  }

  /** The summaries of some names. */
  public StubSummaries only(Predicate<String> kept) {
    SortedMap<String, StubSummary> some = new TreeMap<>(byName);
    some.keySet().removeIf(kept.negate());
    return new StubSummaries(some);
  }

  /** These summaries, completed by weaker ones; see {@link StubSummary#orElse}. */
  public StubSummaries orElse(StubSummaries weaker) {
    SortedMap<String, StubSummary> all = new TreeMap<>(byName);
    weaker.byName.forEach((name, summary) -> all.merge(name, summary, StubSummary::orElse));
    return new StubSummaries(all);
  }
}
