package org.farkas.cli.options;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.farkas.cli.CommandLineFixture;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Options in a farkas.yaml: what they do, what wins, and what is said of mistakes. */
class ConfigurationTest extends CommandLineFixture {
  private static final String TEXT =
      """
      int limit;
      int positive(int x) { return x > 0; }
      int f(int x) { if (x > 3) return 1; if (x == LOW) return 2; return 0; }
      int g(const int *p, int n) { if (!p) return -1; return p[0] > n ? 1 : 0; }
      """;

  /** The file that the example of the reference configures. */
  private static final String RING =
      """
      struct ring { int items[8]; unsigned head, count; };
      static struct ring ring;

      int ring_ok(int value)
      {
          return ring.count <= 8;
      }

      int ring_put(int value)
      {
          if (ring.count > 8) return -2;
          if (ring.count == 8) return -1;
          if (ring.head > 7) return -3;
          ring.items[(ring.head + ring.count++) % 8] = value;
          if (value > 100) return -4;
          return 0;
      }

      int ring_sum(const int *weights)
      {
          int sum = 0;
          if (!weights) return -1;
          for (unsigned i = 0; i < 4; i++)
              if (weights[i] > 0) sum++;
          return sum;
      }
      """;

  private int generateWith(String... options) throws IOException {
    return generate(TEXT, options);
  }

  private void write(String yaml) throws IOException {
    Files.writeString(folder.resolve("unit.c"), TEXT);
    Files.writeString(folder.resolve("farkas.yaml"), yaml);
  }

  private static List<String> infeasible(JsonNode result) {
    List<String> texts = new ArrayList<>();
    for (JsonNode item : result.get("items")) {
      if (item.get("verdict").asText().equals("infeasible")) {
        texts.add(item.get("text").asText() + " " + item.get("outcome").asText());
      }
    }
    return texts;
  }

  private static String firstYaml(String page) {
    Matcher block = Pattern.compile("```yaml\n(.*?)```", Pattern.DOTALL).matcher(page);
    assertThat(block.find()).isTrue();
    return block.group(1);
  }

  @Test
  void theExampleOfTheDocumentationDoesWhatItSays() throws IOException {
    String page = Files.readString(Path.of("../docs/reference/configuration.md"));
    Files.writeString(folder.resolve("farkas.yaml"), firstYaml(page));
    Path source = Files.writeString(folder.resolve("ring.c"), RING);
    int code =
        farkas(List.of("generate", source.toString(), "--out", folder.resolve("out").toString()));
    assertThat(code).as(said()).isZero();
    assertThat(errors.toString()).contains("using the options in " + folder.resolve("farkas.yaml"));
    JsonNode both = result("ring_put");
    assertThat(both.get("criterion").asText().split(","))
        .containsExactlyInAnyOrder("mcdc", "branch");
    assertThat(infeasible(both))
        .containsOnly(
            "ring.count > 8 true",
            "ring.head > 7 true",
            "value > 100 true",
            "!weights true",
            "weights false");
    assertThat(itemsOf(both, "ring_put").toString()).contains("ring_ok");
    assertThat(itemsOf(both, "ring_sum").toString())
        .contains("ring_sum/unrolling-")
        .doesNotContain("ring_ok");
  }

