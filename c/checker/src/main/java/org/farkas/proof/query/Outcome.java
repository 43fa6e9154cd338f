package org.farkas.proof.query;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.farkas.criteria.Target;
import org.jspecify.annotations.NullMarked;

/**
 * The result of checking the claims of a certificate.
 *
 * @param whyNot for each target that was not shown to be infeasible, the reason
 * @param refuted the questions on whose answers the proofs rest
 */
@NullMarked
public record Outcome(Map<String, String> whyNot, List<Query> refuted) {
  /** None of the targets is shown, for one reason. */
  public static Outcome failed(List<Target> targets, String why) {
    Map<String, String> whyNot = new LinkedHashMap<>();
    targets.forEach(target -> whyNot.put(target.id(), why));
    return new Outcome(whyNot, List.of());
  }

  /** What every series of tries begins with, so that one without any try shows nothing. */
  public static Outcome untried(List<Target> targets) {
    return failed(targets, "time ran out before its query was solved");
  }

  /** Those of the targets that are not shown. */
  public List<Target> open(List<Target> targets) {
    return targets.stream().filter(each -> whyNot.containsKey(each.id())).toList();
  }

  /**
   * With what a further try at all the open targets has shown.
   *
   * @param prefix for the names of its questions
   * @param explains whether its reasons say more than those so far
   */
  public Outcome then(Outcome next, String prefix, boolean explains) {
    Map<String, String> left = new LinkedHashMap<>(explains ? next.whyNot : whyNot);
    left.keySet().retainAll(next.whyNot.keySet());
    List<Query> all = new ArrayList<>(refuted);
    if (left.size() < whyNot.size()) {
      next.refuted.forEach(query -> all.add(query.named(prefix)));
    }
    return new Outcome(left, all);
  }
}
