package org.farkas.criteria;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntToLongFunction;
import java.util.stream.IntStream;
import org.farkas.base.Budget;
import org.farkas.model.Decision;
import org.farkas.model.Mutant;

/**
 * The suite that is delivered: which tests, in which order, under which names. The clean tests
 * together cover every target that any clean test covers, and show a unique-cause pair for every
 * condition that has one among them; those that need the instrumented text, since volatile objects
 * change in their runs, stand behind the others and are there only for what these do not do. Behind
 * them stand the unclean tests, whose runs go wrong (undefined behaviour, a crash, no end), that
 * alone cover something before they do.
 *
 * @param findings names for the tests that show the findings, in the findings' order
 * @param minimal whether no smaller choice among the confirmed tests does the same
 */
public record SuitePlan(List<PlannedTest> tests, List<String> findings, boolean minimal) {
  public SuitePlan {
    tests = List.copyOf(tests);
    findings = List.copyOf(findings);
  }

  /**
   * A test of the suite.
   *
   * @param test its number in the ledger
   * @param name a C identifier, {@code test_03}; {@code reads_01} if it needs the instrumented
   *     text, {@code fault_01} if it is unclean. {@code TestNames} appends what the test does.
   * @param title that in a sentence; empty until then
   * @param mutant the one for which alone it is there
   * @param reasons the targets that no test before it covers; empty if it is there for a pair only,
   *     or kept
   */
  public record PlannedTest(
      int test,
      String name,
      List<Target> reasons,
      boolean clean,
      String title,
      Optional<Mutant> mutant) {
    public PlannedTest {
      reasons = List.copyOf(reasons);
    }

    /** A test that was generated. */
    public PlannedTest(int test, String name, List<Target> reasons, boolean clean) {
      this(test, name, reasons, clean, "", Optional.empty());
    }

    /** The same with its final name, and with what it is there for. */
    public PlannedTest described(String fullName, String sentence, Optional<Mutant> killed) {
      return new PlannedTest(test, fullName, reasons, clean, sentence, killed);
    }
  }

  /**
   * Numbers of tests of which there is something to be said.
   *
   * @param unclean their runs go wrong
   * @param instrumented only the instrumented text can run them
   * @param kept they stay, whatever they do; all of them clean
   * @param drawbacks a grade above 0 for tests that a reviewer likes less; a target gets a test of
   *     the lowest grade that it has
   */
  public record Sets(
      Set<Integer> unclean,
      Set<Integer> instrumented,
      Set<Integer> kept,
      Map<Integer, Integer> drawbacks) {}

  /**
   * Plans a suite.
   *
   * @param ledger with all candidates credited
   * @param decisions whose unique-cause pairs are kept
   * @param cost of a test by its number; among tests that do the same the cheapest is taken
   * @param findingKinds the kinds of the findings that have tests of their own
   * @param exact the budget for a minimum cover; empty for a greedy one
   */
  public static SuitePlan of(
      Ledger ledger,
      Sets sets,
      List<Decision> decisions,
      IntToLongFunction cost,
      List<String> findingKinds,
      Optional<Budget> exact) {
    SuiteChoice choice = new SuiteChoice(ledger, sets, cost, exact);
    Set<Target> done = new LinkedHashSet<>();
    List<PlannedTest> tests = new ArrayList<>();
    List<Integer> regular = choice.clean(decisions);
    tests.addAll(ordered(ledger, regular, "test", true, done));
    List<Integer> reads = choice.instrumented(decisions, done);
    tests.addAll(ordered(ledger, reads, "reads", true, done));
    List<Integer> faulty = choice.unclean(done);
    tests.addAll(ordered(ledger, faulty, "fault", false, done));
    return new SuitePlan(tests, findingNames(findingKinds), choice.minimal());
  }

  /** The same plan with other tests. */
  public SuitePlan withTests(List<PlannedTest> others) {
    return new SuitePlan(others, findings, minimal);
  }

  /** The start of the name of one of so many tests, by its index. */
  private static String numbered(String prefix, int index, int tests) {
    int digits = Math.max(2, String.valueOf(tests).length());
    return prefix + ("_%0" + digits + "d").formatted(index + 1);
  }

  private static List<String> findingNames(List<String> kinds) {
    return IntStream.range(0, kinds.size())
        .mapToObj(i -> numbered("finding", i, kinds.size()) + "_" + words(kinds.get(i)))
        .toList();
  }

  /** The kind of a finding as part of a name. */
  public static String words(String kind) {
    return kind.toLowerCase(Locale.ROOT).replaceAll("\\W+", "_").replaceAll("^_|_$", "");
  }

  /** In the order of the source: next comes the test that covers the first target not done. */
  private static List<PlannedTest> ordered(
      Ledger ledger, List<Integer> chosen, String prefix, boolean clean, Set<Target> done) {
    Set<Integer> rest = new TreeSet<>(chosen);
    Map<Integer, List<Target>> reasons = new LinkedHashMap<>();
    for (Target target : ledger.items()) {
      if (done.contains(target)) {
        continue;
      }
      // From target to tests: to ask each test for all that it covers is cubic in large units.
      Optional<Integer> first =
          ledger.testsOf(target).stream()
              .filter(test -> rest.contains(test) && ledger.serves(test, target))
              .findFirst();
      if (first.isEmpty()) {
        continue;
      }
      int test = first.get();
      List<Target> covered = ledger.servedBy(test);
      reasons.put(test, covered.stream().filter(t -> !done.contains(t)).toList());
      done.addAll(covered);
      rest.remove(test);
    }
    rest.forEach(test -> reasons.put(test, List.of()));
    List<PlannedTest> tests = new ArrayList<>();
    reasons.forEach(
        (test, targets) -> {
          String name = numbered(prefix, tests.size(), chosen.size());
          tests.add(new PlannedTest(test, name, targets, clean));
        });
    return tests;
  }
}
