package org.farkas.cli.cpp;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import org.farkas.cli.WithoutLibrarySearch;
import org.farkas.cli.fixtures.CppFixture;
import org.farkas.replay.store.StoredJson;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;

/** A fault of C++ code has rank 1 only if a plain call with ordinary arguments reaches it. */
@WithoutLibrarySearch
class CppFindingsTest extends CppFixture {
  private static final String FAULTS =
      """
      class Scale { int step; public: Scale(); int apply() const { return 10 / step; } };
      class Motor {
       public:
        void link(int *to) { pin = to; }
        int level() const { return *pin; }
       private:
        int *pin = nullptr;
      };
      namespace detail { int hidden(bool last) { int all[2] = {}; return all[last ? 2 : 0]; } }
      int plain(bool last) { int all[2] = {}; return all[last ? 2 : 0]; }
      enum Mode { kOff, kOn };
      int by_mode(Mode mode, int n) { return mode != kOff && n == 77 ? 1 : 0; }
      """;

  @Test
  @InTier(Tier.ALL)
  void theRankSaysWhatElseAFaultNeeds() throws IOException {
    source(FAULTS);
    String out = results().toString();
    assertThat(
            farkas(
                "generate",
                folder.toString(),
                "--out",
                out,
                "--budget",
                "200ms",
                "--framework",
                "plain"))
        .as(said())
        .isLessThan(2);
    JsonNode project = StoredJson.mapper().readTree(results().resolve("project.json").toFile());
    assertThat(project.get("findings"))
        .as(project.get("findings").toPrettyString())
        .extracting(each -> each.get("line") + ": " + each.get("needs").asText())
        .containsExactlyInAnyOrder(
            "5: calls in an order that the API may forbid",
            "1: a stub that misbehaves",
            "9: a direct call of code that is not public",
            "10: ordinary arguments");
    // No test of it needs a value that the enumeration cannot hold.
    assertThat(project.findValue("gaps").findValuesAsText("function")).doesNotContain("by_mode");
  }
}
