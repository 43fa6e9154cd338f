package org.farkas.cli.options;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.farkas.cli.CommandLineFixture;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An option of an earlier release is refused with the text to write, and that text is accepted. */
@InTier(Tier.FAST)
class RemovedOptionsTest extends CommandLineFixture {

  private int generateWith(String file, String options) {
    List<String> line = new ArrayList<>(List.of("generate", folder.resolve(file).toString()));
    line.add("--out=" + folder.resolve("out"));
    line.addAll(options.isEmpty() ? List.of() : List.of(options.split(" ", -1)));
    return farkasInRealTime(line);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          a.c    | ''                  | --assert-calls all   | --strict-checks all
          A.java | ''                  | --assert-calls=all   | --strict-checks all
          a.c    | --strategy=refine   | --coarsening off     | --disable coarsening
          a.c    | --strategy=arc      | --invariants=off     | --disable invariants
          A.java | --strategy=jtexpert | --without seeding,sequences | --disable seeding,sequences
          a.c    | ''                  | --callees stubs      | --callees stub
          a.c    | ''                  | --strategy ARC-B     | --strategy arc
          a.c    | ''                  | --strategy la        | --strategy late-aliases
          a.c    | ''                  | --strategy cpa       | --strategy cpa-stdg
          a.c    | ''                  | --strategy csb       | --strategy csb-stdg
          a.c    | ''                  | --strategy egaf      | --strategy egaf-stdg
          A.java | ''                  | --strategy ig-pr-ioocc | --strategy jtexpert
          a.c    | ''                  | --strategy portfolio+trees | --strategy portfolio
          a.c | '' | --strategy refine-without-coarsening | --strategy refine --disable coarsening
          """)
  void aCommandLineGetsItsReplacement(String file, String others, String removed, String now) {
    assertThat(generateWith(file, (removed + " " + others).strip())).isEqualTo(2);
    assertThat(said()).contains("no longer exists", "write instead: " + now + "\n");

    // Options are checked before the source is read, so a missing file shows that they passed.
    generateWith(file, (now + " " + others).strip());
    assertThat(said()).contains("[file-missing]");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          assert-calls: all             | write instead: strict-checks: all
          assert-calls: commands        | remove it; tests count the calls of commands
          workers: 2                    | remove it; searches use the processors that --jobs
          coarsening: off               | write instead: disable: [coarsening]
          without: [seeding, sequences] | write instead: disable: [seeding, sequences]
          strategy: la                  | write instead: strategy: late-aliases
          files: {a.c: {functions: {f: {invariants: off}}}} | write instead: disable: [invariants]
          """)
  void aConfigurationGetsTheLineToWrite(String line, String advice) throws IOException {
    Files.writeString(folder.resolve("a.c"), "int f(void) { return 1; }\n");
    Path file = Files.writeString(folder.resolve("farkas.yaml"), "seed: 1\n" + line + "\n");

    assertThat(generateWith("a.c", "")).isEqualTo(2);
    assertThat(said()).contains(file.getFileName() + ":2", advice, "[bad-configuration]");
  }
}
