package org.farkas.search.graph;

import java.util.Optional;
import java.util.function.UnaryOperator;
import org.farkas.cfg.regions.Region;
import org.farkas.expr.Term;

/** A change of memory; its terms are about what was before the step. */
public sealed interface Write {
  Region region();

  /** The same with other terms. */
  default Write map(UnaryOperator<Term> terms) {
    return switch (this) {
      case Span(Region region, Term address, long bytes, Optional<Term> value) ->
          new Span(region, terms.apply(address), bytes, value.map(terms));
      case Havoc havoc -> havoc;
    };
  }

  /**
   * So many bytes from an address on are written.
   *
   * @param value all of them, or one byte that each gets; empty if they may be anything
   */
  record Span(Region region, Term address, long bytes, Optional<Term> value) implements Write {}

  /** A whole region may hold anything afterwards. */
  record Havoc(Region region) implements Write {}

  /** A value of whole bytes is stored. */
  static Write stored(Region region, Term address, Term value) {
    return new Span(region, address, value.widthBits() / 8, Optional.of(value));
  }
}
