package org.farkas.benchmarks.field.whole;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.farkas.base.json.RecordJson;
import org.farkas.benchmarks.field.Command;
import org.jspecify.annotations.NullMarked;

/**
 * Where the targets and the time of a run have gone, by Farkas's own results.
 *
 * @param targets by their fate; a file without a result counts as one
 * @param problems why the run is not clean
 */
@NullMarked
record RunAccount(Map<String, Long> targets, Map<String, Long> stageMillis, List<String> problems) {
  static final String IN_SUITE = "in a suite";
  private static final String INFEASIBLE = "infeasible";
  private static final String FAULT = "only with a fault";
  private static final String LOST = "lost in delivery";
  private static final String REFUSED = "refused";
  private static final String UNSEARCHED = "never searched";
  static final List<String> FATES = List.of(IN_SUITE, INFEASIBLE, FAULT, LOST, REFUSED, UNSEARCHED);

  private static final double LEAST_DELIVERED = 0.97;
  private static final int INTERNAL_ERROR = 4;

  /** Reads the output folder of a run. {@code failures} says which of its suites do not pass. */
  static RunAccount of(Path out, Command run, Path costs, List<String> failures) {
    JsonNode project = RecordJson.tree(out.resolve("project.json"));
    Map<String, Long> targets = targets(project);
    List<String> problems = new ArrayList<>(failures);
    if (project.isMissingNode() || !Files.exists(out.resolve("report/index.html"))) {
      problems.add("no report");
    }
    if (run.status() == INTERNAL_ERROR || run.output().contains("[step-failed]")) {
      problems.add("an internal error");
    }
    project
        .path("failures")
        .forEach(
            it -> problems.add(it.path("file").asText() + " failed: " + it.path("code").asText()));
    double delivered = targets.getOrDefault(IN_SUITE, 0L).doubleValue();
    double lost = targets.getOrDefault(LOST, 0L).doubleValue();
    if (delivered == 0 || delivered < LEAST_DELIVERED * (delivered + lost)) {
      problems.add(
          "the suites have %.0f of %.0f covered targets".formatted(delivered, delivered + lost));
    }
    Map<String, Long> stages = new TreeMap<>();
    RecordJson.tree(costs)
        .path("stageMillis")
        .forEachEntry((name, millis) -> stages.put(name.toLowerCase(Locale.ROOT), millis.asLong()));
    return new RunAccount(targets, stages, problems);
  }

  private static Map<String, Long> targets(JsonNode project) {
    Map<String, Long> targets = new TreeMap<>();
    targets.put(
        IN_SUITE,
        project.at("/targets/covered").asLong() - project.at("/targets/notInSuite").asLong());
    project
        .path("files")
        .forEach(file -> file.path("gaps").forEach(it -> targets.merge(fate(it), 1L, Long::sum)));
    project
        .path("untested")
        .forEach(
            it ->
                targets.merge(
                    it.path("waits").asBoolean() ? UNSEARCHED : REFUSED,
                    it.path("targets").asLong(),
                    Long::sum));
    return targets;
  }

  private static String fate(JsonNode gap) {
    String cause = gap.path("cause").asText("unknown");
    return switch (gap.path("verdict").asText()) {
      case "infeasible" -> INFEASIBLE;
      case "not in suite" -> cause.equals("fault") ? FAULT : LOST;
      default ->
          switch (cause) {
            case "no time", "not tried" -> UNSEARCHED;
            case "lost", "withheld", "left out" -> LOST;
            default -> cause;
          };
    };
  }
}
