package org.farkas.criteria;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.base.DiagnosticException;
import org.farkas.base.SourceSpan;
import org.farkas.criteria.mutants.ExpectedKills;
import org.farkas.criteria.pairs.Coupling;
import org.farkas.model.Assumption;
import org.farkas.model.DecisionModel;
import org.farkas.model.Evaluation;
import org.farkas.model.Mutant;
import org.farkas.model.OpenReason;
import org.farkas.model.SourceFunction;
import org.farkas.trace.DecisionRow;
import org.farkas.trace.ExistingCoverage;
import org.farkas.trace.Observations;
import org.farkas.trace.Trace;
import org.farkas.trace.TraceReader;

/**
 * The account of one unit: which test covers what, and one verdict per target. Only native traces
 * are credited, and only up to the first undefined behaviour: callers pass that prefix. Covered
 * wins over everything; a target that is covered <em>and</em> infeasible is a bug of ours and is
 * thrown as an internal diagnostic, after the test was credited. Searches may use it from several
 * threads: verdicts only ever go from open to decided. What it gives in lists and maps of tests is
 * to be read when no search runs.
 */
public final class Ledger {
  private static final Verdict NOT_TRIED =
      new Verdict.Open(new OpenReason.NotTried(""), SourceSpan.UNKNOWN);

  private static final OpenReason BY_COMPILER =
      new OpenReason.Unsupported(
          "no run reaches it, but the compiler may do so in a constant expression");

  private static final int FEW_TARGETS = 64;

  private final DecisionModel source;
  private final List<Target> targets;
  private final Set<Target> auxiliary;
  private final List<PairTarget> pairs;
  private final List<Mutant> mutants;
  private final Map<String, List<String>> criteria;
  private final TraceReader reader;
  private final TargetIndex index;
  private final Map<Target, Verdict> verdicts = new HashMap<>();
  private final Map<Target, TestNumbers> covering = new HashMap<>();
  private final Map<Integer, BitSet> positionsByTest = new HashMap<>();
  private final SequencedMap<DecisionRow, TestNumbers> rows = new LinkedHashMap<>();
  private final SortedMap<Integer, Observations> tests = new TreeMap<>();
  private final Map<Integer, Coupling> couplings = new HashMap<>();
  private final Map<Target, Set<Integer>> preferred = new HashMap<>();

  /** Open targets that need no further search, because no run reaches them. */
  private final Set<Target> leftToCompiler = new HashSet<>();

  private final ExpectedKills kills = new ExpectedKills();

  /** They are no verdicts, so all accounts that are made from one share them. */
  private final Map<Target, TargetTree> trees;

  /** Ids of pairs that were found covered, which they stay. */
  private final Set<String> coveredPairs = new HashSet<>();

  private int coveredCount;

  /** Present if the targets are those that existing tests leave. */
  private Optional<CoverageGap> gap = Optional.empty();

  private final SequencedMap<Integer, ExistingCoverage.Test> existingNames = new LinkedHashMap<>();

  /** Searches ask for it at every step; empty once something was decided. */
  private Optional<List<Target>> undecided = Optional.empty();

  private Trace lastTrace = Trace.EMPTY;
  private Observations lastObservations;

  public Ledger(DecisionModel source, List<Target> targets) {
    this(source, targets, List.of(), List.of(), List.of(), Map.of(), new ConcurrentHashMap<>());
  }

  private Ledger(
      DecisionModel source,
      List<Target> targets,
      List<Target> auxiliary,
      List<PairTarget> pairs,
      List<Mutant> mutants,
      Map<String, List<String>> criteria,
      Map<Target, TargetTree> trees) {
    this.criteria = criteria;
    this.mutants = mutants;
    this.trees = trees;
    this.source = source;
    this.targets = Stream.concat(targets.stream(), auxiliary.stream()).toList();
    this.auxiliary = Set.copyOf(auxiliary);
    this.pairs = List.copyOf(pairs);
    this.reader = new TraceReader(source);
    this.lastObservations = reader.read(lastTrace);
    this.index = new TargetIndex(source, this.targets);
  }

