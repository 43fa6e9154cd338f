package org.farkas.cli.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.farkas.cli.fixtures.JavaFixture;
import org.farkas.cli.reports.LcovCheck;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;

/** The report of a Java project. */
class JavaReportTest extends JavaFixture {
  @Test
  void aProjectRunWritesPagesWithMarksGraphsAndTestSources() throws Exception {
    java(
        "shop.Price",
        """
        package shop;
        public class Price {
          private static final int BULK = 10;
          public static int of(int count, boolean member) {
            if (count >= BULK && member) {
              return 1;
            }
            return 2;
          }
        }
        """);
    assertThat(generateFor(folder.resolve("src"), "--budget", "2s", "--format", "lcov"))
        .as(said())
        .isZero();

    Path report = results().resolve("report");
    try (Stream<Path> pages = Files.list(report.resolve("source"))) {
      assertThat(pages.toList().getFirst())
          .content()
          .containsPattern("<a class=\"mark covered\"[^>]*>count &gt;&#x3D; BULK</a>")
          .containsPattern("<a class=\"mark covered\"[^>]*>member</a>")
          .containsPattern("<g class=\"block covered\"><title>6: return 1;")
          .contains("✓ true", "✓ false");
    }
    assertThat(report.resolve("coverage.info"))
        .content()
        .contains("SF:" + folder.toRealPath().resolve("src/shop/Price.java"), "BRF:4\nBRH:4");
    assertThat(farkas("explain", results().toString(), "Price.java:5")).as(said()).isZero();
    assertThat(out.toString()).contains("`count >= 10` true", "`member` false", "Price.of(");
  }

  @Test
  @InTier(Tier.ALL)
  void lcovCountsNestedFunctionsThatNoTestRuns() throws Exception {
    java(
        "Outer",
        """
        public class Outer {
          public static int sign(int a) {
            java.util.function.IntUnaryOperator unused =
                x -> x > 0 ? 1 : 2;
            return a > 0 ? 1 : 0;
          }
        }
        """);
    assertThat(generateFor(folder.resolve("src"), "--budget", "300ms", "--format", "lcov"))
        .as(said())
        .isLessThan(2);
    Path file = results().resolve("report/coverage.info");
    assertThat(file).content().contains("FNF:2\nFNH:1\n", "BRF:4\nBRH:2\n");
    LcovCheck.assertConsistent(file);
  }
}
