package org.farkas.cli.cpp;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.farkas.cli.fixtures.CppFixture;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;

/** C++ suites of which some part is hard to write. */
class CppDeliveryTest extends CppFixture {
  @Test
  @InTier(Tier.ALL)
  void friendsGetStubsAndMacrosHideNoNames() throws IOException {
    String text =
        """
        namespace io { inline namespace v1 {
        struct Mask {
          unsigned __bits;
          friend bool overlaps(const Mask &a, const Mask &b);
          friend bool operator<(const Mask &a, const Mask &b);
        };
        int route(Mask a) { return a.__bits == 9 && overlaps(a, a) && a < a ? 1 : 0; }
        } }
        #define __bits 8
        #define EXPECT_EQ 3
        """;
    assertThat(notCoveredBy("io::v1::route", text, "--framework", "plain")).isEmpty();
    assertThat(notInSuite(result("io_v1_route"))).isEmpty();
  }

  @Test
  @InTier(Tier.ALL)
  void aTestThatReturnsIsPreferredToOneThatCannotBeWritten() throws IOException {
    String text =
        """
        #include <stdlib.h>
        int apply(int mode, int limit) {
          int factor = 1;
          if (mode == 2) factor = 4;
          if (limit != 100) abort();
          return factor;
        }
        """;
    assertThat(notCoveredBy("apply", text, "--framework", "plain")).isEmpty();
    assertThat(notInSuite(result("apply"))).containsExactly("limit != 100 true");
  }

  @Test
  @InTier(Tier.ALL)
  void aTestMayEndInTheStubOfAFunctionThatNeverReturns() throws IOException {
    String text =
        """
        [[noreturn]] void panic(int line);
        int apply(int mode, int limit) {
          int factor = 1;
          if (mode == 2) factor = 4;
          if (limit != 100) panic(1);
          return factor;
        }
        """;

    assertThat(notCoveredBy("apply", text, "--framework", "plain")).isEmpty();

    assertThat(notInSuite(result("apply"))).as(said()).isEmpty();
  }

  @Test
  @InTier(Tier.ALL)
  void theSourceMayUseNamesOfSystemHeadersThatItDoesNotInclude() throws IOException {
    String text =
        """
        int y1;
        struct pipe { int fd; };
        void pause(bool deep);
        int f(pipe p) { if (p.fd > y1) { pause(true); return 1; } return 0; }
        """;
    assertThat(notCoveredBy("f", text)).isEmpty();
    assertThat(notInSuite(result("f"))).isEmpty();
  }

  /** Only g++ sees the pragma, so the search is not affected. */
  @Test
  @InTier(Tier.ALL)
  void aBadStubCostsTheTestsThatCallIt() throws IOException {
    String text =
        """
        void transmit(int id);
        int f(int x) { if (x > 3) { transmit(x); return 1; } return 0; }
        #ifndef __clang__
        #pragma GCC poison transmit
        #endif
        """;
    assertThat(generate(text, "--function", "f", "--budget", "1s")).as(said()).isZero();

    assertThat(notInSuite(result("f"))).containsExactly("x > 3 true");
    assertThat(words()).contains("it needs the stub for transmit", "a fault of Farkas");
  }

  @Test
  @InTier(Tier.ALL)
  void aSourceThatGccRejectsGetsASuiteForClang() throws IOException {
    String text = "int f(unsigned x) { return __builtin_rotateleft32(x, 1) == 2 ? 1 : 0; }\n";
    assertThat(notCoveredBy("f", text, "--framework", "plain")).isEmpty();
    assertThat(suite("f")).contains("For clang only, because g++ rejects the source", "clang++ ");
  }
}
