package org.farkas.jvm.search;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.farkas.base.Budget;
import org.farkas.evolve.Evaluation;
import org.farkas.jvm.agent.Messages;
import org.farkas.jvm.classes.MethodFacts;
import org.farkas.jvm.generate.GuidedChoices;
import org.farkas.jvm.generate.Mutator;
import org.farkas.jvm.generate.SequenceBuilder;
import org.farkas.jvm.sequence.Catalog;
import org.farkas.jvm.sequence.Operation;
import org.farkas.jvm.sequence.Sequence;
import org.jspecify.annotations.NullMarked;

/**
 * Looks for a call of a method that shows more than a plain return would. No branch need lead to
 * such a call, so the search for coverage does not aim at it.
 */
@NullMarked
public final class ResultSearch {
  private static final int BATCH = 24;

  private final ClassFitness fitness;
  private final Catalog catalog;
  private final GuidedChoices choices;
  private final Mutator mutator;
  private final List<Sequence> found;

  /** With {@code found}, the tests whose objects may have a fitting state. */
  public ResultSearch(ClassSearch search, List<Sequence> found) {
    this.fitness = search.fitness();
    this.catalog = fitness.catalog();
    this.choices = search.choices();
    this.mutator = new Mutator(catalog, choices).settingUp(true);
    this.found = found.stream().filter(it -> it.size() > 0).distinct().toList();
  }

  /** Whether a run ends with a call that returns more than null, false or zero. */
  public static boolean hasResult(Evaluation<Candidate> run) {
    Messages.Result result = run.test().result();
    return result != null
        && result.end() == Messages.End.RETURNED
        && result.telling().get(run.test().sequence().size() - 1);
  }

  /** Whether a test may end with this run, in which a method returns. */
  public static boolean returnsFrom(Evaluation<Candidate> run, Operation method) {
    Messages.Result result = run.test().result();
    return result != null
        && result.end() == Messages.End.RETURNED
        && !run.covered().isEmpty()
        && endsWith(run, method);
  }

  /** The plainest wanted run of the first round that has one. */
  public Optional<Evaluation<Candidate>> find(
      Operation method, Predicate<Evaluation<Candidate>> wanted, int rounds, Budget budget) {
    MethodFacts body = catalog.entryPoints().body(method).orElseThrow();
    List<Sequence> callers = new ArrayList<>();
    for (int round = 0; round < rounds && !budget.exhausted(); round++) {
      List<Evaluation<Candidate>> runs =
          fitness.runUnlessWasteful(
              Stream.generate(() -> next(method, body, callers)).limit(BATCH).toList());
      Optional<Evaluation<Candidate>> best =
          runs.stream()
              .sorted(Comparator.comparingInt(Evaluation::cost))
              .takeWhile(_ -> !budget.exhausted())
              .filter(wanted)
              .findFirst();
      if (best.isPresent()) {
        return best;
      }
      runs.stream()
          .filter(it -> endsWith(it, method))
          .forEach(it -> callers.add(it.test().sequence()));
    }
    return Optional.empty();
  }

  private static boolean endsWith(Evaluation<Candidate> run, Operation method) {
    Sequence test = run.test().sequence();
    return test.size() > 0 && test.steps().getLast().operation().equals(method);
  }

  private Sequence next(Operation method, MethodFacts body, List<Sequence> callers) {
    if (!callers.isEmpty() && choices.chance(0.5)) {
      return mutator.mutate(choices.any(callers), body, null);
    } else if (found.isEmpty() || choices.chance(0.5)) {
      return mutator.create(body);
    }
    Sequence start = choices.any(found);
    choices.focus(body, start);
    SequenceBuilder builder = new SequenceBuilder(catalog, choices, start, start.size());
    return builder.call(method, true).map(_ -> builder.sequence()).orElse(Sequence.EMPTY);
  }
}
