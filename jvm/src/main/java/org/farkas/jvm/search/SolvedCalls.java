package org.farkas.jvm.search;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.farkas.evolve.Variation;
import org.farkas.jvm.relaxed.Arguments;
import org.farkas.jvm.sequence.Catalog;
import org.jspecify.annotations.NullMarked;

/** Makes tests of the arguments that the prover suggests. */
@NullMarked
record SolvedCalls(Catalog catalog, Goals goals, Variation<Candidate> variation) {
  /** The receiver and the other arguments are random, so each solution gets several tests. */
  private static final int TESTS_PER_SOLUTION = 5;

  /** Tests for the goals whose methods a test can call directly. */
  List<Candidate> of(Map<Integer, Arguments> solutions) {
    List<Candidate> tests = new ArrayList<>();
    solutions.forEach(
        (goal, arguments) -> {
          for (int i = 0; i < TESTS_PER_SOLUTION; i++) {
            DirectCall.last(catalog, variation.create(goal).sequence(), goals.method(goal))
                .ifPresent(call -> tests.add(new Candidate(call.with(arguments), null)));
          }
        });
    return tests;
  }
}
