package org.farkas.strategy.refine.invariants;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
import org.farkas.expr.Term;
import org.farkas.search.graph.FlatUnit;
import org.farkas.search.graph.Vocabulary;
import org.farkas.search.graph.Write;

/** What memory holds somewhere in a large block, in terms of what it held at the block's start. */
final class MemoryState {
  private final FlatUnit unit;
  private final Function<Vocabulary.Read, Term> contents;
  private final Map<Vocabulary.Read, Term> known = new HashMap<>();

  private MemoryState(FlatUnit unit, Function<Vocabulary.Read, Term> contents) {
    this.unit = unit;
    this.contents = contents;
  }

  static MemoryState atStart(FlatUnit unit) {
    return new MemoryState(unit, unit.words()::read);
  }

  /** The same term each time, also where nothing is known of it. */
  Term read(Vocabulary.Read read) {
    return known.computeIfAbsent(read, contents);
  }

  MemoryState behind(Write write) {
    return new MemoryState(unit, read -> unit.aliasing().behind(write, read, () -> read(read)));
  }

  /** This one where a condition holds, else the other. */
  MemoryState or(Term condition, MemoryState other) {
    return this == other
        ? this
        : new MemoryState(
            unit, read -> unit.words().terms().ite(condition, read(read), other.read(read)));
  }
}
