package org.farkas.app.delivery.names;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.app.UnitEngine;
import org.farkas.criteria.Ledger;
import org.farkas.criteria.SuitePlan;
import org.farkas.criteria.SuitePlan.PlannedTest;
import org.farkas.criteria.Target;
import org.farkas.criteria.names.Contrast;
import org.farkas.criteria.names.Example;
import org.farkas.criteria.names.TestNames;
import org.farkas.criteria.names.Wording;
import org.farkas.model.Mutant;
import org.farkas.search.Candidate;
import org.jspecify.annotations.NullMarked;

/** Gives the tests of a C or C++ suite their names and titles. */
@NullMarked
public final class PlannedNames {
  private PlannedNames() {}

  /**
   * The plan with titles, and with names that continue those that it has.
   *
   * @param reorders whether each function is to start with its plainest successful test
   * @param isTaken whether a committed test has a name
   * @param committed the name that a test has in the committed suite, which it keeps
   */
  public static SuitePlan of(
      SuitePlan plan,
      Ledger ledger,
      UnitEngine engine,
      List<Candidate> candidates,
      boolean reorders,
      Predicate<String> isTaken,
      Function<Candidate, Optional<String>> committed) {
    Map<Integer, Candidate> byNumber = new HashMap<>();
    candidates.forEach(each -> byNumber.put(each.number(), each));
    List<Candidate> tests =
        plan.tests().stream().map(it -> Objects.requireNonNull(byNumber.get(it.test()))).toList();
    Set<String> given = new HashSet<>();
    List<Optional<String>> kept =
        tests.stream().map(it -> committed.apply(it).filter(given::add)).toList();
    MachineContrast runs = new MachineContrast(engine, tests);
    List<Example> examples = runs.examples();
    List<TestNames.Name> names =
        TestNames.of(
            examples,
            Contrast.of(examples, runs),
            (i, words) ->
                (plan.tests().get(i).name() + "_" + Wording.identifier(words))
                    .replaceAll("\\W", "_"),
            // A committed test that is named here again is a rival already.
            name -> isTaken.test(name) && !given.contains(name));
    Map<Target, Integer> coveringTests = new HashMap<>();
    tests.forEach(
        it -> ledger.coveredBy(it.number()).forEach(t -> coveringTests.merge(t, 1, Integer::sum)));
    Set<Integer> suite = tests.stream().map(Candidate::number).collect(Collectors.toSet());
    List<PlannedTest> described = new ArrayList<>();
    for (int i = 0; i < tests.size(); i++) {
      int number = tests.get(i).number();
      String identifier = names.get(i).identifier();
      boolean covers =
          ledger.coveredBy(number).stream()
              .anyMatch(
                  it -> it.kind() != Target.Kind.MUTANT && coveringTests.getOrDefault(it, 0) == 1);
      Optional<Mutant> purpose =
          covers ? Optional.empty() : ledger.expectedKills().onlyBy(number, suite);
      described.add(
          plan.tests()
              .get(i)
              .described(
                  kept.get(i).orElseGet(() -> unique(identifier, given, isTaken)),
                  examples.get(i).function() + " " + names.get(i).words(),
                  purpose));
    }
    return new SuitePlan(
        reorders
            ? Contrast.plainestFirst(examples).stream().map(described::get).toList()
            : described,
        plan.findings().stream()
            .map(it -> unique(it.replaceAll("\\W", "_"), given, _ -> false))
            .toList(),
        plan.minimal());
  }

  private static String unique(String wanted, Set<String> given, Predicate<String> isTaken) {
    return Stream.iterate(1, i -> i + 1)
        .map(i -> wanted + (i == 1 ? "" : "_" + i))
        .filter(it -> !isTaken.test(it) && given.add(it))
        .findFirst()
        .orElseThrow();
  }
}