  /** The account of what a criterion asks for in the bodies of these functions. */
  public static Ledger of(DecisionModel source, Criterion criterion, Set<String> functions) {
    Map<String, List<String>> criteria = new HashMap<>();
    for (Criterion part : criterion.parts()) {
      if (!part.showsTargets()) {
        continue;
      }
      Stream.concat(
              part.targets(source, functions).stream().map(Target::id),
              part.pairs(source, functions).stream().map(PairTarget::id))
          .forEach(id -> criteria.computeIfAbsent(id, _ -> new ArrayList<>()).add(part.name()));
    }
    // Probes of mutants and entries come last, so that tests are ordered and named by their more
    // telling targets.
    List<Target> targets = new ArrayList<>(criterion.targets(source, functions));
    targets.sort(
        Comparator.comparing((Target target) -> target.kind() == Target.Kind.ENTRY)
            .thenComparing(target -> target.kind() == Target.Kind.MUTANT));
    return new Ledger(
        source,
        targets,
        criterion.auxiliary(source, functions),
        criterion.pairs(source, functions),
        criterion.mutants(source, functions),
        criteria,
        new ConcurrentHashMap<>());
  }

  /** An account of the same targets in which nothing is covered or decided. */
  public Ledger fresh() {
    return part(targets, pairs, gap);
  }

  /** A fresh account of some of the targets, and of the pairs in their functions. */
  public Ledger only(Collection<Target> wanted) {
    Set<String> functions =
        wanted.stream()
            .filter(auxiliary::contains)
            .map(Target::function)
            .collect(Collectors.toSet());
    return part(
        wanted, pairs.stream().filter(pair -> functions.contains(pair.function())).toList(), gap);
  }

  /** A new account of some targets and pairs. */
  private Ledger part(
      Collection<Target> some, List<PairTarget> somePairs, Optional<CoverageGap> left) {
    Ledger part =
        new Ledger(
            source,
            some.stream().filter(target -> !auxiliary.contains(target)).toList(),
            some.stream().filter(auxiliary::contains).toList(),
            somePairs,
            mutants,
            criteria,
            trees);
    part.gap = left;
    return part;
  }

  /** A fresh account of the targets and pairs that existing tests do not cover. */
  public Ledger without(ExistingCoverage existing) {
    return without(existing, Set.of());
  }

  /** The same, but library tests take no target from some functions. Reports still count them. */
  public Ledger without(ExistingCoverage existing, Set<String> direct) {
    Observations shown =
        existing.in(
            source, targets.stream().map(Target::function).collect(Collectors.toSet()), direct);
    CoverageGap left = new CoverageGap(fresh(), existing, List.copyOf(shown.rows()));
    Set<Target> covered = satisfiedBy(shown);
    List<Target> rest = targets.stream().filter(target -> !covered.contains(target)).toList();
    return part(rest, pairs.stream().filter(pair -> !left.shows(pair)).toList(), Optional.of(left));
  }

  Optional<CoverageGap> gap() {
    return gap;
  }

  /**
   * Reverses {@link #without} for a report: all targets, with these tests and verdicts, and with
   * the existing tests under negative numbers. Any other account is returned itself.
   */
  public synchronized Ledger withExistingTests() {
    if (gap.isEmpty()) {
      return this;
    }
    Ledger whole = gap.get().whole().fresh();
    for (ExistingCoverage.Test test : gap.get().existing().tests()) {
      int number = Integer.MIN_VALUE + whole.existingNames.size();
      if (test.inSuite() || !whole.satisfiedBy(test.observations()).isEmpty()) {
        whole.credit(number, test.observations());
        whole.existingNames.put(number, test);
      }
    }
    tests.forEach(whole::credit);
    whole.verdicts.putAll(verdicts);
    whole.couplings.putAll(couplings);
    return whole;
  }

  /** The tests that {@link #withExistingTests} has credited, by their numbers. */
  public SequencedMap<Integer, ExistingCoverage.Test> existingTests() {
    return Collections.unmodifiableSequencedMap(existingNames);
  }

  /** The names of the criteria that ask for an item. */
  public List<String> criteriaOf(String id) {
    return List.copyOf(criteria.getOrDefault(id, List.of()));
  }

  /**
   * What a test added.
   *
   * @param newlyCovered targets that no earlier test covered
   * @param newRows rows that no earlier test showed (of any decision in the file)
   */
  public record Credit(List<Target> newlyCovered, List<DecisionRow> newRows) {
    /** Whether the test shows anything that earlier ones don't. */
    public boolean addsSomething() {
      return !newlyCovered.isEmpty() || !newRows.isEmpty();
    }
  }

