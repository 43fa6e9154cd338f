package org.farkas.testcase.recorded;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.farkas.model.SourceFunction;
import org.jspecify.annotations.NullMarked;

/** The recorded calls of a project. One thread fills it; then many may read it. */
@NullMarked
public final class RecordedCalls {
  /** Names a function so that two builds of its file agree. */
  public record Key(String file, int line, String name) {
    public static Key of(SourceFunction function) {
      String file = function.where().file();
      return new Key(
          file.substring(file.lastIndexOf('/') + 1),
          function.where().line(),
          function.qualifiedName());
    }
  }

  private final Map<Key, List<RecordedCall>> calls = new HashMap<>();

  public void add(Key function, RecordedCall call) {
    calls.computeIfAbsent(function, _ -> new ArrayList<>()).add(call);
  }

  /** Forgets the calls that must not be used. */
  public void removeIf(Predicate<RecordedCall> unwanted) {
    calls.values().forEach(it -> it.removeIf(unwanted));
  }

  /** Those of a function, in the order in which they were added. */
  public List<RecordedCall> of(SourceFunction function) {
    return calls.getOrDefault(Key.of(function), List.of());
  }

  /** The calls of one function. */
  public record OfFunction(Key function, List<RecordedCall> calls) {}

  public List<OfFunction> named(List<String> functions) {
    return calls.entrySet().stream()
        .filter(it -> functions.contains(it.getKey().name()))
        .map(it -> new OfFunction(it.getKey(), it.getValue()))
        .sorted(Comparator.comparing(it -> it.function().toString()))
        .toList();
  }
}
