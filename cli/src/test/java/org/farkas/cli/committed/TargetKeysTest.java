package org.farkas.cli.committed;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.farkas.base.ContentHash;
import org.farkas.cli.CommandLineFixture;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;

/** A target has the same key in every run that sees it, and no two targets share a key. */
class TargetKeysTest extends CommandLineFixture {
  private static final String HEADER =
      """
      static inline int clamp(int x, int high)
      {
          int small = x < 0;
          if (small || x > high) return 0;
          switch (x) { case 1: return 5; default: return x > 3 ? 3 : x; }
      }
      """;

  private Path write(String name, String text) throws IOException {
    Path file = folder.resolve(name);
    Files.createDirectories(file.getParent());
    return Files.writeString(file, text);
  }

  private JsonNode generate(Path file, String function, String criterion) throws IOException {
    deleteResults();
    int exit =
        farkas(
            "generate",
            file.toString(),
            "--function",
            function,
            "--criterion",
            criterion,
            "--scope",
            "all",
            "--deterministic",
            "--out",
            results().toString(),
            "--force");
    assertThat(exit).as(said()).isZero();
    return result(function);
  }

  /** What the targets in {@code clamp} are, by their keys. */
  private static Map<String, String> inClamp(JsonNode result) {
    assertThat(result.get("items").findValuesAsText("key")).doesNotHaveDuplicates();
    return result
        .get("items")
        .valueStream()
        .filter(item -> item.get("function").asText().equals("clamp"))
        .collect(
            Collectors.toMap(
                item -> item.get("key").asText(),
                item ->
                    "%s:%s %s %s"
                        .formatted(
                            item.get("line"),
                            item.get("column"),
                            item.get("kind"),
                            item.get("outcome"))));
  }

  @Test
  @InTier(Tier.ALL)
  void aFunctionInAHeaderHasTheSameKeysFromEveryFileCallerAndCriterion() throws IOException {
    write("Makefile", "");
    write("include/clamp.h", HEADER);
    Path first =
        write(
            "a/one.c", "#include \"../include/clamp.h\"\nint one(int x) { return clamp(x, 9); }\n");
    Path second =
        write(
            "two.c",
            """
            static int before(int y) { switch (y) { case 2: return y > 0 && y < 9; } return 0; }
            #include "include/clamp.h"
            int two(int x, int y) { return before(y) + clamp(x, y); }
            """);

    Map<String, String> all =
        inClamp(
            generate(
                second,
                "two",
                "statement,branch,condition,multiple-condition,mcdc,mcdc-unique-cause,values"));

    for (String criterion : List.of("mcdc,branch", "statement", "values,mcdc-unique-cause")) {
      assertThat(all).containsAllEntriesOf(inClamp(generate(first, "one", criterion)));
    }
    assertThat(all.keySet())
        .map(key -> key.replace("include/clamp.h:clamp:", ""))
        .contains(
            "d0.true",
            "d0.c1.false",
            "d0.c1.value.true",
            "d0.c0.unique-cause",
            "d0.row.FT",
            "d1.c0.true",
            "s0.case1",
            "entry0",
            "statement0",
            "value0.false");
  }

  @Test
  void aResultNamesItsFormatLanguageAndSource() throws IOException {
    Path file = write("clamp.c", HEADER);

    JsonNode result = generate(file, "clamp", "paths");

    assertThat(result.get("format").intValue()).isEqualTo(1);
    assertThat(result.get("language").asText()).isEqualTo("c");
    assertThat(result.get("sourceHash").asText())
        .isEqualTo(ContentHash.ofBytes(Files.readAllBytes(file)));
    assertThat(inClamp(result).keySet())
        .hasSize(5)
        .allMatch(key -> key.matches("clamp\\.c:clamp:path\\.[0-9a-f]{16}"));
  }
}