  public DecisionModel source() {
    return source;
  }

  /** All that is searched for, in the criterion's order, the auxiliary targets last. */
  public List<Target> targets() {
    return targets;
  }

  /** The targets that a suite is to cover. A result shows those that have {@link #criteriaOf}. */
  public List<Target> items() {
    return targets.stream().filter(target -> !auxiliary.contains(target)).toList();
  }

  /** What takes two rows to cover. */
  public List<PairTarget> pairs() {
    return pairs;
  }

  /** The mutants that are items of the result; none unless the criterion asks for them. */
  public List<Mutant> mutants() {
    return mutants;
  }

  /** What crediting this trace would add. */
  public synchronized Credit preview(Trace usablePrefix) {
    return preview(observations(usablePrefix));
  }

  /** What a trace shows; the same one is often asked about several times in a row, and long. */
  private Observations observations(Trace trace) {
    if (!trace.equals(lastTrace)) {
      lastObservations = reader.read(trace);
      lastTrace = trace;
    }
    return lastObservations;
  }

  private Credit preview(Observations observations) {
    List<DecisionRow> newRows = new ArrayList<>();
    for (DecisionRow row : observations.rows()) {
      if (!rows.containsKey(row)) {
        newRows.add(row);
      }
    }
    List<Target> newlyCovered = new ArrayList<>();
    for (Target target : index.satisfied(observations, newRows)) {
      if (!covered(target)) {
        newlyCovered.add(target);
      }
    }
    return new Credit(newlyCovered, newRows);
  }

  /**
   * Credits a test.
   *
   * @param test its number, not credited before
   * @param usablePrefix its native trace up to the first undefined behaviour
   * @throws DiagnosticException category INTERNAL, if it covers a target that is infeasible
   */
  public synchronized Credit credit(int test, Trace usablePrefix) {
    return credit(test, observations(usablePrefix));
  }

  /** The same for a run of which only the rows and selections are known. */
  public synchronized Credit credit(int test, Observations observations) {
    Credit credit = preview(observations);
    if (tests.putIfAbsent(test, observations) != null) {
      throw new IllegalArgumentException("test " + test + " is credited already");
    }
    for (DecisionRow row : observations.rows()) {
      rows.computeIfAbsent(row, _ -> new TestNumbers()).insert(test);
    }
    BitSet positions = index.positions(observations);
    positionsByTest.put(test, positions);
    for (int at = positions.nextSetBit(0); at >= 0; at = positions.nextSetBit(at + 1)) {
      covering.computeIfAbsent(targets.get(at), _ -> new TestNumbers()).insert(test);
    }
    undecided =
        undecided
            .filter(_ -> auxiliary.isEmpty())
            .map(before -> without(before, credit.newlyCovered()));
    coveredCount += credit.newlyCovered().size();
    for (Target target : credit.newlyCovered()) {
      if (verdicts.get(target) instanceof Verdict.Infeasible infeasible) {
        throw contradiction(target, infeasible.certificate(), test);
      }
    }
    return credit;
  }

  /**
   * Credits tests again whose inputs have changed. Together with the other tests, they must cover
   * all that was covered.
   *
   * @param traces by the numbers of the tests
   */
  public synchronized void creditAgain(Map<Integer, Trace> traces) {
    for (int test : traces.keySet()) {
      tests.remove(test).rows().forEach(row -> rows.get(row).delete(test));
      positionsByTest.remove(test).stream()
          .forEach(at -> covering.get(targets.get(at)).delete(test));
    }
    traces.forEach(this::credit);
    // A decision without pairs, such as one in the set-up of an object, needs none of its rows.
    rows.entrySet()
        .removeIf(
            row ->
                row.getValue().isEmpty()
                    && pairs.stream().noneMatch(it -> it.decision() == row.getKey().decision()));
    if (Stream.concat(rows.values().stream(), covering.values().stream()).anyMatch(Set::isEmpty)) {
      throw new IllegalArgumentException("the changed tests cover less");
    }
  }

  /** A test mostly covers a few of thousands of targets. */
  private List<Target> without(List<Target> open, List<Target> covered) {
    if (covered.size() > FEW_TARGETS) {
      return open.stream().filter(target -> !covered(target)).toList();
    }
    List<Target> rest = new ArrayList<>(open);
    for (Target each : covered) {
      int at = Collections.binarySearch(rest, each, Comparator.comparingInt(index::order));
      if (at >= 0) {
        rest.remove(at);
      }
    }
    return Collections.unmodifiableList(rest);
  }

