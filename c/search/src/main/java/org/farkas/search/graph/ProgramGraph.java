package org.farkas.search.graph;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.farkas.base.Budget;
import org.farkas.cfg.regions.Activation;

/** All places that a unit's code leads to, with the steps between them. */
public final class ProgramGraph {
  private static final int MOST_PLACES = 40_000;

  private final Place.Code entry;
  private final Map<Place, List<Step>> out = new LinkedHashMap<>();
  private final Map<Place, List<Step>> in = new LinkedHashMap<>();

  private final List<Place.Left> left = new ArrayList<>();

  private ProgramGraph(Place.Code entry) {
    this.entry = entry;
  }

  /** The graph of a unit; empty if it is too large, or if time runs out. */
  static Optional<ProgramGraph> of(Activation activation, Segments segments, Budget budget) {
    ProgramGraph graph = new ProgramGraph(new Place.Code(activation, 0, 0));
    Deque<Place.Code> open = new ArrayDeque<>(List.of(graph.entry));
    graph.in.put(graph.entry, new ArrayList<>());
    while (!open.isEmpty()) {
      Place.Code place = open.remove();
      List<Step> steps = segments.from(place);
      graph.out.put(place, steps);
      for (Step step : steps) {
        if (!graph.in.containsKey(step.to())) {
          graph.in.put(step.to(), new ArrayList<>());
          switch (step.to()) {
            case Place.Code next -> open.add(next);
            case Place.Left end -> graph.left.add(end);
            case Place.Label _, Place.Accepted _ -> {}
          }
        }
        graph.in.get(step.to()).add(step);
      }
      if (graph.in.size() > MOST_PLACES || budget.over()) {
        return Optional.empty();
      }
    }
    return Optional.of(graph);
  }

  public Place.Code entry() {
    return entry;
  }

  /** All places. */
  public List<Place> places() {
    return List.copyOf(in.keySet());
  }

  /** The places where ways are left. */
  public List<Place.Left> left() {
    return left;
  }

  /** The number of places. */
  public int size() {
    return in.size();
  }

  public boolean contains(Place place) {
    return in.containsKey(place);
  }

  public List<Step> from(Place place) {
    return out.getOrDefault(place, List.of());
  }

  public List<Step> to(Place place) {
    return in.getOrDefault(place, List.of());
  }
}
