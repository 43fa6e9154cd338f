package org.farkas.criteria.names;

import static org.assertj.core.api.Assertions.assertThat;
import static org.farkas.trace.TraceSketch.trace;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.farkas.base.SourceSpan;
import org.farkas.criteria.Ledger;
import org.farkas.criteria.MaskingMcdcCriterion;
import org.farkas.criteria.SuitePlan;
import org.farkas.criteria.SuitePlan.PlannedTest;
import org.farkas.model.Decision;
import org.farkas.model.Mutant;
import org.farkas.source.SourceModel;
import org.farkas.trace.SourceSketch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TestNamesTest {
  private final List<TestedCall> calls = new ArrayList<>();
  private Ledger ledger;

  private void source(SourceSketch sketch) {
    SourceModel source = sketch.build();
    ledger = new Ledger(source, new MaskingMcdcCriterion().targets(source, Set.of("f")));
  }

  private void test(String trace, String behaviour, String... inputs) {
    ledger.credit(calls.size(), trace(trace));
    calls.add(new TestedCall("f", "f", behaviour, List.of(inputs)));
  }

  private List<PlannedTest> described() {
    List<PlannedTest> tests = new ArrayList<>();
    for (int i = 0; i < calls.size(); i++) {
      tests.add(new PlannedTest(i, "test_f", List.of(), true));
    }
    return TestNames.described(new SuitePlan(tests, List.of(), false), ledger, calls::get).tests();
  }

  private List<String> names() {
    return described().stream().map(PlannedTest::name).toList();
  }

  @Test
  void theCauseIsTheGuardThatEndsTheCallNotTheFirstNewTarget() {
    source(new SourceSketch().decision("missing").decision("big && !forced"));
    test("c0- b1 c1+ c2- e1+", "returns -EINVAL");
    test("c0+", "returns -1");
    test("c0- b1 c1+ c2+ e1-", "returns 0");

    assertThat(names())
        .containsExactly(
            "test_f_returns_EINVAL_when_big_and_not_forced",
            "test_f_returns_minus_1_when_missing",
            "test_f_returns_0_when_forced");
    assertThat(described().getFirst().title()).isEqualTo("f returns -EINVAL when big and !forced");
  }

  @Test
  void theEndOfALoopIsNoCauseUnlessTheLoopIsSkipped() {
    source(new SourceSketch().decision("more", "f", Decision.Kind.WHILE, false).decision("blank"));
    test("c0+ c1- c0+ c1+ c0-", "returns 1");
    test("c0+ c1- c0-", "returns 0");
    test("c0-", "returns 0");

    assertThat(names())
        .containsExactly(
            "test_f_returns_1_when_blank",
            "test_f_returns_0_when_not_blank",
            "test_f_returns_0_when_not_more");
  }

  @Test
  void aCaseIsNamedWithItsOperand() {
    source(new SourceSketch().switchOn("op", true, 1, 2));
    test("s0=2", "");
    test("s0=9", "");

    assertThat(names()).containsExactly("test_f_when_op_is_2", "test_f_when_op_matches_no_case");
  }

  @Test
  void aLaterTestSaysHowItDiffersAndRenamesNoOther() {
    source(new SourceSketch().decision("verbose").decision("a").decision("bad"));
    test("c0- c1- c2+", "returns 1", "n == 1");
    List<String> before = names();
    test("c0+ c1- c2+", "returns 1", "n == 1");
    test("c0- c1- c2+", "returns 1", "n == 7");
    test("c0- c1- c2+", "returns 1", "n == 7");
    test("c0- c1- c2+", "returns 2", "n == 8");

    assertThat(names()).startsWith(before.getFirst()).doesNotHaveDuplicates();
    assertThat(names().subList(0, 3))
        .containsExactly(
            "test_f_returns_1_when_bad",
            "test_f_returns_1_when_verbose_and_bad",
            "test_f_returns_1_when_n_is_7_and_bad");
  }

  @Test
  void anInputOfTheCauseIsPreferredToOneThatDiffersByChance() {
    source(new SourceSketch().decision("raw"));
    test("c0+", "returns 0", "*out == 3", "*raw == 9");
    test("c0+", "returns 0", "*out == 7", "*raw == 16");

    assertThat(names().getLast()).isEqualTo("test_f_returns_0_when_raw_is_16_and_raw");
  }

  @Test
  void onlyATestThatCoversNothingElseIsThereForItsMutant() {
    source(new SourceSketch().decision("a"));
    test("c0+", "returns 1");
    test("c0-", "returns 0");
    test("c0-", "returns 3");
    Mutant one = new Mutant(0, "f", Mutant.Kind.RELATIONAL, SourceSpan.UNKNOWN, "a < b", "a <= b");
    Mutant other = new Mutant(1, "f", Mutant.Kind.CONSTANT, SourceSpan.UNKNOWN, "1", "2");
    ledger.expectedKills().add(0, List.of(other));
    ledger.expectedKills().add(2, List.of(one));

    assertThat(described().stream().map(test -> test.mutant().orElse(null)))
        .containsExactly(null, null, one);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      quoteCharacter = '`',
      textBlock =
          """
          s->level <= MAX_LEVEL;        level_le_MAX_LEVEL;     level_gt_MAX_LEVEL
          a->size < b->size;            a_size_lt_b_size;       a_size_ge_b_size
          *p == '\\n';                  p_is_newline;           p_is_not_newline
          c != '<';                     c_is_not_less_than;     c_is_less_than
          op == '+';                    op_is_plus;             op_is_not_plus
          (uint8_t)x >> 4 > 2u;         x_shr_4_gt_2;           x_shr_4_le_2
          d->flags & F_OPEN;            flags_has_F_OPEN;       not_flags_has_F_OPEN
          ready(a < b);                 ready_a_lt_b;           not_ready_a_lt_b
          static_cast<int>(n) >= -1;    n_ge_minus_1;           n_lt_minus_1
          a.b->name.empty();            name_empty;             not_name_empty
          x < 2.0f;                     x_lt_2;                 x_ge_2
          größe > 0;                    gr_e_gt_0;              gr_e_le_0
          """)
  void conditionsAndTheirNegationsBecomeWords(String condition, String holds, String fails) {
    assertThat(Wording.identifier("", List.of(condition))).isEqualTo("when_" + holds);
    assertThat(Wording.identifier("", List.of(Wording.negation(condition))))
        .isEqualTo("when_" + fails);
  }

  @Test
  void aLongConditionKeepsItsOperator() {
    String call = "compare(" + "argument, ".repeat(50) + "last) != 0";

    assertThat(Wording.identifier("", List.of(call))).isEqualTo("when_compare_is_not_0");
    assertThat(Wording.identifier("", List.of("x".repeat(300) + " > 1")))
        .endsWith("x_gt_1")
        .hasSizeLessThan(70);
  }
}
