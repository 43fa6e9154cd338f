package org.farkas.rows;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * The buffers and numbers that the library only writes. A search fills them with any data, and a
 * caller would not.
 */
@NullMarked
final class Outputs {
  private static final int TRIALS = 8;

  /** With its buffer cleared, a list keeps this share of its goals, unless that is an input. */
  private static final double KEPT_GOALS = 0.8;

  private final List<Signature> signatures;

  /** By operation and position. */
  private final Set<Place> places = new HashSet<>();

  private Outputs(List<Signature> signatures) {
    this.signatures = signatures;
  }

  /** An argument is an output if runs with and without a value in it have the same results. */
  static Outputs of(Subject subject, List<List<Step>> found, long millis) {
    Outputs outputs = new Outputs(subject.signatures());
    Map<Place, Integer> counts = new HashMap<>();
    List<Place> owners = new ArrayList<>();
    List<List<Step>> batch = new ArrayList<>();
    for (List<Step> steps : found.reversed()) {
      for (Step step : Steps.calls(steps)) {
        for (int i = 0; i < step.arguments().size(); i++) {
          Place place = new Place(step.operation(), i);
          if (outputs.mayBeOutput(step, i) && counts.merge(place, 1, Integer::sum) <= TRIALS) {
            Argument empty = outputs.cleared(step, i);
            Argument full =
                outputs.parameter(step, i).isCell() ? empty.withValue(5) : empty.withData("x");
            owners.add(place);
            batch.add(steps);
            batch.add(Steps.with(steps, step.with(i, empty)));
            batch.add(Steps.with(steps, step.with(i, full)));
          }
        }
      }
    }

    List<Optional<Probe>> probes = subject.probe(batch, millis);
    Map<Place, Integer> votes = new HashMap<>();
    for (int i = 0; i < owners.size(); i++) {
      List<Probe> three =
          probes.subList(3 * i, 3 * i + 3).stream().flatMap(Optional::stream).toList();
      if (three.size() == 3) {
        boolean isIgnored =
            three.get(1).textHash() == three.get(2).textHash()
                && three.get(1).goals().size() >= KEPT_GOALS * three.get(0).goals().size();
        votes.merge(owners.get(i), isIgnored ? 1 : -3, Integer::sum);
      }
    }
    votes.keySet().stream()
        .filter(it -> votes.getOrDefault(it, 0) > 0)
        .forEach(outputs.places::add);
    return outputs;
  }

  private Signature.Parameter parameter(Step step, int position) {
    return signatures.get(step.operation()).parameters().get(position);
  }

  private boolean mayBeOutput(Step step, int position) {
    Signature.Parameter parameter = parameter(step, position);
    Argument given = step.arguments().get(position);
    return signatures.get(step.operation()).use() == Signature.Use.CALL
        && given.mode() == Argument.Mode.VALUE
        && !parameter.constant()
        && !parameter.isStream()
        && !given.array()
        && !given.hasSample()
        && !given.writable()
        && (parameter.kind() == Signature.Kind.DATA
            || (parameter.isCell() && parameter.kind() != Signature.Kind.DERIVED));
  }

  private Argument cleared(Step step, int position) {
    Argument given = step.arguments().get(position);
    return parameter(step, position).isCell()
        ? given.withValue(0)
        : given.withData("").withValue(Math.max(given.value(), Math.max(1, given.data().length())));
  }

  /** The same steps with empty outputs. Buffers keep their sizes. */
  List<Step> cleared(List<Step> steps) {
    List<Step> all = new ArrayList<>();
    for (Step step : steps) {
      Step changed = step;
      for (int i = 0; i < step.arguments().size(); i++) {
        if (places.contains(new Place(step.operation(), i)) && mayBeOutput(step, i)) {
          changed = changed.with(i, cleared(step, i));
        }
      }
      all.add(changed);
    }
    return all;
  }
}
