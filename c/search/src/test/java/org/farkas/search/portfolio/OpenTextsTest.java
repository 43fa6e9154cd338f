package org.farkas.search.portfolio;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.farkas.criteria.BranchCriterion;
import org.farkas.criteria.Target;
import org.farkas.criteria.Verdict;
import org.farkas.model.Assumption;
import org.farkas.model.OpenReason;
import org.farkas.model.Remedy;
import org.farkas.search.SearchedUnit;
import org.farkas.strategy.bounded.BoundedSearch;
import org.farkas.strategy.explore.ExploreSearch;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What a reader is told of targets that a bound keeps open. */
class OpenTextsTest {
  @TempDir Path scratch;

  private static String text(OpenReason reason, boolean cut) {
    return OpenTexts.clarified(reason, cut).text();
  }

  private static String guess(Assumption.Kind kind, String subject, String detail, boolean cut) {
    return text(new OpenReason.InputBound(new Assumption(kind, subject, detail, false)), cut);
  }

  private static String stream(String subject) {
    Assumption.Size size = new Assumption.Size("16 characters", true);
    return text(
        new OpenReason.InputBound(
            Assumption.atMost(Assumption.Kind.STRING_CAPACITY, subject, size, false)),
        false);
  }

  @Test
  void sizesNameNoNumberThatMayHaveGrown() {
    assertThat(guess(Assumption.Kind.CAPACITY, "*list->items", "at most 8 elements", true))
        .isEqualTo("may need a larger buffer for 'list->items': try a larger --budget");
    assertThat(guess(Assumption.Kind.STRING_CAPACITY, "*s", "a NUL within 9 elements", false))
        .isEqualTo("may need more characters in 's'");
    assertThat(stream("*in")).isEqualTo("may need more characters in 'in'");
    assertThat(stream("opened files")).isEqualTo("may need more characters in opened files");
  }

  @Test
  void loopsNameNoNumberOfARoundThatTakesFewOnPurpose() {
    assertThat(text(new OpenReason.LoopBound(1), true))
        .isEqualTo("may need more loop iterations: try a larger --budget");
    assertThat(text(new OpenReason.RecursionBound(3), false))
        .isEqualTo("may need deeper recursion");
  }

  @Test
  void otherBoundsAreSentences() {
    assertThat(
            guess(Assumption.Kind.OBJECT_START, "*p", "it starts where the pointer points", false))
        .isEqualTo("may need 'p' to point further into an array");
    assertThat(text(new OpenReason.EndlessRun(), false))
        .startsWith("a path to it does not terminate");
    assertThat(text(new OpenReason.InputBound(Assumption.NO_SHARING), false))
        .isEqualTo("may need aliased inputs");
    assertThat(text(new OpenReason.OtherBound("no sequence of at most 3 calls reaches it"), true))
        .isEqualTo("no sequence of at most 3 calls reaches it");
  }

  @Test
  void aLaterOptionJoinsTheOthersBeforeTheContext() {
    OpenReason bound = new OpenReason.InputBound(Assumption.NO_SHARING);
    OpenReason cut = OpenTexts.clarified(bound, true).withContext("within 2 calls");
    OpenReason hinted = cut.withOption("--alias P,Q").withOption("--alias P,Q").about("row TF");
    assertThat(hinted.text())
        .isEqualTo(
            "row TF: may need aliased inputs: try --alias P,Q or a larger --budget (within 2"
                + " calls)");
    assertThat(hinted.remedy().kind()).isEqualTo(Remedy.Kind.ALIAS);
    assertThat(
            OpenTexts.clarified(bound, false).withContext("within 2 calls").withOption("-x").text())
        .isEqualTo("may need aliased inputs (within 2 calls): try -x");
  }

  @ParameterizedTest
  @EnumSource(Assumption.Kind.class)
  void theRecordDecidesTheAdviceAndNotItsText(Assumption.Kind kind) {
    String text = new Assumption(kind, "*p->next", "at most 8 elements", false).toString();
    assertThat(text(new OpenReason.OtherBound(text), true)).isEqualTo(text);
  }

  @Test
  void targetsThatStayOpenGetThemWithTheirPlace() {
    SearchedUnit unit =
        SearchedUnit.of(
            scratch,
            "int unit(int *p) { if (p[-300] == 3) return 1; return 0; }",
            new BranchCriterion(),
            20_000,
            false,
            task -> new Portfolio(task, List.of(ExploreSearch::new), 1).run());
    assertThat(unit.ledger().undecided()).isNotEmpty();
    for (Target target : unit.ledger().undecided()) {
      Verdict.Open open = (Verdict.Open) unit.ledger().verdict(target);
      assertThat(open.kind()).isEqualTo(OpenReason.Kind.BOUND);
      assertThat(open.text()).startsWith("may need 'p' to point further into an array");
      assertThat(open.where().line()).isEqualTo(1);
    }
  }

  @Test
  @InTier(Tier.ALL)
  void whatTheWorldDoesNotDoComesBeforeLimitsThatGrow() {
    String text =
        """
        #include <stdio.h>
        int unit(FILE *in)
        {
            int n = 0;
            while (fgetc(in) != EOF) n++;
            if (ferror(in)) return -1;
            return n;
        }
        """;
    SearchedUnit unit =
        SearchedUnit.of(
            scratch,
            text,
            new BranchCriterion(),
            10_000,
            false,
            task -> new Portfolio(task, List.of(BoundedSearch::new), 1).run());
    Target error = unit.ledger().undecided().getFirst();
    assertThat(error.text()).isEqualTo("ferror(in)");
    assertThat(((Verdict.Open) unit.ledger().verdict(error)).text())
        .isEqualTo("environment: a stream can be read without errors");
  }
}
