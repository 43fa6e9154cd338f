package org.farkas.benchmarks.speed;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.base.json.RecordJson;
import org.farkas.benchmarks.Measured;
import org.farkas.job.RunCosts;
import org.jspecify.annotations.NullMarked;

/**
 * One run of {@code farkas generate}, measured by GNU time.
 *
 * @param peakKibibytes the resident memory of the largest process
 * @param costs empty if this version records none
 */
@NullMarked
record SpeedRun(
    Path source,
    Path out,
    double seconds,
    double processorSeconds,
    long peakKibibytes,
    Optional<RunCosts> costs) {
  static SpeedRun of(Path launcher, Path source, String... options)
      throws IOException, InterruptedException {
    Path folder = source.resolveSibling("");
    Path out = folder.resolve("out");
    Path times = folder.resolve("time.txt");
    Path costs = folder.resolve("costs.json");
    Measured.timed(List.of(launcher.toString(), "--version"), folder).decided(); // builds it
    List<String> command =
        new ArrayList<>(List.of("env", "FARKAS_JAVA_OPTS=-D" + RunCosts.PROPERTY + "=" + costs));
    command.addAll(List.of("time", "-f", "%e %U %S %M", "-o", times.toString()));
    command.addAll(
        List.of(
            launcher.toString(), "generate", source.toString(), "--config=none", "--out=" + out));
    command.addAll(List.of(options));
    Measured run = Measured.timed(command, folder);
    if (run.exit() > 1) {
      throw new IOException(String.join(" ", command) + " failed:\n" + run.output());
    }
    double[] figures =
        Stream.of(Files.readAllLines(times).getLast().split(" ", -1))
            .mapToDouble(Double::parseDouble)
            .toArray();
    return new SpeedRun(
        source,
        out,
        figures[0],
        figures[1] + figures[2],
        (long) figures[3],
        Files.exists(costs)
            ? RecordJson.read(RecordJson.tree(costs), RunCosts.class)
            : Optional.empty());
  }

  /** The numbers of covered, infeasible and open targets. */
  String verdicts() throws IOException {
    try (Stream<Path> results =
        Files.find(
            out, 2, (file, _) -> file.endsWith("project.json") || file.endsWith("result.json"))) {
      JsonNode targets = RecordJson.tree(results.findFirst().orElseThrow()).path("targets");
      return Stream.of("covered", "infeasible", "open")
          .map(name -> targets.required(name).asText())
          .collect(Collectors.joining(", "));
    }
  }

  /** The shares of the wall time for compilers, for search and for the rest. */
  String shares() {
    if (costs.isEmpty()) {
      return "";
    }
    long compilers = Math.round(costs.get().compilerMillis() / (10 * seconds));
    long search = Math.round(costs.get().searchMillis() / (10 * seconds));
    return "%d %%, %d %%, %d %%".formatted(compilers, search, 100 - compilers - search);
  }

  String passes() {
    return costs
        .map(
            it ->
                it.passes().values().stream()
                    .flatMap(file -> file.values().stream())
                    .mapToInt(Integer::intValue)
                    .sum())
        .map(String::valueOf)
        .orElse("");
  }
}
