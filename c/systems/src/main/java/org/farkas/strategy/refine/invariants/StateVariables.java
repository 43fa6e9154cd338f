package org.farkas.strategy.refine.invariants;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import org.farkas.expr.Term;
import org.farkas.expr.Terms;
import org.farkas.search.graph.Place;
import org.farkas.search.graph.Vocabulary;

/**
 * For each header, the registers, marks and cells of memory on which it depends how a run goes on.
 * A <em>cell</em> is a read whose address no iteration changes: {@code q->count}, not {@code a[i]}.
 */
final class StateVariables {
  private final Vocabulary words;
  private final TransitionSystem system;
  private final Map<Place, List<Transition>> iterations = new HashMap<>();
  private final Map<Place, SequencedSet<Term>> live = new HashMap<>();
  private final Deque<Use> open = new ArrayDeque<>();

  private record Use(Place header, Term variable) {}

  StateVariables(Vocabulary words, TransitionSystem system) {
    this.words = words;
    this.system = system;
    for (List<Place> nest : system.nests()) {
      List<Transition> within =
          nest.stream()
              .flatMap(header -> system.from(header).stream())
              .filter(each -> nest.contains(each.to()))
              .toList();
      for (Place header : nest) {
        iterations.put(header, within);
        live.put(header, new LinkedHashSet<>());
        uses(header, system.from(header).stream().map(Transition::guard).toList());
      }
    }
  }

  /** Carries one more use backward; false if all are known already. */
  boolean grow() {
    Use use = open.poll();
    if (use != null) {
      for (Transition each : system.to(use.header())) {
        if (!each.from().equals(system.entry())) {
          uses(each.from(), List.of(each.after(use.variable())));
        }
      }
    }
    return use != null;
  }

  private void uses(Place header, List<Term> terms) {
    for (Term variable : words.mentioned(terms)) {
      if (!live.get(header).contains(variable) && isState(header, variable)) {
        live.get(header).add(variable);
        open.add(new Use(header, variable));
      }
    }
  }

  private boolean isState(Place header, Term variable) {
    return words.lasting(variable)
        && !(words.name(variable).orElseThrow() instanceof Vocabulary.Read read
            && changes(header, read.address()));
  }

  /** Those that the code next to the header uses come first. */
  SequencedSet<Term> at(Place header) {
    return live.get(header);
  }

  /** Whether a term is about nothing else. */
  boolean describe(Place header, Term term) {
    return at(header).containsAll(Terms.variables(term));
  }

  /** The transitions between the headers of a header's nest. */
  List<Transition> iterations(Place header) {
    return iterations.get(header);
  }

  /** Whether a term may get another value in the header's nest. */
  boolean changes(Place header, Term term) {
    return iterations(header).stream().anyMatch(each -> each.after(term) != term);
  }
}
