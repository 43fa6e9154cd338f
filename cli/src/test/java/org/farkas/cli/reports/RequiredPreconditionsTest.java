package org.farkas.cli.reports;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.farkas.cli.CommandLineFixture;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;

/** A required precondition names only inputs that the function accesses. */
class RequiredPreconditionsTest extends CommandLineFixture {
  private List<String> subjects(String text) throws IOException {
    assertThat(generate(text, "--all", "--budget=3s")).as(said()).isZero();
    return result("f").get("requiredPreconditions").findValuesAsText("parameter");
  }

  @Test
  @InTier(Tier.ALL)
  void anAccessThroughAnAliasIsNotBlamedOnTheOtherPointer() throws IOException {
    assertThat(
            subjects(
                """
                struct node { struct node *next; int value; };
                int f(struct node *p, struct node *q) {
                  return p && p == q && q->next->value == 7 ? 1 : 0;
                }
                """))
        .noneMatch(subject -> subject.startsWith("p"));
  }

  @Test
  void aUnionThatIsNeverReadDoesNotHideAFinding() throws IOException {
    assertThat(
            subjects(
                """
                struct box { union { char *text; long number; } spare; int n; };
                int f(struct box b) { int t[2] = {1, 2}; return t[b.n] > 1 ? 1 : 0; }
                """))
        .isEmpty();
    assertThat(result("f").get("findings")).isNotEmpty();
  }
}
