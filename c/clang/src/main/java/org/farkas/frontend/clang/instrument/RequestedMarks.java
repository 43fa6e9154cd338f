package org.farkas.frontend.clang.instrument;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.IntFunction;
import org.farkas.base.SourceSpan;
import org.farkas.model.Condition;
import org.farkas.model.Decision;
import org.farkas.model.DecisionTree;
import org.farkas.model.Evaluation;
import org.farkas.model.Probe;

/**
 * What is marked on request besides decisions. It is numbered last, so that decisions have the same
 * numbers whatever is asked for.
 */
public final class RequestedMarks {
  private final List<Decision> decisions;
  private final List<Condition> conditions;
  private final List<Site> sites;

  /** By place among the sites. */
  private final SequencedMap<Integer, Pending> pending = new LinkedHashMap<>();

  private record Pending(IntFunction<Site> site, Mark mark) {}

  /**
   * Something like a decision with one condition.
   *
   * @param negated whether its value is that of the condition, negated
   */
  public record Mark(
      Decision.Kind kind,
      String function,
      SourceSpan where,
      String text,
      String conditionText,
      boolean negated) {

    /** Adds its decision and its condition, and returns the number of the latter. */
    public int appendTo(
        List<Decision> decisions, List<Condition> conditions, Optional<Probe> probe) {
      int condition = conditions.size();
      int decision = decisions.size();
      DecisionTree leaf = new DecisionTree.Leaf(condition);
      DecisionTree tree = negated ? new DecisionTree.Not(leaf) : leaf;
      conditions.add(new Condition(condition, decision, where, conditionText, Optional.empty()));
      decisions.add(
          new Decision(
              decision,
              function,
              kind,
              where,
              text,
              tree,
              List.of(condition),
              false,
              probe,
              Evaluation.RUN_TIME));
      return condition;
    }
  }

  /** All three lists are added to. */
  RequestedMarks(List<Decision> decisions, List<Condition> conditions, List<Site> sites) {
    this.decisions = decisions;
    this.conditions = conditions;
    this.sites = sites;
  }

  /**
   * Adds a mark behind the sites so far, for outer ones come first.
   *
   * @param site by the number of its condition
   */
  void add(IntFunction<Site> site, Mark mark) {
    pending.put(sites.size(), new Pending(site, mark));
    sites.add(null); // its place
  }

  /**
   * Numbers all marks; nothing is added after that.
   *
   * @param offsets gets the offset of each, by the number of its decision
   */
  void number(Map<Integer, Integer> offsets) {
    // Entries come last, so that the other marks have the same numbers with and without them.
    pending.entrySet().stream()
        .sorted(Comparator.comparing(each -> each.getValue().mark().kind() == Decision.Kind.ENTRY))
        .forEachOrdered(
            each -> {
              int number = each.getValue().mark().appendTo(decisions, conditions, Optional.empty());
              Site site = each.getValue().site().apply(number);
              sites.set(each.getKey(), site);
              offsets.put(decisions.getLast().id(), site.start());
            });
    pending.clear();
  }
}
