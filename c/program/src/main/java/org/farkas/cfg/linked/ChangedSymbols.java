package org.farkas.cfg.linked;

import java.util.HashMap;
import java.util.Map;
import java.util.SequencedSet;
import java.util.Set;
import java.util.TreeSet;
import org.farkas.base.Reachable;
import org.farkas.ir.Definition;
import org.jspecify.annotations.NullMarked;

/** The symbols whose meaning may differ between two versions of some files. */
@NullMarked
public final class ChangedSymbols {
  private final Set<String> edited = new TreeSet<>();
  private final Map<String, Set<String>> users = new HashMap<>();

  public ChangedSymbols(Map<String, Definition> before, Map<String, Definition> after) {
    add(before, after);
    add(after, before);
  }

  private void add(Map<String, Definition> own, Map<String, Definition> others) {
    own.forEach(
        (name, definition) -> {
          if (!definition.is(Definition.Trait.UNNAMED)) {
            Definition other = others.get(name);
            if (other == null || !other.hash().equals(definition.hash())) {
              edited.add(name);
            }
            definition
                .uses()
                .forEach(it -> users.computeIfAbsent(it, _ -> new TreeSet<>()).add(name));
          }
        });
  }

  /** Those that are added or removed, or have other code of their own. */
  public Set<String> edited() {
    return edited;
  }

  /** The symbols that name one in either version. */
  public Set<String> users(String name) {
    return users.getOrDefault(name, Set.of());
  }

  /** The edited symbols and all that reach them, but not through one that is proved the same. */
  public SequencedSet<String> affected(Set<String> same) {
    return Reachable.fromAll(
        edited.stream().filter(it -> !same.contains(it)).toList(),
        name -> users(name).stream().filter(it -> !same.contains(it)));
  }
}
