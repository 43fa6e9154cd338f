package org.farkas.crosscheck;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Checks that a delivered suite passes with sanitizers, and that gcov sees every target that the
 * result counts as in the suite.
 *
 * @param targets an agreement, an explanation or a difference for each such target
 * @param problems what is wrong besides: a failed run, or counts that differ in some test
 */
public record SuiteCheck(
    String name, int tests, int notInSuite, Comparison targets, List<String> problems) {
  /**
   * Builds, runs and compares.
   *
   * @param unit a module's folder, with {@code result.json}
   * @param scratch an empty folder
   */
  public static SuiteCheck of(String name, Path unit, Path scratch) throws IOException {
    JsonNode result = new ObjectMapper().readTree(unit.resolve("result.json").toFile());
    Ledger ledger = Ledger.read(unit.resolve("result.json"));
    List<JsonNode> claimed =
        result
            .get("items")
            .valueStream()
            .filter(item -> item.get("verdict").asText().equals("covered"))
            .filter(item -> !item.path("notInSuite").asBoolean())
            .toList();
    Comparison targets = new Comparison();
    List<String> problems = new ArrayList<>();
    Optional<EmittedSuite> suite = UnitCheck.suite(unit, "test_", ledger);
    if (suite.isPresent()) {
      SanitizedRun.failureOf(suite.get(), scratch)
          .ifPresent(output -> problems.add("it fails with sanitizers:\n" + output));
      GcovCounts.Run run = GcovCounts.run(suite.get(), scratch, true);
      GcovTargets seen = new GcovTargets(ledger, suite.get(), run);
      problems.addAll(seen.differences());
      claimed.forEach(item -> seen.compare(item, targets));
    } else {
      claimed.forEach(item -> targets.differ(item.get("key").asText() + ": there is no suite"));
    }
    return new SuiteCheck(
        name,
        suite.map(each -> each.tests().size()).orElse(0),
        result.at("/targets/notInSuite").asInt(),
        targets,
        problems);
  }

  /** How many targets gcov sees. */
  public int seen() {
    return targets.agreements();
  }

  /** Everything that no known kind explains. */
  public List<String> differences() {
    return Stream.concat(problems.stream(), targets.differences().stream()).toList();
  }
}
