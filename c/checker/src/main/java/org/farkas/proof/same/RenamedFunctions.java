package org.farkas.proof.same;

import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import org.farkas.ir.Definition;
import org.jspecify.annotations.NullMarked;

/**
 * Pairs the functions that only one version has: those whose C++ names differ by {@code const}, and
 * those with equal code. Any pairing is sound, because a pair shares its name only once it is known
 * to behave alike.
 */
@NullMarked
final class RenamedFunctions {
  private record Pair(String before, String after) {}

  private final Version before;
  private final Version after;

  /** By either name. */
  private final Map<String, Pair> pairs = new HashMap<>();

  RenamedFunctions(Version before, Version after) {
    this.before = before;
    this.after = after;
    // In a mangled name, K stands for const.
    pair(
        it ->
            it.before.contains("_Z")
                && it.before.replace("K", "").equals(it.after.replace("K", "")));
    pair(this::hasEqualCode);
  }

  private void pair(Predicate<Pair> fits) {
    List<String> added = onlyIn(after, before);
    for (String old : onlyIn(before, after)) {
      added.stream()
          .filter(it -> !pairs.containsKey(it))
          .map(it -> new Pair(old, it))
          .filter(fits)
          .findFirst()
          .ifPresent(it -> List.of(it.before, it.after).forEach(name -> pairs.put(name, it)));
    }
  }

  /** The other version does not even call these. */
  private List<String> onlyIn(Version own, Version other) {
    return own.definitions().keySet().stream()
        .filter(it -> !pairs.containsKey(it) && own.body(it).isPresent())
        .filter(it -> !other.definitions().containsKey(it))
        .filter(it -> !other.module().functions().containsKey(it))
        .toList();
  }

  private boolean hasEqualCode(Pair pair) {
    return definition(before, pair.before).hash().equals(definition(after, pair.after).hash());
  }

  private static Definition definition(Version version, String name) {
    return Objects.requireNonNull(version.definitions().get(name));
  }

  /** The names of a function in both versions, the old one first. */
  List<String> names(String name) {
    Pair pair = pairs.get(name);
    return pair == null ? List.of(name) : List.of(pair.before, pair.after);
  }

  /** The name that a version has for it. */
  String in(Version version, String name) {
    return names(name).stream().filter(version.definitions()::containsKey).findFirst().orElse(name);
  }

  /** The names of the pairs with equal code that uses nothing affected. */
  List<String> unchanged(Set<String> affected) {
    return pairs.keySet().stream()
        .filter(
            name ->
                hasEqualCode(Objects.requireNonNull(pairs.get(name)))
                    && Collections.disjoint(definition(before, in(before, name)).uses(), affected))
        .toList();
  }
}