  @Test
  @InTier(Tier.ALL)
  void theMoreSpecialPlaceWins() throws IOException {
    write(
        """
        criterion: statement
        range: {'x': 0..9, limit: 1..2}
        flags: [-DLOW=1]
        files:
          unit.c:
            criterion: branch
            functions:
              f:
                range: {x: 0..3}
                precondition: positive
        """);
    assertThat(generateWith("--function=f", "--function=g")).as(errors.toString()).isZero();
    assertThat(result("f").get("criterion").asText()).isEqualTo("branch");
    assertThat(infeasible(result("f"))).containsExactly("x > 3 true");
    assertThat(result("f").toString())
        .contains("range of x: 0..3 (fixed by the user)", "range of limit: 1..2")
        .doesNotContain("0..9");
    assertThat(itemsOf(result("f"), "f").toString()).contains("positive");
    assertThat(itemsOf(result("g"), "g").toString()).doesNotContain("positive");

    assertThat(generateWith("--function=f", "--criterion=mcdc", "--range=x=0..5", "--", "-DLOW=7"))
        .as(errors.toString())
        .isZero();
    assertThat(result("f").get("criterion").asText()).isEqualTo("mcdc");
    assertThat(infeasible(result("f"))).containsExactly("x == LOW true");

    assertThat(generateWith("--function=f", "--config=none", "--", "-DLOW=7")).isZero();
    assertThat(result("f").get("criterion").asText()).isEqualTo("mcdc");
    assertThat(result("f").has("precondition")).isFalse();
    assertThat(infeasible(result("f"))).containsExactly("x == LOW true");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "budgt: 3s|1:1|there is no option 'budgt' here|did you mean 'budget'?",
        "files:;  unit.c:;    functions:;      f:;        lenght: {p: 3}|5:9|no option 'lenght' of"
            + " functions|did you mean 'length'?",
        "files:;  unit.c:;    functions:;      ff: {seed: 3}|4:7|has no function 'ff'|did you mean"
            + " 'f'?",
        "files:;  uni.c: {seed: 3}|2:3|there is no file 'uni.c'|did you mean 'unit.c'?",
        "functions:;  f: {seed: 3}|1:1|list functions under their file|files: / FILE.c",
        "seed: 1;range:;  limt: 0..3|3:3|'limt' names no parameter of|did you mean 'limit'?",
        "seed: 1;range:;  limit: 3..0|3:3|its low end is above its high end|",
        "criterion: brunch|1:1|there is no criterion 'brunch'|the choices are statement",
        "seed: 1;budget: soon|2:1|budget|",
        "seed: [1, 2]|1:7|a value is missing here|",
        "range: x=3|1:8|a mapping of names to values is expected here|such as lines NAME: VALUE",
        "wrap: maybe|1:1|'wrap' must be true or false|",
        "seed: 1;seed: 2|2:1|'seed'|",
        "a: [|1:5|invalid YAML|",
        "files:;  unit.c:;    functions:;      f: {wrap: true}|4:11|'wrap' applies to whole files"
            + " only|move",
        "files:;  unit.c: {jobs: 2}|2:12|there is no option 'jobs' here|move it to the top level",
        "resume: true|1:1|there is no option 'resume' here|give --resume on the command line",
        "seed: 1;format: [lcov, pdf]|2:16|there is no format 'pdf'|",
        "seed: 1;fitness: al|2:1|are for --strategy evolve|",
        "seed: x;budget: soon|2:1|'soon' is not a duration|",
      })
  void mistakesAreNamedWithTheirLine(String yaml, String place, String message, String advice)
      throws IOException {
    write(yaml.replace(';', '\n') + "\n");
    assertThat(generateWith("--function=f", "--", "-DLOW=1")).isEqualTo(2);
    assertThat(errors.toString())
        .contains(folder.resolve("farkas.yaml") + ":" + place + ": error: ", message)
        .contains(advice == null ? "" : advice);
    assertThat(folder.resolve("out")).doesNotExist();
  }

  @Test
  void anotherFileCanBeNamedAndItsPathsAreRelativeToIt() throws IOException {
    write("{}");
    Path other = Files.createDirectories(folder.resolve("settings"));
    Files.createDirectories(other.resolve("include"));
    Files.writeString(other.resolve("include/low.h"), "#define LOW -5\n");
    Path named =
        Files.writeString(
            other.resolve("farkas.yaml"),
            """
            files:
              ../unit.c:
                flags: [-Iinclude, -include, include/low.h]
                range: {x: -9..2}
            """);
    assertThat(generateWith("--function=f", "--config=" + named)).as(errors.toString()).isZero();
    assertThat(infeasible(result("f"))).containsExactly("x > 3 true");
    assertThat(generateWith("--function=f", "--config=" + folder.resolve("no.yaml"))).isEqualTo(2);
    assertThat(errors.toString())
        .contains("there is no file", "use --config none to run without a configuration file");
  }

  @Test
  void otherFilesOfTheProgramAreNamedFromWhereItStands() throws IOException {
    write("files: {unit.c: {with: parts/other.c}}\n");
    String text = "int helper(int); int h(int x) { if (helper(x) == 3) return 1; return 0; }\n";
    Files.createDirectories(folder.resolve("parts"));
    Files.writeString(
        folder.resolve("parts/other.c"), "int helper(int x) { return x > 5 ? 4 : 2; }\n");
    assertThat(generate(text, "--function=h")).as(errors.toString()).isZero();
    assertThat(infeasible(result("h"))).containsExactly("helper(x) == 3 true");
  }

  @Test
  void theOutputAndAPostconditionCanBeConfiguredAboveTheSource() throws IOException {
    Files.writeString(
        folder.resolve("farkas.yaml"),
        """
        out: results
        format: [lcov]
        files: {src/a.c: {functions: {f: {postcondition: small}}}}
        """);
    Path source =
        Files.writeString(
            Files.createDirectory(folder.resolve("src")).resolve("a.c"),
            "int f(int x) { return x & 3; }\nint small(int result) { return result < 4; }\n");

    assertThat(farkas("generate", source.toString(), "--function=f")).as(said()).isZero();
    assertThat(result(folder.resolve("results"), "f").get("items"))
        .anyMatch(
            item ->
                item.get("kind").asText().equals("postcondition")
                    && item.get("verdict").asText().equals("infeasible"));
    assertThat(folder.resolve("results/report/coverage.info")).exists();

    assertThat(farkas("generate", source.toString(), "--all")).isEqualTo(2);
    assertThat(said()).contains("farkas.yaml:3:35: error: --postcondition belongs to one function");
  }

  @Test
  void certificatesHoldWhereAnotherFunctionsCriterionMarksMore() throws IOException {
    Files.writeString(
        folder.resolve("farkas.yaml"), "files: {unit.c: {functions: {g: {criterion: values}}}}");
    assertThat(
            notCoveredIn(
                """
                int f(unsigned char x) { if (x > 300) return 1; return 0; }
                int g(int a, int b) { return a == b; }
                """))
        .containsExactly("f: x > 300 true infeasible");
    assertThat(result("g").get("criterion").asText()).isEqualTo("mcdc,values");
    assertThat(farkas("certify", results().toString())).as(said()).isZero();
  }
}
