package org.farkas.report;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.farkas.base.SourceSpan;
import org.farkas.criteria.MissingRowExplanation;
import org.farkas.criteria.PathsCriterion;
import org.farkas.criteria.Target;
import org.farkas.criteria.TargetTree;
import org.farkas.criteria.Verdict;
import org.farkas.criteria.pairs.Coupling;
import org.farkas.model.Assumption;
import org.farkas.model.OracleVerdict;
import org.farkas.model.PreconditionKind;
import org.farkas.model.Probe;
import org.farkas.model.RunEnd;
import org.farkas.model.RunFault;
import org.farkas.schedule.RefinementCounts;

/**
 * The result for one unit, ready for rendering. Tests are referred to by their names.
 *
 * @param interrupted whether the search was stopped by the user
 * @param items the criterion's targets in the order of the source
 * @param conditions both pairings of MC/DC for every condition in scope
 * @param decisions the rows seen of every decision in scope
 * @param paths for each function whose paths were enumerated or counted
 * @param arguments how certificates argue, by their names, where there is something to say of it
 * @param minimalSuite whether no smaller choice among the confirmed tests does the same
 * @param hints options that would show more; for the summary only
 */
public record Report(
    Header header,
    boolean interrupted,
    List<Item> items,
    List<ConditionEntry> conditions,
    List<DecisionEntry> decisions,
    List<TestEntry> tests,
    List<Paths> paths,
    List<FindingEntry> findings,
    List<PreconditionEntry> requiredPreconditions,
    List<MismatchEntry> replayMismatches,
    Map<String, String> arguments,
    boolean minimalSuite,
    List<String> hints,
    Effort effort) {
  public Report {
    items = List.copyOf(items);
    conditions = List.copyOf(conditions);
    decisions = List.copyOf(decisions);
    tests = List.copyOf(tests);
    findings = List.copyOf(findings);
    requiredPreconditions = List.copyOf(requiredPreconditions);
    replayMismatches = List.copyOf(replayMismatches);
    arguments = Map.copyOf(arguments);
    hints = List.copyOf(hints);
  }

  /**
   * What was run on what.
   *
   * @param language of the source: {@code c}
   * @param file as the user gave it
   * @param sourceHash SHA-256 of the file
   * @param precondition the function that says which inputs are meant, if there is one
   * @param calls how often a test may call the function
   * @param volatileReads how many reads of volatile objects have values of their own in a run
   * @param missingProtection only if uncontained runs are allowed: what the container lacks
   * @param names by identifier, the qualified names of C++ functions
   */
  public record Header(
      String toolVersion,
      String language,
      String file,
      String sourceHash,
      String function,
      String criterion,
      String strategy,
      long seed,
      Optional<String> precondition,
      int calls,
      int volatileReads,
      Optional<List<String>> missingProtection,
      Optional<String> targetModel,
      Map<String, String> names) {
    /** A function's name for readers. */
    public String shown(String name) {
      return names.getOrDefault(name, name);
    }
  }

  /**
   * A target with its verdict.
   *
   * @param key see {@link TargetKeys}
   * @param function whose body holds it
   * @param tests of the suite, that cover it; empty unless it is covered
   * @param notInSuite whether it is covered, but by no test that is {@link TestEntry#inSuite}
   * @param criteria names of the criteria that ask for it
   * @param byExistingTests whether the project's own tests cover it; they count as in the suite
   */
  public record Item(
      String id,
      String key,
      String function,
      Target.Kind kind,
      SourceSpan where,
      String text,
      String outcome,
      Verdict verdict,
      List<String> tests,
      boolean notInSuite,
      List<String> criteria,
      Optional<Probe.DefUse> defUse,
      Optional<TargetTree> tree,
      boolean byExistingTests) {

    public Item {
      tests = List.copyOf(tests);
      criteria = List.copyOf(criteria);
    }
  }

  /**
   * A condition and its pairs.
   *
   * @param coupling why it has no unique-cause pair, if that is known
   */
  public record ConditionEntry(
      String id,
      String decision,
      SourceSpan where,
      String text,
      Optional<Pair> masking,
      Optional<Pair> uniqueCause,
      Optional<Coupling> coupling) {}

  /**
   * Two tests that show a condition's effect, with the rows in which they do.
   *
   * @param rowWhenTrue the row's values as a word such as {@code TF-}
   */
  public record Pair(
      String testWhenTrue, String rowWhenTrue, String testWhenFalse, String rowWhenFalse) {}

  /**
   * A decision's table.
   *
   * @param conditions ids, in the order of the rows' letters
   * @param missing rows that nobody saw, with the reason; empty if there are too many to list
   * @param missingCount how many there are
   */
  public record DecisionEntry(
      String id,
      String function,
      SourceSpan where,
      String text,
      List<String> conditions,
      List<Row> rows,
      List<MissingRow> missing,
      long missingCount) {}

  /** A row that was seen. */
  public record Row(String values, boolean outcome, List<String> tests) {}

  /** A row that short circuit allows and that nobody saw. */
  public record MissingRow(String values, boolean outcome, MissingRowExplanation.Cause cause) {}

  /**
   * A test of the suite.
   *
   * @param id its name
   * @param calls how often it calls the function
   * @param outcome how the native run ended
   * @param covers ids of items; empty for a test that only shows a finding
   * @param clean whether it belongs to the regular suite; others show undefined behaviour or a
   *     failing assertion
   * @param fault how its run goes wrong behind what it covers; empty for one that shows a finding,
   *     which says it
   * @param remark what its place in the test program is, unless it simply stands there
   * @param oracle what the user's oracle says of it
   * @param redirected whether it needs a build with redirected accesses
   * @param nativeOnly whether sanitizers have checked its run, in place of an analysis
   */
  public record TestEntry(
      String id,
      int calls,
      SequencedMap<String, InputValue> inputs,
      RunEnd.Kind outcome,
      List<String> covers,
      boolean clean,
      Optional<RunFault> fault,
      Optional<Remark> remark,
      Optional<OracleVerdict> oracle,
      boolean nativeOnly,
      boolean redirected) {
    public TestEntry {
      covers = List.copyOf(covers);
    }

    /** Whether the delivered suite runs it. Most formats hold no test that faults. */
    public boolean inSuite() {
      return faultsInSuite()
          || (clean
              && fault.isEmpty()
              && remark.filter(each -> !(each instanceof Remark.NotCompared)).isEmpty());
    }

    /** Whether the suite holds it although it faults. */
    public boolean faultsInSuite() {
      return remark.filter(Remark.Faulting.class::isInstance).isPresent();
    }

    /** Whether only the instrumented text can run it. */
    public boolean instrumented() {
      return remark.filter(Remark.Instrumented.class::isInstance).isPresent();
    }

    TestEntry covering(List<String> ids) {
      return new TestEntry(
          id, calls, inputs, outcome, ids, clean, fault, remark, oracle, nativeOnly, redirected);
    }
  }

  /**
   * How many paths a search that counts them met.
   *
   * @param complete whether there are no others
   * @param enumeration more, if paths are the criterion
   */
  public record Paths(
      String function,
      long feasible,
      long infeasible,
      boolean complete,
      Optional<Enumeration> enumeration) {
    /** Counted by the way. */
    public static Paths counted(String function, long feasible, long infeasible, boolean complete) {
      return new Paths(function, feasible, infeasible, complete, Optional.empty());
    }

    /** The paths that count without an item of their own. All unconfirmed ones share one item. */
    private Totals withoutItems() {
      long unlisted = enumeration.map(Enumeration::unlisted).orElse(0L);
      long open = enumeration.map(it -> Math.max(0, feasible - it.confirmed() - 1)).orElse(0L);
      return new Totals(unlisted + open, unlisted, 0, open, unlisted, 0);
    }
  }

  /**
   * What is to be said of an enumeration of paths.
   *
   * @param aliases how memory at unknown places was treated
   * @param tests that were made
   * @param confirmed paths that the real program takes on their tests' inputs
   * @param unlisted the confirmed paths whose tests were not kept
   * @param cut prefixes that were given up at the limit of iterations
   * @param faulty paths on which something goes wrong
   * @param incompleteBecause why there may be others
   * @param assumptions what the claims about other paths rest on
   * @param infeasiblePrefixes the first of them, in words; the last word is impossible
   * @param worst the paths with the largest counts
   * @param verdicts how often the user's oracle says what; empty without one
   * @param failing the first paths of which it says that they fail
   * @param engineMillis without native runs
   * @param confirmationMillis of native runs
   */
  public record Enumeration(
      String aliases,
      Optional<String> precondition,
      long tests,
      long confirmed,
      long unlisted,
      long cut,
      long faulty,
      List<String> incompleteBecause,
      List<Assumption> assumptions,
      List<String> infeasiblePrefixes,
      List<WorstPath> worst,
      Map<OracleVerdict, Long> verdicts,
      List<NumberedPath> failing,
      long engineMillis,
      long confirmationMillis) {
    public Enumeration {
      incompleteBecause = List.copyOf(incompleteBecause);
      assumptions = List.copyOf(assumptions);
      infeasiblePrefixes = List.copyOf(infeasiblePrefixes);
      worst = List.copyOf(worst);
      verdicts = Map.copyOf(verdicts);
      failing = List.copyOf(failing);
    }
  }

  /** A path by its number in {@code paths.jsonl}. */
  public record NumberedPath(long number, String path) {}

  /**
   * A path with the largest count of something.
   *
   * @param number of the path in {@code paths.jsonl}
   * @param test of the suite, if it was kept
   */
  public record WorstPath(
      String measure, long count, long number, String path, Optional<String> test) {}

  /** The same with paths as items. */
  public Report withPaths(List<Item> pathItems, List<TestEntry> pathTests, List<Paths> found) {
    return new Report(
        header,
        interrupted,
        pathItems,
        conditions,
        decisions,
        pathTests,
        found,
        findings,
        requiredPreconditions,
        replayMismatches,
        arguments,
        minimalSuite,
        hints,
        effort);
  }

  /** The same with findings whose tests stand elsewhere. */
  public Report withFindings(List<ModuleReport.RankedFinding> others) {
    List<FindingEntry> all =
        Stream.concat(
                findings.stream(),
                others.stream()
                    .map(
                        it ->
                            new FindingEntry(
                                it.kind(), it.where(), it.message(), it.test(), it.rank())))
            .toList();
    return new Report(
        header,
        interrupted,
        items,
        conditions,
        decisions,
        tests,
        paths,
        all,
        requiredPreconditions,
        replayMismatches,
        arguments,
        minimalSuite,
        hints,
        effort);
  }

  /** The same for display under a title, which takes the place of the function. */
  public Report titled(String title) {
    return new Report(
        new Header(
            header.toolVersion,
            header.language,
            header.file,
            header.sourceHash,
            title,
            header.criterion,
            header.strategy,
            header.seed,
            header.precondition,
            header.calls,
            header.volatileReads,
            header.missingProtection,
            header.targetModel,
            header.names),
        interrupted,
        items,
        conditions,
        decisions,
        tests,
        paths,
        findings,
        requiredPreconditions,
        replayMismatches,
        arguments,
        minimalSuite,
        hints,
        effort);
  }

  /** The same with one more hint. */
  public Report withHint(String hint) {
    List<String> all = Stream.concat(hints.stream(), Stream.of(hint)).toList();
    return new Report(
        header,
        interrupted,
        items,
        conditions,
        decisions,
        tests,
        paths,
        findings,
        requiredPreconditions,
        replayMismatches,
        arguments,
        minimalSuite,
        all,
        effort);
  }

  /**
   * What the unit cost.
   *
   * @param solverMillis time inside solvers
   * @param instructions executed by the machine
   * @param states made by the machine
   * @param peakMemoryBytes of the process tree; 0 when not measured
   * @param refinement what a refinement did, if there was one
   */
  public record Effort(
      long wallMillis,
      long solverQueries,
      long solverMillis,
      long instructions,
      long states,
      long peakMemoryBytes,
      Optional<RefinementCounts> refinement) {
    /** The same with what was measured around the whole unit. */
    public Effort measured(long millis, long peakBytes) {
      return new Effort(
          millis, solverQueries, solverMillis, instructions, states, peakBytes, refinement);
    }
  }

  /**
   * A finding; see {@link SearchResult.Fault}.
   *
   * @param test the one that shows it
   */
  public record FindingEntry(
      String kind, SourceSpan where, String message, String test, ModuleReport.Rank rank) {}

  /**
   * What callers must ensure, where only a guess about the inputs allows a fault.
   *
   * @param function whose callers must; empty if the report is about one function
   */
  public record PreconditionEntry(
      String function, String parameter, SourceSpan where, String message, PreconditionKind kind) {}

  /** A run in which the real program did not do what the search predicted. */
  public record MismatchEntry(String message, SequencedMap<String, InputValue> inputs) {}

  /** The names of the criteria, in the order in which the user gave them. */
  public List<String> criteria() {
    return List.of(header.criterion().split(","));
  }

  /** What of this report is about one of several criteria. */
  public List<Item> itemsOf(String criterion) {
    return items.stream().filter(item -> item.criteria().contains(criterion)).toList();
  }

  /**
   * How many items have which verdict. Of all paths only those whose tests were kept are items, but
   * all count.
   */
  public Totals totals() {
    return totals(items, _ -> true);
  }

  /** The same for the items of some functions. */
  public Totals totals(List<Item> own, Predicate<String> functions) {
    return Totals.of(own)
        .plus(
            Totals.sum(
                paths.stream()
                    .filter(it -> functions.test(it.function()))
                    .map(Paths::withoutItems)));
  }

  /** The same for what is about one of several criteria. */
  public Totals totalsOf(String criterion) {
    return Totals.of(itemsOf(criterion));
  }

  public SortedMap<String, Totals> totalsByCriterion() {
    SortedMap<String, Totals> all = new TreeMap<>();
    if (PathsCriterion.parse(header.criterion()).isPresent()) {
      all.put(PathsCriterion.NAME, totals()); // requirements have one name for all limits
    } else {
      criteria().forEach(name -> all.put(name, totalsOf(name)));
    }
    return all;
  }

  public int testsInSuite() {
    return (int) tests.stream().filter(TestEntry::inSuite).count();
  }
}
