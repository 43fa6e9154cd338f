package org.farkas.criteria.names;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.criteria.Ledger;
import org.farkas.criteria.SuitePlan;
import org.farkas.criteria.SuitePlan.PlannedTest;
import org.farkas.criteria.Target;
import org.farkas.model.Mutant;

/**
 * Names tests after what the unit does and when: {@code returns_EINVAL_when_len_gt_MAX}. The cause
 * comes from the test's own run. If an earlier test of the function has the same cause, the name
 * also gets a fact that tells the two apart. So no test is renamed by one that follows it.
 */
public final class TestNames {
  private static final int MAX_CAUSE_LENGTH = 64;

  private final Ledger ledger;
  private final MacroAsides asides;
  private final IntFunction<TestedCall> calls;
  private final Map<List<String>, Rivals> byCause = new HashMap<>();
  private final Map<Target, Integer> coveringTests = new HashMap<>();
  private final Set<String> taken = new HashSet<>();

  private TestNames(Ledger ledger, IntFunction<TestedCall> calls) {
    this.ledger = ledger;
    this.calls = calls;
    this.asides = new MacroAsides(ledger.source());
  }

  /**
   * The plan with titles, and with names that continue those that it has.
   *
   * @param calls by the number of a test
   */
  public static SuitePlan described(SuitePlan plan, Ledger ledger, IntFunction<TestedCall> calls) {
    TestNames names = new TestNames(ledger, calls);
    Set<Integer> suite = plan.tests().stream().map(PlannedTest::test).collect(Collectors.toSet());
    for (int test : suite) {
      ledger.coveredBy(test).forEach(each -> names.coveringTests.merge(each, 1, Integer::sum));
    }
    return new SuitePlan(
        plan.tests().stream().map(test -> names.described(test, suite)).toList(),
        plan.findings().stream().map(names::unique).toList(),
        plan.minimal());
  }

  private PlannedTest described(PlannedTest test, Set<Integer> suite) {
    TestedCall call = calls.apply(test.test());
    List<String> cause = cause(test.test(), call);
    String behaviour =
        cause.isEmpty()
            ? (call.behaviour() + " " + call.setUp()).strip().replaceFirst("^$", "runs")
            : call.behaviour();
    String when = cause.isEmpty() ? "" : "when " + String.join(" and ", cause);
    String words = Wording.identifier(behaviour, cause);
    String title = (call.shownName() + " " + behaviour).strip() + " " + when;
    return test.described(
        unique(test.name() + "_" + words), title.strip(), onlyPurpose(test.test(), suite));
  }

  private List<String> cause(int test, TestedCall call) {
    RunFacts run = new RunFacts(ledger, test, call, asides);
    List<String> cause = run.cause();
    Rivals rivals =
        byCause.computeIfAbsent(
            Stream.concat(Stream.of(call.function()), cause.stream()).toList(), _ -> new Rivals());
    List<Fact> facts = new ArrayList<>(run.all());
    List<Fact> inputs = call.inputs().stream().map(text -> new Fact(List.of(text), true)).toList();
    Set<Fact> all = new HashSet<>(facts);
    all.addAll(inputs);
    if (rivals.show(call.behaviour())) {
      Predicate<String> inCause = Wording.mentionedBy(cause);
      Map<Boolean, List<Fact>> mentioned =
          inputs.stream()
              .filter(fact -> rivals.sharing(fact) < rivals.size())
              .collect(
                  Collectors.partitioningBy(fact -> inCause.test(fact.conditions().getFirst())));
      Stream.of(true, false).map(mentioned::get).forEach(facts::addAll);
    }
    Optional<Fact> rarest =
        facts.stream()
            .filter(fact -> rivals.sharing(fact) < rivals.size())
            .sorted(Comparator.comparingInt(rivals::sharing))
            .filter(fact -> !cause.containsAll(fact.conditions()))
            // A variable that is assigned several times may have been the opposite earlier.
            .filter(fact -> Wording.joined(fact.conditions(), cause).containsAll(fact.conditions()))
            .findFirst();
    rivals.add(call.behaviour(), all);
    return rarest.map(fact -> shortened(fact.conditions(), cause)).orElse(cause);
  }

  /** The difference, and as much of the end of the common cause as fits. */
  private static List<String> shortened(List<String> difference, List<String> cause) {
    List<String> all = Wording.joined(difference, cause);
    return cause.isEmpty() || (all.size() <= 2 && Wording.length(all) <= MAX_CAUSE_LENGTH)
        ? all
        : shortened(difference, cause.subList(1, cause.size()));
  }

  /** The mutant for which alone the suite has a test. */
  private Optional<Mutant> onlyPurpose(int test, Set<Integer> suite) {
    boolean covers =
        ledger.coveredBy(test).stream()
            .anyMatch(each -> each.kind() != Target.Kind.MUTANT && coveringTests.get(each) == 1);
    return covers ? Optional.empty() : ledger.expectedKills().onlyBy(test, suite);
  }

  private String unique(String wanted) {
    String plain = wanted.replaceAll("\\W", "_");
    String name = plain;
    for (int number = 2; !taken.add(name); number++) {
      name = plain + "_" + number;
    }
    return name;
  }
}
