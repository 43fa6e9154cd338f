package org.farkas.cfg.linked;

import java.util.Collection;
import java.util.List;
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
  private final SymbolUsers users;

  public ChangedSymbols(Map<String, Definition> before, Map<String, Definition> after) {
    users = new SymbolUsers(List.of(before, after));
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
          }
        });
  }

  /** Those that are added or removed, or have other code of their own. */
  public Set<String> edited() {
    return edited;
  }

  /** The symbols that name one in either version. */
  public Set<String> users(String name) {
    return users.of(name);
  }

  /** Some symbols and all that reach them in either version, the nearest first. */
  public SequencedSet<String> reaching(Collection<String> symbols) {
    return users.reaching(symbols);
  }

  /** The same, but not through an excluded symbol. */
  public SequencedSet<String> reaching(Collection<String> symbols, Set<String> excluded) {
    return Reachable.fromAll(
        symbols.stream().filter(it -> !excluded.contains(it)).toList(),
        name -> users(name).stream().filter(it -> !excluded.contains(it)));
  }

  /** The edited symbols and all that reach them, but not through an excluded one. */
  public SequencedSet<String> affected(Set<String> excluded) {
    return reaching(edited, excluded);
  }
}
