package org.farkas.strategy.strengthen;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.farkas.criteria.Ledger;
import org.farkas.criteria.Target;
import org.farkas.exec.machine.ConcreteRun;
import org.farkas.exec.machine.MutantRuns;
import org.farkas.search.Candidate;
import org.farkas.search.UnitTask;
import org.farkas.search.confirm.BoundaryMutants;
import org.farkas.search.confirm.Confirmer;
import org.farkas.search.confirm.RunComparison;
import org.farkas.testcase.ContractWalk;
import org.farkas.testcase.InputVector;
import org.farkas.trace.TraceReader;
import org.jspecify.annotations.NullMarked;

/**
 * After the search, looks for a test of each covered boundary that kills the boundary's mutant, and
 * tells the ledger to prefer it. It tries the tests that there are, and then their {@link
 * Variations}.
 */
@NullMarked
public final class ObservableBoundaries {

  private static final int MAX_JUDGED = 40;
  private static final int TRIALS_PER_ROUND = 40;
  private static final int ROUNDS = 15;

  private final UnitTask task;
  private final Confirmer confirmer;
  private final Ledger ledger;

  private final BoundaryMutants mutants;
  private final TraceReader reader;
  private final SplittableRandom random;
  private final UsedInputs used;
  private final Variations variations;
  private final Map<Integer, MutantRuns.Original> runs = new HashMap<>();
  private final Map<Target, List<MutantRuns.Original>> parents = new LinkedHashMap<>();

  private ObservableBoundaries(UnitTask task, Confirmer confirmer) {
    this.task = task;
    this.confirmer = confirmer;
    this.ledger = task.ledger();

    this.mutants = new BoundaryMutants(task);
    this.reader = new TraceReader(task.source());
    this.random = new SplittableRandom(task.seed());
    this.used = new UsedInputs(task.source());
    this.variations = new Variations(used, task, random);
  }

  /** Works within the task's budget. */
  public static void run(UnitTask task, Confirmer confirmer) {
    List<Target> targets =
        task.ledger().items().stream()
            .filter(each -> each.kind() == Target.Kind.BOUNDARY && task.ledger().covered(each))
            .toList();
    if (!targets.isEmpty()) {
      new ObservableBoundaries(task, confirmer).run(targets);
    }
  }

  private void run(List<Target> targets) {
    targets.forEach(this::judgeTests);
    for (int round = 0; round < ROUNDS; round++) {
      for (Target target : List.copyOf(parents.keySet())) {
        for (int i = 0; i < TRIALS_PER_ROUND && !task.budget().exhausted(); i++) {
          vary(target);
        }
      }
    }
  }

  private void judgeTests(Target target) {
    List<Candidate> covering =
        confirmer.candidates().reversed().stream()
            .filter(each -> each.clean() && ledger.coveredBy(each.number()).contains(target))
            .limit(MAX_JUDGED)
            .toList();
    covering.stream()
        .takeWhile(_ -> !task.budget().exhausted())
        .forEach(each -> judge(target, each));
    if (covering.stream().anyMatch(each -> ledger.prefers(target, each.number()))) {
      parents.remove(target);
    }
  }

  private void judge(Target target, Candidate test) {
    MutantRuns.Original run = runs.computeIfAbsent(test.number(), _ -> mutants.run(test.inputs()));
    parents.computeIfAbsent(target, _ -> new ArrayList<>()).add(run);
    if (mutants.killed(target, test.inputs(), run)) {
      ledger.prefer(target, test.number());
    }
  }

  private void vary(Target target) {
    List<MutantRuns.Original> own = parents.get(target);
    if (own == null) {
      return;
    }
    List<Candidate> all = confirmer.candidates();
    MutantRuns.Original parent = own.get(random.nextInt(own.size()));
    InputVector other = all.get(random.nextInt(all.size())).inputs();

    // Several conditions may hide the outcome, and another test may meet them all.
    InputVector child =
        random.nextInt(4) == 0
            ? variations.of(parent, used.cells(parent), other).inputs()
            : variations.crossed(parent.planned(), used.allCells(parent.planned()), other);
    if (!ContractWalk.keeps(child, task.options()) || !confirmer.meant(child)) {
      return;
    }
    MutantRuns.Original varied = mutants.run(child);
    ConcreteRun run = varied.run().result();
    if (!RunComparison.isClean(run.end())
        || !ledger.satisfiedBy(reader.read(run.trace())).contains(target)) {
      return;
    }
    own.add(varied);
    if (mutants.killed(target, child, varied)) {
      confirmer.keep(child);
      List<Candidate> now = confirmer.candidates();
      mutants.prefer(ledger, now.subList(all.size(), now.size()));
      parents.keySet().removeIf(each -> ledger.prefers(each, all.size()));
    }
  }
}
