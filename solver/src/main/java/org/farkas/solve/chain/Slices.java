package org.farkas.solve.chain;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import org.farkas.expr.Footprints;
import org.farkas.expr.Term;

/** Parts of queries that share no variable with the rest. */
public final class Slices {
  private Slices() {}

  /** Constraints that hang together, by their positions, and their variables. */
  private record Part(BitSet constraints, BitSet variables) {}

  /** The constraints that hang together with the last one, in their order. */
  public static List<Term> ofLast(List<Term> constraints, Footprints footprints) {
    List<BitSet> variables = constraints.stream().map(footprints::variableNumbers).toList();
    BitSet reached = variables.getLast();
    BitSet taken = new BitSet();
    taken.set(constraints.size() - 1);
    for (int before = 0; before < reached.cardinality(); ) {
      before = reached.cardinality();
      for (int i = constraints.size() - 2; i >= 0; i--) {
        if (!taken.get(i) && reached.intersects(variables.get(i))) {
          taken.set(i);
          reached.or(variables.get(i));
        }
      }
    }
    return taken.stream().mapToObj(constraints::get).toList();
  }

  /** All parts, ordered by their first constraints. */
  static List<List<Term>> all(List<Term> constraints, Footprints footprints) {
    List<Part> parts = new ArrayList<>();
    BitSet seen = new BitSet();
    for (int i = 0; i < constraints.size(); i++) {
      Part joined = new Part(new BitSet(), footprints.variableNumbers(constraints.get(i)));
      joined.constraints().set(i);
      BitSet shared = (BitSet) joined.variables().clone();
      shared.and(seen);
      // A constraint is mostly about what the ones just before it are about.
      for (int k = parts.size() - 1; !shared.isEmpty(); k--) {
        if (parts.get(k).variables().intersects(shared)) {
          Part part = parts.remove(k);
          shared.andNot(part.variables());
          joined.variables().or(part.variables());
          joined.constraints().or(part.constraints());
        }
      }
      seen.or(joined.variables());
      parts.add(joined);
    }
    parts.sort(Comparator.comparingInt(part -> part.constraints().nextSetBit(0)));
    return parts.stream()
        .map(part -> part.constraints().stream().mapToObj(constraints::get).toList())
        .toList();
  }
}
