package org.farkas.cli.criteria;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import org.farkas.cli.fixtures.CertifyFixture;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;

/** A condition inside a macro is shown with its own expanded text. */
class MacroConditionsTest extends CertifyFixture {
  @Test
  @InTier(Tier.ALL)
  void onlyPartsOfAMacroAreExpanded() throws IOException {
    generated(
        """
        #define IN_RANGE(v, lo, hi) ((v) >= (lo) && (v) <= (hi))
        #define LIMIT 9
        #define ODD(v) ((v) & 1)
        #define REQUIRE(c) if (!(c)) return -1
        #define CLAMP(v) ((v) < 2 ? 2 : (v) > 5 ? 5 : (v))
        int f(unsigned char level, int a, int b)
        {
            REQUIRE(a != 3);
            if (IN_RANGE(level, 0, 40)) return 1;
            if (LIMIT < a && ODD(b)) return 2;
            if (ODD(a) || b > LIMIT) return 3;
            return CLAMP(b);
        }
        """,
        "f");

    assertThat(result("f").get("conditions").findValuesAsText("text"))
        .containsExactly(
            "a != 3",
            "(level) >= (0)",
            "(level) <= (40)",
            "LIMIT < a",
            "ODD(b)",
            "ODD(a)",
            "b > LIMIT",
            "(b) < 2",
            "(b) > 5");
    assertThat(said()).contains("`(level) >= (0)` false");
    assertThat(certify()).as(said()).isZero();

    edit(root -> ((ObjectNode) root.at("/claims/0")).put("text", "(level) <= (40)"));
    assertThat(certify()).isEqualTo(2);
  }
}
