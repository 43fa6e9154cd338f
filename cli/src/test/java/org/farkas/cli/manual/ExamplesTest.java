package org.farkas.cli.manual;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.farkas.cli.CommandLineFixture;
import org.farkas.replay.store.StoredJson;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Each shipped example gets exactly the verdicts that its {@code expected.json} lists. */
@InTier(Tier.FAST)
class ExamplesTest extends CommandLineFixture {
  static List<Path> examples() throws IOException {
    try (Stream<Path> folders = Files.list(Path.of("../examples"))) {
      return folders.filter(each -> Files.exists(each.resolve("expected.json"))).sorted().toList();
    }
  }

  @ParameterizedTest
  @MethodSource("examples")
  void everyVerdictIsTheExpectedOne(Path example) throws IOException {
    JsonNode expected = StoredJson.mapper().readTree(example.resolve("expected.json").toFile());
    String function = expected.get("function").asText();
    List<String> arguments = new ArrayList<>();
    arguments.add("generate");
    arguments.add(example.resolve(expected.get("file").asText()).toString());
    arguments.add("--out=" + results());
    for (String option : List.of("function", "criterion", "scope")) {
      arguments.add("--" + option + "=" + expected.get(option).asText());
    }
    expected.get("arguments").forEach(argument -> arguments.add(argument.asText()));

    assertThat(farkas(arguments)).as(said()).isZero();

    List<String> wanted = new ArrayList<>();
    for (JsonNode condition : expected.get("conditions")) {
      for (String outcome : List.of("true", "false")) {
        wanted.add(describe(condition, outcome, condition.get(outcome).asText()));
      }
    }
    JsonNode result = result(function);
    assertThat(result.get("items"))
        .filteredOn(item -> !item.get("kind").asText().equals("condition"))
        .map(item -> item.get("text").asText() + " " + item.get("verdict").asText())
        .containsExactlyInAnyOrderElementsOf(
            expected.get("entries").valueStream().map(name -> name.asText() + " covered").toList());
    assertThat(notInSuite(result)).isEmpty();
    assertThat(conditionItems(result))
        .map(item -> describe(item, item.get("outcome").asText(), item.get("verdict").asText()))
        .containsExactlyInAnyOrderElementsOf(wanted);
    assertThat(result.get("replayMismatches")).isEmpty();
  }

  private static String describe(JsonNode condition, String outcome, String verdict) {
    return "line %s: %s %s %s"
        .formatted(condition.get("line"), condition.get("text").asText(), outcome, verdict);
  }
}
