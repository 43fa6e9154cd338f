package org.farkas.benchmarks.field.whole;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.benchmarks.field.Command;
import org.farkas.benchmarks.field.Share;
import org.jspecify.annotations.NullMarked;

/**
 * What the library search has reached in one code base, by Farkas's own results.
 *
 * @param project its {@code project.json}; any part may be missing
 */
@NullMarked
record FunnelRun(String repository, WholeResult result, JsonNode project) {
  private static final String SUCCEEDED = "succeeded";

  /** A run that was refused or cut, or has failed, reaches nothing. */
  private boolean counts() {
    return (result.status() == 0 || result.status() == 1) && project.has("targets");
  }

  /** The public functions for which a call has succeeded. */
  Share called() {
    long all = entries("functions").count();
    return new Share(counts() ? all - uncalled().size() : 0, all);
  }

  /** By public calls alone. */
  Share coveredByLibrary() {
    long internal =
        project
            .path("libraries")
            .valueStream()
            .mapToLong(it -> it.at("/internal/targets").asLong())
            .sum();
    return ofTargets(sum("files", "coveredByLibrary") - internal);
  }

  Share coveredByAll() {
    return ofTargets(
        project.at("/targets/covered").asLong() - project.at("/targets/notInSuite").asLong());
  }

  long lostTests() {
    return sum("libraries", "undeliveredTests");
  }

  List<JsonNode> uncalled() {
    return entries("functions").filter(it -> !outcome(it).equals(SUCCEEDED)).toList();
  }

  List<JsonNode> losses() {
    return entries("losses").toList();
  }

  static String outcome(JsonNode function) {
    return function.path("outcome").asText("unknown");
  }

  /** Why the run does not count; else the loss that blocks most targets, or most functions. */
  String blocker() {
    if (!counts()) {
      return result.status() == Command.TIMED_OUT
          ? "cut"
          : ("exit code " + result.status() + " " + project.at("/failures/0/code").asText())
              .strip();
    }
    if (project.path("libraries").isEmpty()) {
      return "no library search";
    }
    return losses().stream()
        .filter(it -> it.path("targets").asLong() > 0)
        .max(Comparator.comparingLong(it -> it.path("targets").asLong()))
        .map(it -> "%s (%d targets)".formatted(describe(it), it.path("targets").asLong()))
        .orElseGet(this::commonestOutcome);
  }

  private String commonestOutcome() {
    return uncalled().stream()
        .collect(Collectors.groupingBy(FunnelRun::outcome, TreeMap::new, Collectors.counting()))
        .entrySet()
        .stream()
        .max(Map.Entry.comparingByValue())
        .map(it -> "%s (%d functions)".formatted(it.getKey(), it.getValue()))
        .orElse(project.findValue("funnel") == null ? "no funnel in the report" : "");
  }

  private static String describe(JsonNode loss) {
    String detail = loss.path("detail").asText();
    return loss.path("cause").asText("unknown") + (detail.isEmpty() ? "" : ": " + detail);
  }

  private Share ofTargets(long covered) {
    return new Share(counts() ? covered : 0, project.at("/targets/total").asLong());
  }

  private long sum(String list, String member) {
    return project.path(list).valueStream().mapToLong(it -> it.path(member).asLong()).sum();
  }

  private Stream<JsonNode> entries(String list) {
    return project
        .path("libraries")
        .valueStream()
        .flatMap(it -> it.path("funnel").path(list).valueStream());
  }
}
