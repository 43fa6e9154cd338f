package org.farkas.strategy.refine;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.farkas.expr.Term;
import org.farkas.expr.TermContext;
import org.farkas.search.graph.Aliasing;
import org.farkas.search.graph.FlatUnit;
import org.farkas.search.graph.Place;
import org.farkas.search.graph.Preimage;
import org.farkas.search.graph.ProgramGraph;
import org.farkas.search.graph.Questions;
import org.farkas.search.graph.Step;
import org.farkas.search.graph.Vocabulary;

/**
 * What no run comes to, place by place, shown by induction over runs: no run begins there, and no
 * step from elsewhere leads there. Each set of predicates is shown relative to those before it.
 */
final class Unreachable {
  private static final long QUERY_MILLIS = 5_000;

  private final ProgramGraph graph;
  private final Vocabulary words;
  private final TermContext terms;
  private final Aliasing aliasing;
  private final Questions questions;
  private final Map<Place, List<Term>> shown = new LinkedHashMap<>();

  Unreachable(FlatUnit unit, Questions questions) {
    this.graph = unit.graph();
    this.words = unit.words();
    this.terms = words.terms();
    this.aliasing = unit.aliasing();
    this.questions = questions;
  }

  /**
   * Shows that no run comes to any of these nodes, if that is so.
   *
   * @return whether it did
   */
  boolean show(Collection<Node> nodes) {
    Map<Place, List<Term>> claimed = new LinkedHashMap<>();
    for (Node node : nodes) {
      claimed.computeIfAbsent(node.place(), _ -> new ArrayList<>()).add(node.predicate(terms));
    }

    for (Map.Entry<Place, List<Term>> claim : claimed.entrySet()) {
      Term there = terms.any(claim.getValue());
      if (claim.getKey().equals(graph.entry()) && !questions.refuted(there, QUERY_MILLIS)) {
        return false;
      }
      for (Step step : graph.to(claim.getKey())) {
        Term elsewhere =
            terms.and(
                terms.not(terms.any(claimed.getOrDefault(step.from(), List.of()))),
                known(step.from()));
        Term comes = terms.and(elsewhere, Preimage.exact(words, aliasing, step, there));
        if (!questions.refuted(comes, QUERY_MILLIS)) {
          return false;
        }
      }
    }
    claimed.forEach(
        (place, predicates) ->
            shown.computeIfAbsent(place, _ -> new ArrayList<>()).addAll(predicates));
    return true;
  }

  /** Whether no run comes to a place at all. */
  boolean whole(Place place) {
    return !graph.contains(place)
        || shown.getOrDefault(place, List.of()).stream().anyMatch(Term::isTrue);
  }

  /** What holds at a place on every run, as far as it was shown. */
  Term known(Place place) {
    return terms.not(terms.any(shown.getOrDefault(place, List.of())));
  }

  /** All that was shown, as what holds at places. */
  Map<Place, List<Term>> invariant() {
    Map<Place, List<Term>> result = new LinkedHashMap<>(shown);
    result.replaceAll((_, never) -> never.stream().map(terms::not).distinct().toList());
    return result;
  }
}
