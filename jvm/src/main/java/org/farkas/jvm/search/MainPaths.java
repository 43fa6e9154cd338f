package org.farkas.jvm.search;

import java.util.BitSet;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BinaryOperator;
import org.farkas.evolve.Evaluation;
import org.farkas.jvm.agent.Messages;
import org.farkas.jvm.agent.fakes.FakeCalls;
import org.farkas.jvm.classes.Goal;
import org.farkas.jvm.classes.MethodFacts;
import org.farkas.jvm.sequence.Catalog;
import org.farkas.jvm.sequence.Operation;
import org.farkas.jvm.sequence.Part;
import org.farkas.jvm.sequence.Sequence;
import org.farkas.jvm.sequence.Step;
import org.farkas.jvm.sequence.Usage;
import org.farkas.jvm.sequence.Value;
import org.jspecify.annotations.NullMarked;

/** Keeps for each method the successful call that shows most, with no null argument. */
@NullMarked
public final class MainPaths {
  private static final Set<String> OF_OBJECT = Set.of("equals", "hashCode", "toString", "<init>");

  private final Catalog catalog;
  private final Map<MethodFacts, BitSet> ownGoals = new HashMap<>();
  private final BitSet handlers = new BitSet();
  private final Map<Operation, Evaluation<Candidate>> best = new LinkedHashMap<>();

  MainPaths(Catalog catalog) {
    this.catalog = catalog;
    List<Goal> goals = catalog.unit().goals();
    for (int i = 0; i < goals.size(); i++) {
      ownGoals
          .computeIfAbsent(goals.get(i).method(), _ -> new BitSet())
          .set(i, goals.get(i).isBranch());
      handlers.set(i, goals.get(i).inHandler());
    }
  }

  void offer(Evaluation<Candidate> run) {
    if (succeeds(run)) {
      best.merge(
          called(run),
          run,
          BinaryOperator.maxBy(
              Comparator.comparing(ResultSearch::hasResult)
                  .thenComparingLong(this::fakeCalls)
                  .thenComparingInt(it -> branches(it).cardinality())
                  .thenComparingLong(this::readProperties)
                  .thenComparingInt(it -> -it.cost())));
    }
  }

  public Collection<Evaluation<Candidate>> tests() {
    return best.values();
  }

  /** Whether another test takes the same main path. */
  public boolean isAlike(Evaluation<Candidate> main, Evaluation<Candidate> other) {
    return succeeds(other)
        && called(other) == called(main)
        && (ResultSearch.hasResult(other) || !ResultSearch.hasResult(main))
        && branches(other).equals(branches(main))
        && fakeCalls(other) >= fakeCalls(main)
        && readProperties(other) >= readProperties(main);
  }

  private boolean succeeds(Evaluation<Candidate> run) {
    Messages.Result result = run.test().result();
    List<Step> steps = run.test().sequence().steps();
    return result != null
        && result.end() == Messages.End.RETURNED
        && !run.covered().isEmpty()
        && !run.covered().intersects(handlers)
        && !steps.isEmpty()
        && catalog
            .entryPoints()
            .body(called(run))
            .filter(it -> !it.onlyMovesFields() && !OF_OBJECT.contains(it.name()))
            .isPresent()
        && steps.stream()
                .filter(
                    it ->
                        it.operation() == called(run)
                            || catalog.fakesData(it.operation())
                            || catalog.leavesObjectEmpty(it.operation()))
                .count()
            == 1
        && !steps.getLast().arguments().contains(Value.NULL)
        && steps.getLast().uses().distinct().count() == steps.getLast().uses().count();
  }

  private static Operation called(Evaluation<Candidate> run) {
    return run.test().sequence().steps().getLast().operation();
  }

  private BitSet branches(Evaluation<Candidate> run) {
    BitSet own = (BitSet) run.covered().clone();
    own.and(
        ownGoals.getOrDefault(catalog.entryPoints().body(called(run)).orElseThrow(), new BitSet()));
    return own;
  }

  /** The properties that a test sets and its method reads. */
  private long readProperties(Evaluation<Candidate> run) {
    Usage usage = catalog.usageAround(catalog.entryPoints().body(called(run)).orElseThrow());
    Sequence test = run.test().sequence();
    return test.retaining(it -> it.operation() == called(run)).steps().stream()
        .flatMap(it -> it.parts().stream())
        .filter(it -> !it.kind().isAnswer())
        .map(Part::property)
        .distinct()
        .filter(usage::reads)
        .count();
  }

  /** The methods of collaborators that the last call uses. */
  private long fakeCalls(Evaluation<Candidate> run) {
    List<Step> steps = run.test().sequence().steps();
    return Objects.requireNonNull(run.test().result()).fakeCalls().stream()
        .filter(
            it ->
                it.firstStep() == steps.size() - 1
                    && catalog.collaborators().includes(steps.get(it.fake()).type().raw()))
        .map(FakeCalls::method)
        .distinct()
        .count();
  }
}
