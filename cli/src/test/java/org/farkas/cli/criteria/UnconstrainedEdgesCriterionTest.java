package org.farkas.cli.criteria;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.farkas.cli.CommandLineFixture;
import org.farkas.criteria.catalog.UnconstrainedEdgesCriterion;
import org.farkas.frontend.clang.ClangFrontEnd;
import org.farkas.model.Decision;
import org.farkas.source.SourceModel;
import org.farkas.source.entries.EntryRequest;
import org.farkas.source.marks.MarkRequest;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;

class UnconstrainedEdgesCriterionTest extends CommandLineFixture {
  private SourceModel load(String text) throws IOException {
    return ClangFrontEnd.load(
            source(text),
            List.of(),
            List.of(),
            new MarkRequest(Set.of(Decision.Kind.ENTRY)),
            EntryRequest.DIRECT,
            folder)
        .source();
  }

  private static List<String> targets(SourceModel source, String function) {
    return new UnconstrainedEdgesCriterion()
        .targets(source, Set.of(function)).stream()
            .map(target -> target.text() + " " + target.outcome())
            .toList();
  }

  @Test
  void wordCountHasFiveOfTwentyThreeEdges() throws IOException {
    SourceModel source = load(Files.readString(Path.of("../benchmarks/data/edges/wc.c")));
    assertThat(source.edges().of("wc").edges()).isEqualTo(23);
    assertThat(targets(source, "wc"))
        .containsExactly(
            "c == '\\n' true",
            "c == '\\n' false",
            "c == '\\n' || c == '\\t' || c == ' ' true",
            "in_word == 0 true",
            "in_word == 0 false");
  }

  @Test
  void targetsFollowTheControlFlow() throws IOException {
    SourceModel source =
        load(
            """
            #include <assert.h>
            #include <stdlib.h>
            _Noreturn void fatal(void);
            static void check(int bad) { if (bad) exit(1); }
            void zero(int *a) { while (*a < 10) if (*a < 5) ++*a; }
            void straight(int *a) { zero(a); }
            int ends(int a, int b) { if (a) fatal(); return b ? 1 : 2; }
            void may_end(int n) { while (n--) check(n == 7); }
            void asserts(int a, int b) { if (a) assert(b); }
            int falls(int a, int b) { switch (a) { case 1: b++; case 2: if (b) return 1; } return 0; }
            int dead(int a) { return 0; if (a) return 1; }
            """);
    assertThat(targets(source, "zero")).containsExactly("*a < 5 true", "*a < 5 false");
    assertThat(targets(source, "straight")).containsExactly("straight entered");
    assertThat(targets(source, "ends")).containsExactly("a true", "b true", "b false");
    assertThat(targets(source, "may_end")).containsExactly("n-- true", "n-- false");
    assertThat(targets(source, "asserts")).containsExactly("a true", "a false");
    assertThat(targets(source, "falls"))
        .containsExactlyInAnyOrder(
            "case 1 taken",
            "case 2 taken",
            "no label of switch (a) matches taken",
            "b true",
            "b false");
    assertThat(targets(source, "dead")).containsExactly("dead entered", "a true", "a false");
  }

  @Test
  @InTier(Tier.ALL)
  void resultsCanBeCertifiedAndReplayed() throws IOException {
    String text = Files.readString(Path.of("../benchmarks/data/edges/trityp.c"));
    assertThat(generate(text, "--function", "trityp", "--criterion", "unconstrained-edges"))
        .as(said())
        .isZero();
    assertThat(notCovered(result("trityp"))).containsExactly("equal == 3 false infeasible");
    assertThat(farkas("certify", results().toString())).as(said()).isZero();
    assertThat(farkas("replay", results().toString())).as(said()).isZero();
    assertThat(said()).contains("unconstrained-edges");
  }
}
