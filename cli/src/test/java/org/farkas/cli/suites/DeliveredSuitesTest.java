package org.farkas.cli.suites;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.farkas.cli.CommandLineFixture;
import org.farkas.crosscheck.SanitizedRun;
import org.farkas.crosscheck.SuiteCheck;
import org.farkas.testing.InTier;
import org.farkas.testing.Sampled;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A sample of {@code benchmarks/benchmark crosscheck --suites}, and wrong results that it must
 * notice.
 */
class DeliveredSuitesTest extends CommandLineFixture {
  private static final String SOURCE =
      """
      int lookup(int id, unsigned *slot);
      static int level[4];
      static int broken(int x) { return 1 / (x - 9); }
      int unit(int id)
      {
          unsigned slot;
          if (lookup(id, &slot) != 0)
              return -1;
          switch (id) {
          case 1: return level[slot];
          case 9: return broken(id);
          default: return 0;
          }
      }
      """;

  private Path generated(Path file, String function) {
    int code =
        farkas(
            "generate",
            file.toString(),
            "--function",
            function,
            "--budget=4s",
            "--out=" + results());
    assertThat(code).as(said()).isZero();
    return functionFolder(function).getParent();
  }

  private SuiteCheck check(Path unit) throws IOException {
    return SuiteCheck.of("unit", unit, Files.createTempDirectory(folder, "check"));
  }

  private static void replace(Path file, String pattern, String replacement) throws IOException {
    String text = Files.readString(file);
    assertThat(text).containsPattern(pattern);
    Files.writeString(file, text.replaceAll(pattern, replacement));
  }

  @ParameterizedTest
  @Sampled(every = 4)
  @CsvSource({
    "stub/thermostat.c, thermostat",
    "pump/pump.c, pump_step",
    "list/queue.c, queue_take",
    "strings/setting.c, setting_parse"
  })
  void theSuiteOfAnExampleShowsItsTargets(String file, String function) throws IOException {
    SuiteCheck check = check(generated(Path.of("../examples", file), function));

    assertThat(check.differences()).isEmpty();
    assertThat(check.seen()).isGreaterThan(10);
  }

  @Test
  @InTier(Tier.ALL)
  void targetsOfAFaultingTestAndAStubThatDoesNotWriteAreNoticed() throws IOException {
    Path unit = generated(source(SOURCE), "unit");
    SuiteCheck right = check(unit);
    assertThat(right.differences()).isEmpty();
    assertThat(right.seen()).isEqualTo(5);

    replace(unit.resolve("result.json"), "\"notInSuite\" ?: ?true", "\"notInSuite\": false");
    assertThat(check(unit).differences())
        .satisfiesExactly(
            entry -> assertThat(entry).contains("`broken`: no delivered test"),
            label -> assertThat(label).contains("`case 9`: no delivered test"));

    replace(results().resolve("tests/test_unit.c"), "\\.writes_slot = 1", ".writes_slot = 0");
    assertThat(SanitizedRun.failureOf(unit, folder)).get().asString().contains("out of bounds");
  }

  @Test
  @InTier(Tier.ALL)
  void anEntryThatGcovDoesNotCountIsNoticed() throws IOException {
    Path unit = generated(source(SOURCE), "unit");
    ObjectMapper mapper = new ObjectMapper();
    JsonNode result = mapper.readTree(unit.resolve("result.json").toFile());
    ObjectNode broken = (ObjectNode) result.at("/items/0");
    broken.remove("notInSuite");
    broken.putArray("tests").add(result.at("/tests/0/id"));
    mapper.writeValue(unit.resolve("result.json").toFile(), result);

    assertThat(check(unit).differences()).singleElement().asString().contains("`broken`");
  }
}