  public synchronized boolean covered(Target target) {
    return covering.containsKey(target);
  }

  /**
   * Targets that are neither covered nor infeasible, in order. Auxiliary ones that no undecided
   * pair needs any more are left out.
   */
  public synchronized List<Target> undecided() {
    undecided = undecided.or(() -> Optional.of(listUndecided()));
    return undecided.get();
  }

  /** The pairs that are neither covered nor infeasible. */
  public synchronized List<PairTarget> openPairs() {
    List<PairTarget> open = new ArrayList<>();
    for (PairTarget pair : pairs) {
      if (!coveredPairs.contains(pair.id())) {
        switch (PairVerdicts.verdict(this, pair)) {
          case Verdict.Covered _ -> coveredPairs.add(pair.id());
          case Verdict.Open _ -> open.add(pair);
          case Verdict.Infeasible _ -> {}
        }
      }
    }
    return List.copyOf(open);
  }

  private List<Target> listUndecided() {
    List<PairTarget> open = openPairs();
    return targets.stream()
        .filter(this::open)
        .filter(target -> !auxiliary.contains(target) || needed(target, open))
        .toList();
  }

  private boolean open(Target target) {
    return !covered(target)
        && !leftToCompiler.contains(target)
        && !(verdicts.get(target) instanceof Verdict.Infeasible);
  }

  private static boolean needed(Target auxiliary, List<PairTarget> open) {
    return switch (auxiliary.label()) {
      case Label.Row label -> open.stream().anyMatch(pair -> pair.uses(label.row()));
      case Label.ConditionOutcome label ->
          open.stream().anyMatch(pair -> pair.condition() == label.condition());
      case Label.DecisionOutcome _, Label.SwitchCase _ -> true;
    };
  }

  public synchronized int coveredCount() {
    return coveredCount;
  }

  public synchronized int infeasibleCount() {
    return verdicts.isEmpty()
        ? 0
        : (int)
            targets.stream()
                .filter(
                    target ->
                        verdicts.get(target) instanceof Verdict.Infeasible && !covered(target))
                .count();
  }

  /** The verdict at this moment. */
  public synchronized Verdict verdict(Target target) {
    TestNumbers by = covering.get(target);
    if (by != null) {
      return new Verdict.Covered(by.copy());
    }
    return verdicts.getOrDefault(target, NOT_TRIED);
  }

  /**
   * Records that no input satisfies the target. It stays open if the compiler may evaluate it.
   *
   * @throws DiagnosticException category INTERNAL, if a test covers it
   */
  public synchronized void markInfeasible(
      Target target, String certificate, List<Assumption> assumptions) {
    SortedSet<Integer> by = covering.get(target);
    verdicts.put(target, new Verdict.Infeasible(certificate, assumptions));
    undecided = Optional.empty();
    if (by != null) {
      throw contradiction(target, certificate, by.first());
    }
    if (evaluation(target) == Evaluation.BOTH) {
      leftToCompiler.add(target);
      withdrawProofs(target::equals, BY_COMPILER);
    }
  }

  /**
   * Withdraws what the searches of some functions have proved about the {@code constexpr} functions
   * that they call. The compiler may call them with other arguments.
   */
  public synchronized void withdrawProofsOfConstexprCallees(List<String> units) {
    List<String> own =
        units.stream()
            .map(it -> source.function(it).flatMap(SourceFunction::template).orElse(it))
            .toList();
    withdrawProofs(
        each -> evaluation(each) == Evaluation.CONSTEXPR_FUNCTION && !own.contains(each.function()),
        BY_COMPILER);
  }

  private Evaluation evaluation(Target target) {
    return switch (target.label()) {
      case Label.SwitchCase label -> source.switches().get(label.switchId()).evaluation();
      case Label.DecisionOutcome label -> source.decisions().get(label.decision()).evaluation();
      case Label.Row label -> source.decisions().get(label.row().decision()).evaluation();
      case Label.ConditionOutcome label ->
          source
              .decisions()
              .get(source.conditions().get(label.condition()).decision())
              .evaluation();
    };
  }

