package org.farkas.jvm.suite;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.farkas.base.Budget;
import org.farkas.evolve.Evaluation;
import org.farkas.jvm.agent.Messages;
import org.farkas.jvm.classes.MethodFacts;
import org.farkas.jvm.oracle.Check;
import org.farkas.jvm.search.Candidate;
import org.farkas.jvm.search.ResultSearch;
import org.farkas.jvm.sequence.Catalog;
import org.farkas.jvm.sequence.Operation;
import org.jspecify.annotations.NullMarked;

/**
 * Adds a test for each method of which a suite has seen only null, false or zero, and for each
 * command whose tests show no change.
 */
@NullMarked
record ResultTests(
    ResultSearch search,
    Shrinker.Tools tools,
    Function<Candidate, TestCase> asserted,
    Budget budget) {
  private static final int ROUNDS_FOR_RESULT = 8;

  /** Each try needs the observers, which cost many runs. */
  private static final int ROUNDS_FOR_CHANGE = 1;

  /** The tests that a suite lacks. */
  List<TestCase> missingIn(List<TestCase> suite) {
    List<Operation> methods =
        catalog().entryPoints().all().stream()
            .filter(it -> it.kind() == Messages.Kind.METHOD && !catalog().generated().contains(it))
            .filter(it -> catalog().entryPoints().body(it).isPresent())
            .sorted(Comparator.comparing(it -> it.result() == void.class))
            .toList();
    List<TestCase> all = new ArrayList<>(suite);
    for (Operation method : methods) {
      (method.result() == void.class ? ofCommand(method, all) : ofQuery(method, all))
          .ifPresent(all::add);
    }
    return all.subList(suite.size(), all.size());
  }

  private Catalog catalog() {
    return tools.fitness().catalog();
  }

  private Optional<TestCase> ofQuery(Operation method, List<TestCase> suite) {
    if (suite.stream().anyMatch(it -> hasResultOf(it, method))) {
      return Optional.empty();
    }
    return test(method, ResultSearch::hasResult, ROUNDS_FOR_RESULT)
        .filter(it -> PropertyChecks.shows(it, method))
        .filter(
            it ->
                !TellingTests.hasNoLogic(catalog(), it)
                    || TellingTests.isOnlyCheckOfGetter(catalog(), it, List.of(it)));
  }

  private static boolean hasResultOf(TestCase test, Operation method) {
    Messages.Result run = test.run().result();
    return PropertyChecks.shows(test, method)
        || (run != null
            && IntStream.range(0, test.regular())
                .filter(run.telling()::get)
                .anyMatch(i -> test.sequence().steps().get(i).operation().equals(method)));
  }

  /** Plain setters belong to {@link PropertyChecks}. */
  private Optional<TestCase> ofCommand(Operation method, List<TestCase> suite) {
    MethodFacts body = catalog().entryPoints().body(method).orElseThrow();
    if ((body.onlyMovesFields() && !method.parameters().isEmpty())
        || catalog().entryPoints().reachedFrom(body).stream()
            .allMatch(it -> it.modified().isEmpty())
        || suite.stream().anyMatch(it -> it.last().operation().equals(method) && showsChange(it))) {
      return Optional.empty();
    }
    return test(method, it -> showsChange(asserted.apply(it.test())), ROUNDS_FOR_CHANGE)
        .filter(ResultTests::showsChange);
  }

  private static boolean showsChange(TestCase test) {
    return test.checks().stream().anyMatch(Check::changed);
  }

  private Optional<TestCase> test(
      Operation method, Predicate<Evaluation<Candidate>> shows, int rounds) {
    Predicate<Evaluation<Candidate>> wanted =
        it -> ResultSearch.returnsFrom(it, method) && shows.test(it);
    return search
        .find(method, wanted, rounds, budget)
        .map(it -> Shrinker.shrink(tools, budget, it, wanted))
        .filter(_ -> !budget.exhausted())
        .map(it -> asserted.apply(it.test()));
  }
}
