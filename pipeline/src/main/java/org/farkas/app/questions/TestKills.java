package org.farkas.app.questions;

import java.nio.file.Path;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.app.committed.OutputCopy;
import org.farkas.model.Mutant;
import org.jspecify.annotations.NullMarked;

/**
 * The mutants of a C or C++ file that its suites gain and lose with a test. The other tests run
 * only on the mutants that either this test or the one it replaces kills.
 */
@NullMarked
record TestKills(OpenProject project, Path file, Jobs jobs) {
  /** Each as {@code LINE: CHANGE}. */
  record Difference(List<String> gained, List<String> lost) {}

  /**
   * Compares two versions of a suite.
   *
   * @param results those of the version with the test
   */
  Difference of(String test, Suite before, Suite with, FileResults results) {
    Map<List<Object>, Mutant> now = killed(with.only(test), _ -> true);
    Map<List<Object>, Mutant> was =
        before.text().tests().contains(test) && !fails(before, test)
            ? killed(before.only(test), _ -> true)
            : Map.of();
    Set<List<Object>> changed =
        Stream.concat(now.keySet().stream(), was.keySet().stream())
            .filter(it -> now.containsKey(it) != was.containsKey(it))
            .collect(Collectors.toCollection(HashSet::new));
    for (Suite each : results.suites()) {
      Set<String> left = results.failing(each);
      left.addAll(each.path().equals(with.path()) ? Set.of(test) : Set.of());
      Suite rest = each.with(each.text().without(left));
      if (!changed.isEmpty() && !rest.text().tests().isEmpty()) {
        changed.removeAll(killed(rest, it -> changed.contains(key(it))).keySet());
      }
    }
    return new Difference(shown(now, changed), shown(was, changed));
  }

  private boolean fails(Suite suite, String test) {
    return project.checked(file, "", jobs).failing(suite).contains(test);
  }

  private Map<List<Object>, Mutant> killed(Suite suite, Predicate<Mutant> wanted) {
    Map<List<Object>, Mutant> killed = new LinkedHashMap<>();
    try (OutputCopy copy = new OutputCopy(project.out, true, jobs::read)) {
      suite.writeTo(copy.path());
      jobs.kills(copy.path(), suite.path(), file, wanted).forEach(it -> killed.put(key(it), it));
    }
    return killed;
  }

  /** Each suite numbers the mutants in its own way. */
  private static List<Object> key(Mutant it) {
    return List.of(it.where().line(), it.where().column(), it.text(), it.replacement());
  }

  private static List<String> shown(Map<List<Object>, Mutant> killed, Set<List<Object>> changed) {
    return Answers.cut(
        killed.values().stream()
            .filter(it -> changed.contains(key(it)))
            .map(it -> "%d: %s %s".formatted(it.where().line(), it.text(), it.change()))
            .toList());
  }
}
