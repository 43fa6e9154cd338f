package org.farkas.evolve.algorithms;

import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * A local search. It optimises one gene after the other, repeats their joint move, and tries
 * Newton's method. Where that is slow, it follows the valley: it forces a step of one gene, lets
 * the other genes repair the damage, and extrapolates from the repaired points.
 */
@NullMarked
final class Descent {
  /** A repair may follow a valley itself, so valleys can span three genes. */
  private static final int MAX_FROZEN = 2;

  private static final int MAX_SWEEPS = 500;
  private static final int MAX_REPAIR_SWEEPS = 3;
  private static final int IDLE_SWEEPS = 4;
  private static final int MAX_VALLEY_STEPS = 16;
  private static final int IDLE_VALLEY_STEPS = 3;

  /** The fractions to which a distance must fall for progress, and for good progress. */
  private static final double PROGRESS = 0.99;

  private static final double GOOD_PROGRESS = 0.25;

  private final Subproblem problem;
  private final SearchRun run;

  Descent(SearchRun run) {
    this(new Subproblem(run));
  }

  private Descent(Subproblem problem) {
    this.problem = problem;
    this.run = problem.run();
  }

  /** The best individual found from a start. */
  Individual from(Individual start) {
    boolean repair = problem.isRepair();
    int sweeps = repair ? MAX_REPAIR_SWEEPS : MAX_SWEEPS;
    int patience = repair ? 1 : IDLE_SWEEPS;
    Individual current = problem.view(start);
    BitSet moved = new BitSet();
    for (int idle = 0; sweeps > 0 && idle < patience && !problem.endsAt(current); sweeps--) {
      Individual before = current;
      List<Integer> genes = problem.promisingGenes(current);
      current = PatternMove.best(sweep(current, genes), before, problem);
      // However little it gains, a gene that improves for the first time may open the next one.
      boolean novel = addChanges(before, current, moved);
      if (!repair && !problem.endsAt(current) && (sweeps == MAX_SWEEPS || !novel)) {
        current = polished(current, NewtonMove.from(current, problem));
      }
      if (!novel && !current.advancesOn(before, GOOD_PROGRESS) && mayFollowValley(current, genes)) {
        current = followValley(current, any(genes));
      }
      if (!repair) {
        current =
            problem.evaluate(run.solved(current).stream().toList()).stream()
                .reduce(current, Individual::orFitter);
      }
      idle = novel || current.advancesOn(before, PROGRESS) ? 0 : idle + 1;
    }
    return current;
  }

  /** Adds the genes in which two individuals differ to a set, and says whether it grew. */
  private static boolean addChanges(Individual before, Individual after, BitSet genes) {
    int known = genes.cardinality();
    for (int gene = 0; gene < before.values().length; gene++) {
      if (before.value(gene) != after.value(gene)) {
        genes.set(gene);
      }
    }
    return genes.cardinality() > known;
  }

  private Individual sweep(Individual start, List<Integer> genes) {
    Individual current = start;
    for (int gene : genes) {
      if (!problem.endsAt(current) && !run.influence().isOptimal(current, gene)) {
        current = LineSearch.along(gene, current, problem);
      }
    }
    return current;
  }

  private boolean mayFollowValley(Individual current, List<Integer> genes) {
    int frozen = problem.frozen().cardinality();
    return frozen < MAX_FROZEN
        && run.influence().relevantGenes().length - frozen > 1
        && !genes.isEmpty()
        && !problem.endsAt(current);
  }

  private Individual followValley(Individual start, int gene) {
    List<Integer> branches =
        Arrays.stream(run.influence().branchesOf(gene))
            .filter(each -> start.distance(each) > 0 && Double.isFinite(start.distance(each)))
            .boxed()
            .toList();
    if (branches.isEmpty()) {
      return start;
    }
    int branch = any(branches);
    Optional<Individual> step = forcedStep(start, gene, branch);
    if (step.isEmpty()) {
      return start;
    }
    // The walls of the valley are satisfied branches, or else the failing ones themselves.
    BitSet broken = step.get().failing();
    broken.andNot(start.failing());
    Descent repair =
        new Descent(problem.without(broken.isEmpty() ? broken : start.failing(), gene));
    Individual repaired = problem.view(repair.from(step.get()));
    return repaired.distance(branch) < start.distance(branch)
        ? extrapolate(repaired, start, branch, repair)
        : extrapolate(start, repaired, branch, repair);
  }

  /** A step of a gene that changes a branch's distance as far as it can, or else moderately. */
  private Optional<Individual> forcedStep(Individual start, int gene, int branch) {
    double distance = start.distance(branch);
    List<Individual> steps =
        problem
            .evaluate(
                start, gene, LineSearch.steps(start.value(gene), run.domain(gene), run.random()))
            .stream()
            .filter(step -> step.value(gene) != start.value(gene))
            .toList();
    List<Individual> moderate =
        steps.stream()
            .filter(step -> step.distance(branch) < 4 * distance)
            .filter(step -> Math.abs(step.distance(branch) - distance) > distance * (1 - PROGRESS))
            .toList();
    if (moderate.isEmpty()) {
      return steps.isEmpty() ? Optional.empty() : Optional.of(any(steps));
    }
    return run.random().nextInt(3) == 0
        ? moderate.stream().min(Comparator.comparingDouble(step -> step.distance(branch)))
        : Optional.of(any(moderate));
  }

  /**
   * The secant method along the valley, from two of its points; the first is nearer to the goal.
   */
  private Individual extrapolate(Individual first, Individual second, int branch, Descent repair) {
    Individual near = first;
    Individual far = second;
    Individual best = PatternMove.best(near, far, problem).orFitter(far);
    int idle = 0;
    for (int i = 0;
        i < MAX_VALLEY_STEPS && idle < IDLE_VALLEY_STEPS && !problem.endsAt(best);
        i++) {
      double factor = Math.scalb(PatternMove.root(near, far, branch), -2 * idle);
      if (factor == 0 || !Double.isFinite(factor)) {
        break;
      }
      idle++;
      for (Individual predicted :
          problem.evaluate(List.of(PatternMove.point(near, far, factor, run)))) {
        Individual corrected = problem.view(repair.from(predicted));
        best = best.orFitter(corrected);
        if (corrected.distance(branch) < near.distance(branch) * PROGRESS) {
          far = near;
          near = corrected;
          idle = 0;
        }
      }
    }
    return polished(best, near);
  }

  /** The fitter of two. A rival that has missed by a rounding error may only need another sweep. */
  private Individual polished(Individual best, Individual rival) {
    return best.isFitterThan(rival) && !problem.endsAt(best)
        ? best.orFitter(sweep(rival, problem.promisingGenes(rival)))
        : best.orFitter(rival);
  }

  private <E> E any(List<E> list) {
    return list.get(run.random().nextInt(list.size()));
  }
}