  /** Makes infeasible targets open again, for a reason. */
  public synchronized void withdrawProofs(Predicate<Target> which, OpenReason reason) {
    verdicts.replaceAll(
        (target, verdict) ->
            verdict instanceof Verdict.Infeasible && which.test(target)
                ? new Verdict.Open(reason, SourceSpan.UNKNOWN)
                : verdict);
    undecided = Optional.empty();
  }

  /** Says why a target is open; the last reason given stands. Decided targets stay as they are. */
  public synchronized void markOpen(Target target, OpenReason reason, SourceSpan where) {
    if (open(target)) {
      verdicts.put(target, new Verdict.Open(reason, where));
    }
  }

  /** Says that a suite should cover the target by this test, or by another preferred one. */
  public synchronized void prefer(Target target, int test) {
    preferred.computeIfAbsent(target, _ -> new HashSet<>()).add(test);
  }

  /** The items that a test covers, without those for which only other tests are preferred. */
  public synchronized List<Target> servedBy(int test) {
    return coveredBy(test).stream().filter(target -> serves(test, target)).toList();
  }

  synchronized boolean serves(int test, Target target) {
    return !preferred.containsKey(target) || prefers(target, test);
  }

  public synchronized boolean prefers(Target target, int test) {
    return preferred.getOrDefault(target, Set.of()).contains(test);
  }

  /** The mutants that the tests are expected to kill. */
  public ExpectedKills expectedKills() {
    return kills;
  }

  /** Notes a target's execution tree, unless it has one that was solved. */
  public void explain(Target target, TargetTree tree) {
    trees.merge(target, tree, (old, next) -> old.solved() ? old : next);
  }

  public Optional<TargetTree> tree(Target target) {
    return Optional.ofNullable(trees.get(target));
  }

  /** Records why a condition has no unique-cause pair. */
  public synchronized void markCoupled(int condition, Coupling coupling) {
    couplings.put(condition, coupling);
  }

  /** The coupled conditions that prevent a unique-cause pair of a condition, if any are known. */
  public synchronized Optional<Coupling> coupling(int condition) {
    return Optional.ofNullable(couplings.get(condition));
  }

  /** Takes over the execution trees and the couplings of an account whose search has ended. */
  public synchronized void addExplanationsOf(Ledger other) {
    Map.copyOf(other.trees).forEach(this::explain);
    couplings.putAll(other.couplings);
  }

  /** The targets that a run with these observations covers, whatever their verdicts. */
  public synchronized SequencedSet<Target> satisfiedBy(Observations observations) {
    return index.satisfied(observations);
  }

  /** The rows seen, in order of first appearance, each with the tests that show it. */
  public synchronized SequencedMap<DecisionRow, SortedSet<Integer>> rows() {
    return new LinkedHashMap<>(rows);
  }

  /** The verdict on a label; "not tried" if nobody asked for it. */
  synchronized Verdict verdict(Label label) {
    return index.target(label).map(this::verdict).orElse(NOT_TRIED);
  }

  /** The rows of one decision that tests showed. */
  synchronized List<DecisionRow> rowsOf(int decision) {
    return Stream.concat(
            gap.stream().flatMap(each -> each.rowsOf(decision).stream()),
            rows.keySet().stream().filter(row -> row.decision() == decision))
        .distinct()
        .toList();
  }

  /** The tests that showed a row. */
  synchronized SortedSet<Integer> testsOf(DecisionRow row) {
    return rows.getOrDefault(row, new TestNumbers());
  }

  /** The tests that cover a target. */
  synchronized SortedSet<Integer> testsOf(Target target) {
    return covering.getOrDefault(target, new TestNumbers());
  }

  /** What each credited test showed. */
  public synchronized SortedMap<Integer, Observations> tests() {
    return Collections.unmodifiableSortedMap(tests);
  }

  /** What one credited test showed; unlike {@link #tests}, safe while searches run. */
  public synchronized Observations observations(int test) {
    return tests.get(test);
  }

  /** The items that a credited test covers, in order. */
  public synchronized List<Target> coveredBy(int test) {
    return positionsByTest.get(test).get(0, targets.size() - auxiliary.size()).stream()
        .mapToObj(targets::get)
        .toList();
  }

  private static DiagnosticException contradiction(Target target, String certificate, int test) {
    return Contradiction.error(
        List.of(new Contradiction(target, certificate, "test " + test, false)));
  }
}
