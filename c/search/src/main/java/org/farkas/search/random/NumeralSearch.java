package org.farkas.search.random;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.farkas.base.Budget;
import org.farkas.exec.library.LibraryNames;
import org.farkas.exec.machine.Alternative;
import org.farkas.exec.machine.InputModels;
import org.farkas.exec.machine.Machine;
import org.farkas.exec.machine.PathConstraint;
import org.farkas.exec.machine.State;
import org.farkas.exec.machine.StepResult;
import org.farkas.expr.TermContext;
import org.farkas.expr.eval.Evaluator;
import org.farkas.expr.simplify.Simplifications;
import org.farkas.ir.CodePoint;
import org.farkas.search.Effort;
import org.farkas.search.UnitTask;
import org.farkas.search.confirm.Confirmer;
import org.farkas.search.entry.UnitEntrance;
import org.farkas.search.spi.Search;
import org.farkas.solve.Answer;
import org.farkas.solve.Solver;
import org.farkas.solve.chain.SolverStatistics;
import org.farkas.testcase.InputLayout;
import org.farkas.testcase.InputVector;

/**
 * Solves for the numbers in a text that the unit converts by {@code scanf}, {@code strtol} or their
 * like. Other searches drown in the ways to spell several numbers: blanks, signs and lengths of
 * each. This one starts from well-formed texts ({@link NumeralTexts}), keeps their spelling, and
 * negates only decisions outside the conversions (P. Godefroid, M. Levin, D. Molnar, "Automated
 * whitebox fuzz testing", NDSS 2008). It proves nothing.
 */
public final class NumeralSearch implements Search {
  private static final Pattern CONVERSION =
      Pattern.compile("v?[fs]?scanf|ato(i|ll?)|strto(u?ll?|[iu]max)");
  private static final int FRUITLESS_TEXTS = 100;
  private static final int QUERIES_PER_TEXT = 24;
  private static final long QUERY_MILLIS = 200;
  private static final long PATH_MILLIS = 250;

  /** A path that takes longer counts as so many fruitless texts: the unit does more than parse. */
  private static final int SLOW_PATH_TEXTS = 34;

  private static final long INSTRUCTIONS_PER_STEP = 100_000;

  private final UnitTask task;
  private final Confirmer confirmer;
  private final SolverStatistics statistics;
  private final Set<String> conversions;

  /** Made in the first turn, which most units never need. */
  private Optional<Walk> walk = Optional.empty();

  private int fruitless;
  private long states;
  private long instructions;

  public NumeralSearch(UnitTask task, Confirmer confirmer, SolverStatistics statistics) {
    this.task = task;
    this.confirmer = confirmer;
    this.statistics = statistics;
    this.conversions =
        task.functions().stream()
            .filter(name -> CONVERSION.matcher(LibraryNames.spelled(name)).matches())
            .collect(Collectors.toSet());
  }

  @Override
  public boolean advance(Budget budget) {
    while (!conversions.isEmpty() && fruitless < FRUITLESS_TEXTS) {
      if (budget.exhausted() || task.ledger().undecided().isEmpty()) {
        return true;
      }
      walk = walk.or(() -> Optional.of(new Walk()));
      walk.orElseThrow().step();
    }
    return false;
  }

  /** The paths around one text after another. */
  private final class Walk {
    private final TermContext terms = Simplifications.newContext();
    private final Machine machine = task.machine(terms);
    private final Solver solver = task.solvers().open(terms, statistics);
    private final NumeralTexts texts = new NumeralTexts(task);
    private final Map<InputLayout, UnitEntrance> entrances = new HashMap<>();

    /** Sides that are left to try for the current text. */
    private final List<Alternative> sides = new ArrayList<>();

    /** How often a side that leads there was tried for it; the rarest is next. */
    private final Map<CodePoint, Integer> tried = new HashMap<>();

    private int queries;

    void step() {
      if (sides.isEmpty() || queries >= QUERIES_PER_TEXT) {
        sides.clear();
        tried.clear();
        queries = 0;
        fruitless++;
        texts.next(confirmer.candidates()).ifPresent(this::start);
      } else {
        negate(
            Collections.min(
                sides.reversed(),
                Comparator.comparing(side -> tried.getOrDefault(side.target(), 0))));
      }
    }

    private void start(InputVector inputs) {
      State state =
          entrances
              .computeIfAbsent(
                  inputs.layout(),
                  layout -> UnitEntrance.of(task, machine, layout, false, terms, solver))
              .at(InputModels.of(terms, inputs));
      if (isAllowed(state)) {
        follow(state);
      }
    }

    private void negate(Alternative side) {
      sides.remove(side);
      tried.merge(side.target(), 1, Integer::sum);
      queries++;
      if (solver.check(side.query(task.budget().work(QUERY_MILLIS))) instanceof Answer.Sat sat) {
        follow(side.resume(side.model().overriddenBy(sat.model())));
      }
    }

    private void follow(State state) {
      long before = state.instructions();
      Budget time = task.budget().slice(PATH_MILLIS);
      while (!time.exhausted()
          && machine.run(state, INSTRUCTIONS_PER_STEP) instanceof StepResult.Forked forked) {
        forked.alternatives().stream().filter(this::keepsSpelling).forEach(sides::add);
        time.spend(Effort.STRAND_NANOS);
      }
      states++;
      instructions += state.instructions() - before;
      task.budget().spend((state.instructions() - before) * Effort.INSTRUCTION_NANOS);
      if (time.exhausted()) {
        fruitless += SLOW_PATH_TEXTS;
        sides.clear();
      } else if (!isAllowed(state)) {
        sides.clear();
      } else if (confirmer.confirm(state.inputs(state.model()))) {
        fruitless = 0;
        queries = 0;
      }
    }

    /** A guessed text may break the contract, or be too long for a stream that is opened later. */
    private static boolean isAllowed(State state) {
      return new Evaluator(state.model())
          .holdAll(state.pathCondition().stream().map(PathConstraint::term).toList());
    }

    private boolean keepsSpelling(Alternative side) {
      return side.kind() == Alternative.Kind.BRANCH
          && side.stack().stream().noneMatch(frame -> conversions.contains(frame.function()));
    }
  }

  @Override
  public long states() {
    return states;
  }

  @Override
  public long instructions() {
    return instructions;
  }

  @Override
  public void close() {
    walk.ifPresent(each -> each.solver.close());
  }
}
