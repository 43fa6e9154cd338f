package org.farkas.cli.stubs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.farkas.cli.CommandLineFixture;
import org.farkas.crosscheck.SanitizedRun;
import org.farkas.testing.InTier;
import org.farkas.testing.Sampled;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** No delivered test depends on memory that its stubs leave uninitialised. */
class StubOutputsTest extends CommandLineFixture {
  private static final String DECLARATIONS =
      """
      #include <sys/stat.h>
      struct handle { unsigned kind, slot; };
      int lookup(int id, struct handle *out);
      int fetch(int id, void *out);
      void sample(unsigned *out);
      static int level[4];
      """;

  @ParameterizedTest
  @Sampled(every = 3)
  @ValueSource(
      strings = {
        "struct handle h; if (lookup(id, &h) != 0) return -1; return level[h.slot];",
        "unsigned v; sample(&v); return level[v];",
        "unsigned slot; if (fetch(id, &slot) != 0) return -1; return level[slot];",
        "struct stat s; if (fstat(id, &s) != 0) return -1; return level[s.st_nlink];",
        "struct handle *h = __builtin_alloca(8); lookup(id, h); return level[h->slot];"
      })
  void theStubWritesWhatTheTestReads(String body) throws IOException {
    assertPassesWithSanitizers(body);
  }

  @ParameterizedTest
  @Sampled(every = 2)
  @ValueSource(ints = {3, 40})
  void theStubWritesInEachIteration(int count) throws IOException {
    assertPassesWithSanitizers(
        "for (int i = 0; i < %d; i++) { unsigned v; sample(&v); level[v] = i; } return 0;"
            .formatted(count));
  }

  private void assertPassesWithSanitizers(String body) throws IOException {
    String text = DECLARATIONS + "int f(int id) { " + body + " }\n";

    assertThat(generate(text, "--function", "f", "--budget", "5s")).as(said()).isZero();

    assertThat(notInSuite(result("f"))).as(said()).isEmpty();
    assertThat(SanitizedRun.failureOf(functionFolder("f").getParent(), folder)).isEmpty();
  }

  @Test
  @InTier(Tier.ALL)
  void aRunThatReadsWhatNoStubCanWriteIsNotInTheSuite() throws IOException {
    String text =
        """
        static int level[4];
        int query(int id, ...);
        int f(int id) { unsigned slot; if (query(id, &slot, 0) != 0) return -1; return level[slot]; }
        """;

    assertThat(generate(text, "--function", "f", "--budget", "2s")).as(said()).isZero();

    assertThat(notInSuite(result("f"))).containsExactly("query(id, &slot, 0) != 0 false");
    assertThat(said()).contains("a read of memory that the stub of query() does not write");
    assertThat(SanitizedRun.failureOf(functionFolder("f").getParent(), folder)).isEmpty();
  }
}
