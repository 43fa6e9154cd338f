package org.farkas.app.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;
import org.farkas.base.Budget;
import org.farkas.base.DiagnosticException;
import org.farkas.emit.request.EmittedFile;
import org.junit.jupiter.api.Test;

/** The reduction of suites, with trials that fail by a rule. */
class SuiteReductionTest {
  private static final String STUB = "the stub for read";
  private final DiagnosticException problem = DiagnosticException.internal("code", "lost");

  private final Budget budget = Budget.ofMillis(Long.MAX_VALUE);
  private int attempts;

  /** Of the tests {@code t0}, {@code t1} and so on, every tenth needs the stub. */
  private SuiteReduction.Result reduce(
      int count, Map<String, String> culprits, BiPredicate<Set<String>, Set<String>> fails) {
    Map<String, Set<String>> tests = new LinkedHashMap<>();
    IntStream.range(0, count)
        .forEach(i -> tests.put("t" + i, i % 10 == 0 ? Set.of(STUB) : Set.of()));
    return new SuiteReduction(
            tests,
            Set.of(STUB, "unused"),
            (chosen, omitted) -> {
              attempts++;
              return fails.test(chosen, omitted)
                  ? new Attempt.Failed("it does not link", culprits, problem)
                  : new Attempt.Passed(
                      chosen.stream()
                          .map(name -> new EmittedFile(EmittedFile.Kind.TESTS, name, "", List.of()))
                          .toList());
            })
        .run(budget);
  }

  @Test
  void aSuiteThatPassesIsBuiltOnceWithAllItsDefinitions() {
    assertThat(reduce(50, Map.of(), (_, omitted) -> !omitted.isEmpty()).files()).hasSize(50);
    assertThat(attempts).isOne();
  }

  @Test
  void aStubThatTheCompilerNamesCostsItsUsersAndNotTheTestsOfLaterErrors() {
    SuiteReduction.Result result =
        reduce(
            30, Map.of(STUB, "bad type", "t1", "follows"), (_, omitted) -> !omitted.contains(STUB));

    assertThat(result.leftOut()).containsOnlyKeys("t0", "t10", "t20");
    assertThat(result.leftOut().get("t10")).contains(STUB, "bad type");
    assertThat(result.files()).hasSize(27);
    assertThat(attempts).isEqualTo(2);
  }

  @Test
  void aBadDefinitionThatNoTestNeedsCostsNoTest() {
    assertThat(reduce(30, Map.of(), (_, omitted) -> !omitted.contains("unused")).files())
        .hasSize(30);
  }

  @Test
  void bisectionFindsOneBadTestAmongAThousand() {
    SuiteReduction.Result result = reduce(1000, Map.of(), (chosen, _) -> chosen.contains("t613"));

    assertThat(result.leftOut()).isEqualTo(Map.of("t613", "it does not link"));
    assertThat(result.files()).hasSize(999);
  }

  @Test
  void ofTwoTestsThatFailOnlyTogetherOneStays() {
    SuiteReduction.Result result =
        reduce(8, Map.of(), (chosen, _) -> chosen.containsAll(Set.of("t1", "t6")));

    assertThat(result.leftOut()).containsOnlyKeys("t6");
  }

  @Test
  void atTheLimitEachTestHasPassedOrHasAReason() {
    SuiteReduction.Result result =
        reduce(400, Map.of(), (chosen, _) -> chosen.stream().anyMatch(it -> it.matches("t[23].7")));

    assertThat(attempts).isEqualTo(SuiteReduction.MAX_ATTEMPTS);
    List<String> suite = result.files().stream().map(EmittedFile::name).toList();
    assertThat(suite)
        .hasSizeGreaterThanOrEqualTo(200)
        .doesNotContainAnyElementsOf(result.leftOut().keySet());
    assertThat(suite.size() + result.leftOut().size()).isEqualTo(400);
    assertThat(result.leftOut().get("t397")).contains("fail together", "it does not link");
  }

  @Test
  void aFaultThatAllTestsShareEndsEarlyAsAProblem() {
    SuiteReduction.Result result = reduce(400, Map.of(), (_, _) -> true);

    assertThat(attempts).isEqualTo(SuiteReduction.MAX_FRUITLESS_ATTEMPTS);
    assertThat(result.files()).isEmpty();
    assertThat(result.problem()).contains(problem);
    assertThat(result.leftOut()).hasSize(400);
  }

  @Test
  void withoutTimeTheFirstGroupThatPassesIsDelivered() {
    budget.stop();

    assertThat(reduce(40, Map.of(), (chosen, _) -> chosen.contains("t33")).files()).hasSize(20);
  }
}
