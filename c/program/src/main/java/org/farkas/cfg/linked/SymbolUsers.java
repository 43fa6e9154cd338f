package org.farkas.cfg.linked;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.Set;
import java.util.TreeSet;
import org.farkas.base.Reachable;
import org.farkas.ir.Definition;
import org.jspecify.annotations.NullMarked;

/** For each symbol, the definitions that name it. */
@NullMarked
public final class SymbolUsers {
  private final Map<String, Set<String>> users = new HashMap<>();

  public SymbolUsers(List<Map<String, Definition>> files) {
    files.forEach(it -> it.forEach(this::add));
  }

  private void add(String name, Definition definition) {
    if (!definition.is(Definition.Trait.UNNAMED)) {
      definition.uses().forEach(it -> users.computeIfAbsent(it, _ -> new TreeSet<>()).add(name));
    }
  }

  Set<String> of(String name) {
    return users.getOrDefault(name, Set.of());
  }

  /** Some symbols and all that reach them, the nearest first. */
  public SequencedSet<String> reaching(Collection<String> symbols) {
    return Reachable.fromAll(symbols, (String it) -> of(it).stream());
  }
}
