package org.farkas.criteria;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.farkas.model.Decision;
import org.farkas.model.DecisionModel;
import org.farkas.model.Mutant;

/**
 * Several criteria in one run: one search over the union of what they ask for. A target that two of
 * them share stands once.
 */
record CriteriaUnion(List<Criterion> parts) implements Criterion {
  CriteriaUnion {
    parts = List.copyOf(parts);
  }

  @Override
  public String name() {
    return parts.stream().map(Criterion::name).collect(Collectors.joining(","));
  }

  @Override
  public List<Target> targets(DecisionModel source, Set<String> functions) {
    return union(part -> part.targets(source, functions));
  }

  @Override
  public List<Target> auxiliary(DecisionModel source, Set<String> functions) {
    List<Target> result = new ArrayList<>(union(part -> part.auxiliary(source, functions)));
    result.removeAll(targets(source, functions));
    return List.copyOf(result);
  }

  @Override
  public List<PairTarget> pairs(DecisionModel source, Set<String> functions) {
    return parts.stream().flatMap(part -> part.pairs(source, functions).stream()).toList();
  }

  @Override
  public List<Mutant> mutants(DecisionModel source, Set<String> functions) {
    return parts.stream().flatMap(part -> part.mutants(source, functions).stream()).toList();
  }

  @Override
  public Set<Decision.Kind> onRequest() {
    return parts.stream().flatMap(part -> part.onRequest().stream()).collect(Collectors.toSet());
  }

  private List<Target> union(Function<Criterion, List<Target>> of) {
    return parts.stream()
        .map(of)
        .flatMap(Collection::stream)
        .distinct()
        .sorted(Comparator.comparing(Target::where))
        .toList();
  }
}
