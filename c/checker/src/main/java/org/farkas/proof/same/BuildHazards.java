package org.farkas.proof.same;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.base.Reachable;
import org.farkas.source.SourceFacts;
import org.jspecify.annotations.NullMarked;

/**
 * Finds why two versions of a function may differ in the real build although their IR behaves the
 * same. It looks at all the code that each version may run.
 */
@NullMarked
final class BuildHazards {
  private BuildHazards() {}

  /** The first such reason, for the symbols of a function in the two versions. */
  static Optional<String> between(Version old, String was, Version changed, String now) {
    List<SourceFacts> before = facts(old, was);
    List<SourceFacts> after = facts(changed, now);
    return Stream.concat(after.stream(), before.stream())
        .flatMap(it -> it.dependence().stream())
        .findFirst()
        .map(it -> it.reason())
        .or(() -> newContract(before, after))
        .or(() -> StackUse.difference(old, was, changed, now));
  }

  private static List<SourceFacts> facts(Version version, String symbol) {
    return Reachable.from(symbol, version::uses).stream().map(version::factsOf).toList();
  }

  /** An input that breaks it was defined in the old version. */
  private static Optional<String> newContract(List<SourceFacts> before, List<SourceFacts> after) {
    Set<String> known =
        before.stream().flatMap(it -> it.keys().stream()).collect(Collectors.toSet());
    return after.stream()
        .flatMap(it -> it.contracts().stream())
        .filter(it -> !known.contains(it.key()))
        .findFirst()
        .map(
            it ->
                "only the new version lets the compiler rely on %s at %s"
                    .formatted(it.text(), it.where().fileAndLine()));
  }
}
