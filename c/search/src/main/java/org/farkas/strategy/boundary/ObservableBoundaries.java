package org.farkas.strategy.boundary;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.farkas.criteria.Ledger;
import org.farkas.criteria.Target;
import org.farkas.exec.machine.ConcreteRun;
import org.farkas.search.Candidate;
import org.farkas.search.UnitTask;
import org.farkas.search.confirm.BoundaryMutants;
import org.farkas.search.confirm.Confirmer;
import org.farkas.search.confirm.RunComparison;
import org.farkas.source.CType;
import org.farkas.testcase.ContractWalk;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.ObjectValue;
import org.farkas.testcase.ScalarCell;
import org.farkas.trace.TraceReader;
import org.jspecify.annotations.NullMarked;

/**
 * After the search, looks for a test of each covered boundary that kills the boundary's mutant, and
 * tells the ledger to prefer it. It tries the tests that there are, then crosses them with other
 * tests and changes single numbers.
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
  private final Map<Integer, ConcreteRun> runs = new HashMap<>();
  private final Map<Target, List<InputVector>> parents = new LinkedHashMap<>();

  private ObservableBoundaries(UnitTask task, Confirmer confirmer) {
    this.task = task;
    this.confirmer = confirmer;
    this.ledger = task.ledger();

    this.mutants = new BoundaryMutants(task);
    this.reader = new TraceReader(task.source());
    this.random = new SplittableRandom(task.seed());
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
    if (!covering.isEmpty()) {
      parents.put(target, new ArrayList<>(covering.stream().map(Candidate::inputs).toList()));
    }
    covering.stream()
        .takeWhile(_ -> !task.budget().exhausted())
        .forEach(each -> judge(target, each));
  }

  private void judge(Target target, Candidate test) {
    ConcreteRun run = runs.computeIfAbsent(test.number(), _ -> mutants.run(test.inputs()));
    if (test.clean() && mutants.killed(target, test.inputs(), run)) {
      ledger.prefer(target, test.number());
      parents.remove(target);
    }
  }

  private void vary(Target target) {
    List<InputVector> own = parents.get(target);
    if (own == null) {
      return;
    }
    List<Candidate> all = confirmer.candidates();
    InputVector child =
        crossed(own.get(random.nextInt(own.size())), all.get(random.nextInt(all.size())).inputs());
    if (!ContractWalk.keeps(child, task.options()) || !confirmer.meant(child)) {
      return;
    }
    ConcreteRun run = mutants.run(child);
    if (!RunComparison.isClean(run.end())
        || !ledger.satisfiedBy(reader.read(run.trace())).contains(target)) {
      return;
    }
    own.add(child);
    if (mutants.killed(target, child, run)) {
      confirmer.keep(child);
      List<Candidate> now = confirmer.candidates();
      mutants.prefer(ledger, now.subList(all.size(), now.size()));
      parents.keySet().removeIf(each -> ledger.prefers(each, all.size()));
    }
  }

  /** Changes some numbers: most become those of the other test, the rest small ones. */
  private InputVector crossed(InputVector parent, InputVector other) {
    double share = random.nextDouble(0.1, 0.9);
    InputVector child = parent;
    for (int id = 0; id < parent.objectCount(); id++) {
      InputObject object = parent.object(id);
      if (!varies(object)) {
        continue;
      }
      boolean alike = id < other.objectCount() && other.object(id).equals(object);
      byte[] bytes = parent.values().get(id).bytes();
      List<ScalarCell> cells = ScalarCell.of(object);
      for (ScalarCell cell :
          cells.subList(0, Math.max(0, cells.size() - (object.terminated() ? 1 : 0)))) {
        if (random.nextDouble() < share
            && object.slots().stream()
                .noneMatch(slot -> slot.hides(cell, parent.values().get(object.id())))) {
          cell.put(
              bytes,
              alike && random.nextInt(4) > 0 ? cell.get(other.values().get(id)) : small(cell));
        }
      }
      child = child.with(object, new ObjectValue(bytes, parent.values().get(id).pointers()));
    }
    return child;
  }

  private static boolean varies(InputObject object) {
    return !object.holdsInput()
        && object.sizeBytes() <= 4096
        && (object.origin() instanceof InputObject.Parameter
            || object.origin() instanceof InputObject.Pointee
            || object.origin() instanceof InputObject.Global
            || object.origin() instanceof InputObject.StubResult);
  }

  private long small(ScalarCell cell) {
    int value = random.nextBoolean() ? random.nextInt(-2, 6) : random.nextInt(-200, 2000);
    if (cell.type() instanceof CType.Floating) {
      return cell.bitWidth() == Float.SIZE
          ? Integer.toUnsignedLong(Float.floatToIntBits(value / 2f))
          : Double.doubleToLongBits(value / 2.0);
    }
    return cell.valueBits() >= Long.SIZE ? value : value & ((1L << cell.valueBits()) - 1);
  }
}
