package org.farkas.proof.ranges;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.farkas.certificate.Certificate;
import org.farkas.certificate.NecessaryMarks;
import org.farkas.cfg.CallGraph;
import org.farkas.cfg.CallSiteConstants;
import org.farkas.criteria.Target;
import org.farkas.expr.TermContext;
import org.farkas.ir.Function;
import org.farkas.ir.MarkCall;
import org.farkas.proof.query.Refutations;
import org.farkas.proof.query.Unit;
import org.farkas.proof.value.Data;
import org.farkas.proof.value.Unrepresented;

/**
 * Targets that the regions of a certificate exclude, function by function: none of those in which
 * marks stand that a target needs passes any of them.
 */
public final class RegionProof {
  private final Unit unit;
  private final Certificate.Intervals argument;
  private final TermContext terms;
  private final Data data;
  private final CallSiteConstants constants;
  private final Refutations refutations;

  /** By marks, the names of the functions in which they stand. */
  private final Map<MarkCall, Set<String>> places = new HashMap<>();

  public RegionProof(
      Unit unit,
      Certificate.Intervals argument,
      CallSiteConstants constants,
      TermContext terms,
      Refutations refutations) {
    this.constants = constants;
    this.unit = unit;
    this.argument = argument;
    this.terms = terms;
    this.data = new Data(terms, unit.module().pointerBytes());
    this.refutations = refutations;
    Set<String> reached =
        CallGraph.of(unit.module()).reachableFrom(List.of(unit.function().name()));
    for (Function function : unit.module().functions().values()) {
      // The instances of a C++ template share their marks, and a unit may run only some of them.
      if (function.name().startsWith("_Z") && !reached.contains(function.name())) {
        continue;
      }
      function
          .instructions()
          .flatMap(each -> MarkCall.of(each).stream())
          .forEach(
              mark ->
                  places.computeIfAbsent(mark, _ -> new LinkedHashSet<>()).add(function.name()));
    }
  }

  /** Those of the targets that are shown to be infeasible. */
  public List<Target> shown(List<Target> targets) {
    List<RegionCheck.Goal> open = new ArrayList<>();
    for (Target target : targets) {
      for (Set<MarkCall> marks : NecessaryMarks.of(unit.source(), target.label())) {
        if (functionsWith(marks).stream().anyMatch(this::listed)) {
          open.add(new RegionCheck.Goal(target, marks));
        }
      }
    }
    for (Function function : unit.module().functions().values()) {
      List<RegionCheck.Goal> here =
          open.stream()
              .filter(goal -> functionsWith(goal.marks()).contains(function.name()))
              .toList();
      if (!here.isEmpty()) {
        open.removeAll(here);
        open.addAll(shown(function, here));
      }
    }
    Set<Target> shown = new LinkedHashSet<>();
    open.forEach(goal -> shown.add(goal.target()));
    return List.copyOf(shown);
  }

  private List<RegionCheck.Goal> shown(Function function, List<RegionCheck.Goal> goals) {
    if (!listed(function.name()) || unit.source().compilerChoices().ofTypes(function.name())) {
      return List.of();
    }
    Regions regions = Regions.of(terms, function.name(), argument);
    try {

      return new RegionCheck(
              unit.source(), function, constants.parametersOf(function), regions, data, refutations)
          .shown(goals);
    } catch (Unrepresented e) {
      return List.of();
    }
  }

  /** Whether the certificate speaks of a function's own activations, by themselves. */
  private boolean listed(String function) {
    return argument.ranges().stream().anyMatch(at -> at.function().equals(function));
  }

  private Set<String> functionsWith(Set<MarkCall> marks) {
    Set<String> result = new LinkedHashSet<>();
    marks.forEach(mark -> result.addAll(places.getOrDefault(mark, Set.of())));
    return result;
  }
}
