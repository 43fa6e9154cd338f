package org.farkas.jvm.search;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import org.farkas.evolve.Evaluation;
import org.farkas.jvm.agent.Messages;
import org.farkas.jvm.generate.Component;
import org.farkas.jvm.generate.DomainVectors;
import org.farkas.jvm.generate.GuidedChoices;
import org.farkas.jvm.generate.JtExpertChoices;
import org.farkas.jvm.generate.Mutator;
import org.farkas.jvm.sequence.Catalog;
import org.farkas.jvm.sequence.Sequence;
import org.farkas.jvm.sequence.Step;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * JTExpert's random search: each round makes one candidate for each uncovered branch. Sakti, Pesant
 * and Guéhéneuc, "Instance Generator and Problem Representation to Improve Object Oriented Code
 * Coverage" (2015).
 *
 * <p>Unlike in the thesis, half of the candidates for an exception are mutations of the closest
 * one.
 */
@NullMarked
final class JtExpert {
  private static final int MAX_ATTEMPTS = 3;

  private static final int BATCH = 32;

  private final Goals goals;
  private final JtExpertChoices choices;
  private final DomainVectors vectors;
  private final Mutator mutator;
  private final Map<Integer, Evaluation<Candidate>> closest = new HashMap<>();
  private final Function<List<Candidate>, List<Evaluation<Candidate>>> runner;

  JtExpert(
      Catalog catalog,
      Goals goals,
      Set<Component> components,
      RandomGenerator random,
      Function<List<Candidate>, List<Evaluation<Candidate>>> runner) {
    this.goals = goals;
    this.choices = new JtExpertChoices(catalog, components, random);
    this.vectors = new DomainVectors(catalog, choices, components);
    this.mutator = new Mutator(catalog, new GuidedChoices(catalog, random));
    this.runner = runner;
  }

  /** One round over the goals, in random order; {@code open} shrinks meanwhile. */
  void round(BitSet open, BooleanSupplier stop) {
    List<Integer> waiting = new ArrayList<>(open.stream().boxed().toList());
    Collections.shuffle(waiting, choices.random());
    for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
      List<Integer> again = new ArrayList<>();
      for (int from = 0; from < waiting.size() && !stop.getAsBoolean(); from += BATCH) {
        List<Integer> batch = waiting.stream().skip(from).limit(BATCH).filter(open::get).toList();
        List<Candidate> tests =
            batch.stream()
                .takeWhile(_ -> !stop.getAsBoolean())
                .map(goal -> new Candidate(candidate(goal), null))
                .toList();
        List<Evaluation<Candidate>> runs = runner.apply(tests);
        runs.forEach(this::keepIfClosest);
        for (int i = 0; i < tests.size(); i++) {
          if (!instantiates(tests.get(i).sequence(), runs.get(i).test().result())) {
            again.add(batch.get(i));
          }
        }
      }
      waiting = again;
    }
  }

  private Sequence candidate(int goal) {
    Evaluation<Candidate> parent = closest.get(goal);
    if (parent == null || choices.random().nextBoolean()) {
      return vectors.candidate(goals.method(goal));
    }
    Messages.Comparison hint = goals.comparison(parent.test(), goal).orElse(null);
    return mutator.mutate(parent.test().sequence(), goals.method(goal), hint);
  }

  private void keepIfClosest(Evaluation<Candidate> run) {
    for (int goal : run.distances().keySet()) {
      if (goals.isEscape(goal)) {
        Comparator<Evaluation<Candidate>> closer =
            Comparator.<Evaluation<Candidate>>comparingDouble(each -> each.distance(goal))
                .thenComparingInt(Evaluation::cost);
        closest.merge(goal, run, BinaryOperator.minBy(closer));
      }
    }
  }

  /** Updates the costs of a candidate's means, and says whether all its instances could be made. */
  private boolean instantiates(Sequence candidate, Messages.@Nullable Result result) {
    if (result == null) {
      return true;
    }
    Set<Integer> instances =
        candidate.steps().stream().flatMap(step -> step.uses().boxed()).collect(Collectors.toSet());
    for (int i = 0; i < candidate.size() && i <= result.completed(); i++) {
      Step step = candidate.steps().get(i);
      if (instances.contains(step.id()) && !result.present().get(i)) {
        choices.failed(step.operation());
        return false;
      }
      if (instances.contains(step.id())) {
        choices.succeeded(step.operation());
      }
    }
    return true;
  }
}
