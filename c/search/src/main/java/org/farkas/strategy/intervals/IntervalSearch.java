package org.farkas.strategy.intervals;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.farkas.base.Budget;
import org.farkas.certificate.Certificate;
import org.farkas.certificate.NecessaryMarks;
import org.farkas.cfg.CallSiteConstants;
import org.farkas.cfg.ReturnsTwice;
import org.farkas.cfg.ranges.FunctionRanges;
import org.farkas.cfg.ranges.RangeAnalysis;
import org.farkas.criteria.Target;
import org.farkas.ir.Function;
import org.farkas.model.Assumption;
import org.farkas.search.UnitTask;
import org.farkas.search.assume.VerdictAssumptions;
import org.farkas.search.confirm.Confirmer;
import org.farkas.search.spi.Search;
import org.farkas.solve.chain.SolverStatistics;

/**
 * Proves targets infeasible by intervals and congruences of integer registers alone, function by
 * function, without any solver. Finds no tests.
 */
public final class IntervalSearch implements Search {
  private static final String ID = "intervals-1";

  /** Larger functions take seconds: they wait until other searches stall. */
  private static final int MOST_BLOCKS_AT_FIRST = 800;

  private static final long JOINS_AFTER_MILLIS = 800;

  private final UnitTask task;
  private final Confirmer confirmer;
  private Optional<Certificate> certificate = Optional.empty();

  private CallSiteConstants constants = CallSiteConstants.NONE;

  /** For a project run, in which a proof is only about the calls that its own function makes. */
  public static IntervalSearch withCallSites(
      UnitTask task, Confirmer confirmer, SolverStatistics statistics) {
    IntervalSearch search = new IntervalSearch(task, confirmer, statistics);
    if (task.function().cpp().isEmpty()) {
      search.constants =
          CallSiteConstants.of(
              task.module(), task.function().name(), task.source()::isOnlyCalledByName);
    }
    return search;
  }

  public IntervalSearch(UnitTask task, Confirmer confirmer, SolverStatistics statistics) {
    this.task = task;
    this.confirmer = confirmer;
  }

  /** Of most units it needs no more than a look, which may spare others much. */
  @Override
  public boolean goesFirst() {
    return task.functions().stream()
        .allMatch(
            name -> task.module().functions().get(name).blocks().size() <= MOST_BLOCKS_AT_FIRST);
  }

  @Override
  public long joinsAfterMillis() {
    return JOINS_AFTER_MILLIS;
  }

  @Override
  public boolean advance(Budget budget) {
    // Files have many functions, of which few hold what is undecided.
    Map<String, Optional<FunctionRanges>> ranges = new TreeMap<>();
    MarksReached reached =
        new MarksReached(
            task.module(),
            task.source(),
            function ->
                ranges.computeIfAbsent(
                    function.name(), _ -> budget.cancelled() ? Optional.empty() : known(function)));
    List<Target> infeasible = new ArrayList<>();
    for (Target target : task.ledger().undecided()) {
      boolean never =
          NecessaryMarks.of(task.source(), target.label()).stream()
              .anyMatch(marks -> reached.none(marks, target.label()));
      if (never && !confirmer.holdsInReserve(target)) {
        infeasible.add(target);
      }
    }
    if (!infeasible.isEmpty()) {
      claim(infeasible, ranges.values().stream().flatMap(Optional::stream).toList());
    }
    return !goesFirst() && task.budget().over();
  }

  /** What the user fixed is named in every certificate, also where nothing rests on it. */
  private void claim(List<Target> infeasible, List<FunctionRanges> ranges) {
    List<Assumption> assumptions =
        VerdictAssumptions.of(task).stream().filter(Assumption::namedByEveryProof).toList();
    certificate =
        Optional.of(task.certificate(ID, infeasible, IntervalCertificate.of(ranges), assumptions));
    infeasible.forEach(target -> task.ledger().markInfeasible(target, ID, assumptions));
  }

  /** What is known of a function whose instructions are all run one after the other. */
  private Optional<FunctionRanges> known(Function function) {
    boolean large = function.blocks().size() > MOST_BLOCKS_AT_FIRST;
    return task.source().compilerChoices().ofTypes(function.name())
            || ReturnsTwice.mayIn(function)
            || (large && hasProbes(function))
        ? Optional.empty()
        : RangeAnalysis.of(function, constants, () -> large && task.budget().over())
            .filter(FunctionRanges::supported);
  }

  /** Probes add many variables that keep rows apart, so the analysis would outlast the budget. */
  private boolean hasProbes(Function function) {
    return task.source().decisions().stream()
        .anyMatch(each -> each.probe().isPresent() && each.function().equals(function.name()));
  }

  @Override
  public List<Certificate> completedCertificates() {
    return certificates();
  }

  @Override
  public List<Certificate> certificates() {
    return certificate.stream().toList();
  }
}
