package org.farkas.cli.stubs;

import static org.assertj.core.api.Assertions.assertThat;

import org.farkas.cli.WithoutLibrarySearch;
import org.farkas.cli.fixtures.ProjectFixture;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Stubs allocate as the key {@code allocators} or the project's source says. */
@InTier(Tier.ALL)
@WithoutLibrarySearch
class AllocatorsTest extends ProjectFixture {
  private static final String USER =
      """
      char *obtain(int tag, unsigned n);
      int fill(void) {
        char *p = obtain(1, 3000);
        if (!p) return -1;
        p[2999] = 1;
        return 0;
      }
      int other(int x) { return x + 1; }
      """;

  @Test
  void aListedFunctionAllocatesAndAMisspeltNameIsReported() throws Exception {
    file("a.c", USER);
    file("farkas.yaml", "allocators: [obtain(_, size), obtian]\n");

    assertThat(run("--strengthen=off")).as(said()).isZero();

    assertThat(said()).contains("has the name 'obtian'").doesNotContain("'obtain'");
    assertThat(withHeader("farkas-out/tests/test_a.c")).contains("return farkas_malloc(n);");
    assertThat(shell("make -C farkas-out/tests test")).isZero();
  }

  @Test
  void aFunctionIsSearchedAgainWhenTheSummaryOfItsCalleeChanges() throws Exception {
    file(
        "a.c", "int mode(int);\nint f(int x) { return mode(x) + 1; }\nint g(void) { return 1; }\n");
    file("b.c", "int mode(int x) { if (x) return 0; return 3; }\n");
    assertThat(run("--include=a.c", "--strengthen=off")).as(said()).isZero();

    edit("b.c", "return 3", "return 4");
    assertThat(run("--include=a.c", "--strengthen=off")).as(said()).isZero();

    assertThat(searched()).containsExactly("f");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "obtain(tag, size) | has the parameter 'tag'",
        "obtain(size, size) | has 'size' twice",
        "obtain(_, _) | needs a parameter 'size' or 'free'",
        "obtain(free, size) | cannot both free and allocate",
        "obtain size | is neither a name nor a name with parameters",
        "obtain(_, _, size) | does not fit this declaration"
      })
  void aBadEntryIsRefused(String entry, String message) throws Exception {
    file("a.c", USER);
    file("farkas.yaml", "allocators:\n  - " + entry + "\n");

    assertThat(run()).as(said()).isEqualTo(2);

    assertThat(said()).containsOnlyOnce(message);
  }
}
