package org.farkas.app.committed;

import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.farkas.app.committed.text.Piece;
import org.farkas.app.committed.text.SuiteText;
import org.jspecify.annotations.NullMarked;

/**
 * What the team has done to a suite since Farkas wrote it.
 *
 * @param tests those that it has edited or added, if only by a comment
 * @param recoded those of them whose code is not that of their scenario
 * @param code the stamps of its own supporting code
 * @param deleted the generated tests that the suite no longer has
 */
@NullMarked
public record Ownership(
    Set<String> tests, Set<String> recoded, Set<String> code, Set<String> deleted) {
  public static final Ownership NONE = new Ownership(Set.of(), Set.of(), Set.of(), Set.of());

  public static Ownership of(SuiteText suite, SuiteRecord record) {
    Set<String> tests = new TreeSet<>(suite.tests());
    Set<String> recoded = new TreeSet<>(suite.tests());
    Set<String> deleted = new TreeSet<>();
    for (SuiteRecord.Entry each : record.tests().toList()) {
      if (!suite.tests().contains(each.name())) {
        deleted.add(each.name());
      } else if (each.stamp().startsWith(suite.codeOf(each.name()))) {
        recoded.remove(each.name());
        if (each.stamp().equals(suite.stampOf(each.name()))) {
          tests.remove(each.name());
        }
      }
    }
    Set<String> code =
        suite
            .support()
            .filter(it -> !record.support().containsAll(suite.partsOf(it)))
            .map(suite::stampOf)
            .collect(Collectors.toSet());
    return new Ownership(tests, recoded, code, deleted);
  }

  /** Whether printing the suite again would lose text of the team. */
  public boolean hasText() {
    return !tests.isEmpty() || !code.isEmpty();
  }

  public boolean hasEdits() {
    return hasText() || !deleted.isEmpty();
  }

  public boolean owns(SuiteText suite, Piece piece) {
    return suite
        .testOf(piece)
        .map(tests::contains)
        .orElseGet(() -> code.contains(suite.stampOf(piece)));
  }

  /** The stamps of the generated supporting code in a later version of the suite. */
  public Set<String> generatedIn(SuiteText suite) {
    return suite
        .support()
        .filter(it -> !code.contains(suite.stampOf(it)))
        .flatMap(it -> suite.partsOf(it).stream())
        .collect(Collectors.toSet());
  }
}
