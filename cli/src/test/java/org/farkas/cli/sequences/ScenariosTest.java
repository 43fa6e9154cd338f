package org.farkas.cli.sequences;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.farkas.cli.CommandLineFixture;
import org.farkas.replay.store.StoredJson;
import org.junit.jupiter.api.Test;

/** Each stored test has its calls and values in the names of the source. */
class ScenariosTest extends CommandLineFixture {
  private List<JsonNode> scenarios(String function) throws IOException {
    Path file = functionFolder(function).resolve("tests/inputs.json");
    return StoredJson.mapper()
        .readTree(file.toFile())
        .get("tests")
        .valueStream()
        .map(each -> each.get("scenario"))
        .toList();
  }

  /** All but the names of the stubs of function pointers, which depend on the sizes of types. */
  private static List<Object> values(JsonNode scenario) {
    return List.of(
        scenario.get("operations"), scenario.findValues("size"), scenario.findValues("result"));
  }

  private static List<String> calls(JsonNode scenario) {
    return scenario
        .get("operations")
        .valueStream()
        .map(each -> each.path("call").asText())
        .toList();
  }

  @Test
  void valuesAreStoredByParameterAndMemberName() throws IOException {
    generate(
        """
        enum mode { OFF, ECO };
        struct oven { int spare; enum mode mode; short limits[4]; };
        static int offset;
        int sensor(void);
        int hot(const struct oven *oven, double gain) {
          if (oven->mode == ECO && oven->limits[2] == -7 && gain == 1.5 && offset == 9 && sensor() == 80) return 1;
          return 0;
        }
        """,
        "--function=hot");

    JsonNode hot =
        scenarios("hot").stream()
            .filter(each -> each.at("/stubs/0/result").asText().equals("80"))
            .findFirst()
            .orElseThrow();
    assertThat(calls(hot)).containsExactly("hot");
    assertThat(hot.at("/operations/0/arguments/oven/object").asText()).isEqualTo("oven");
    assertThat(hot.at("/operations/0/arguments/gain").asText()).isEqualTo("1.5");
    assertThat(hot.at("/objects/oven/members/mode").asText()).isEqualTo("ECO");
    assertThat(hot.at("/objects/oven/members/limits/elements/2").asText()).isEqualTo("-7");
    assertThat(hot.at("/variables/offset").asText()).isEqualTo("9");
  }

  @Test
  void eachCallOfASequenceIsAnOperation() throws IOException {
    generate(
        """
        int unlock(int key) {
          static int armed;
          if (armed && key == 2) return 1;
          armed = key == 5;
          return 0;
        }
        """,
        "--function=unlock",
        "--calls=2");

    assertThat(scenarios("unlock"))
        .extracting(each -> each.findValuesAsText("key"))
        .contains(List.of("5", "2"));
  }

  @Test
  void storedTestsFollowAReorderedParameterAndANewMember() throws IOException {
    String before =
        """
        struct job { int size; int (*done)(struct job *); };
        int fetch(int channel, struct job *into);
        int take(struct job *job, long limit) {
          struct job next;
          if (fetch(1, &next) == 4711 && next.size == 815) return 1;
          if (job && job->size == 1234 && limit == 99 && job->done && job->done(job) == 7) return 2;
          return 0;
        }
        """;
    generate(before, "--function=take");
    List<JsonNode> old = scenarios("take");
    Path seeds = Files.move(results(), folder.resolve("old"));

    generate(
        before
            .replace("struct job *job, long limit", "long limit, struct job *job")
            .replace("{ int size;", "{ long id; int size;")
            .replace("return 2", "return 3"),
        "--function=take",
        "--seeds=" + seeds);

    assertThat(errors.toString()).doesNotContain("stored test");
    assertThat(testsOf("take")).contains("take(99L, &job)", "expect_int(result, 3);");
    assertThat(scenarios("take"))
        .extracting(ScenariosTest::values)
        .containsAll(old.stream().map(ScenariosTest::values).toList());
  }
}
