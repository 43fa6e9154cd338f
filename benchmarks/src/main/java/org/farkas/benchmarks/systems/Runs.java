package org.farkas.benchmarks.systems;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.benchmarks.field.Command;
import org.farkas.report.json.ResultReader;
import org.jspecify.annotations.NullMarked;

/** Runs of {@code farkas generate}, each on one processor. A finished run is not repeated. */
@NullMarked
record Runs(Path root, Path folder, Executor pool, int seeds) {
  /** The results of some runs: one for each C file or Java class. */
  record Units(List<JsonNode> results) {
    int count(String kind) {
      return results.stream().mapToInt(it -> it.at("/targets/" + kind).asInt()).sum();
    }

    double percent() {
      return 100.0 * count("covered") / count("total");
    }

    String verdicts() {
      return "%d targets: %d covered, %d infeasible, %d open"
          .formatted(count("total"), count("covered"), count("infeasible"), count("open"));
    }
  }

  static List<String> line(Path subject, String options) {
    return with(List.of(subject.toString()), options);
  }

  static List<String> with(List<String> line, String options) {
    return Stream.concat(line.stream(), Stream.of(options.strip().split(" +", -1))).toList();
  }

  Units of(String system, List<List<String>> lines) {
    return joined(start(system, lines, 1));
  }

  List<Units> bySeed(String system, List<List<String>> lines) {
    return IntStream.rangeClosed(1, seeds)
        .mapToObj(seed -> start(system, lines, seed))
        .toList()
        .stream()
        .map(Runs::joined)
        .toList();
  }

  /** The mean, and the range. */
  static String spread(List<Units> bySeed, ToDoubleFunction<Units> figure) {
    DoubleSummaryStatistics all = bySeed.stream().mapToDouble(figure).summaryStatistics();
    return "%.1f (%.1f to %.1f)".formatted(all.getAverage(), all.getMin(), all.getMax());
  }

  static void row(String measure, Object figure) {
    System.out.println("| " + measure + " | " + figure + " |");
  }

  private static Units joined(List<CompletableFuture<List<JsonNode>>> runs) {
    return new Units(runs.stream().flatMap(it -> it.join().stream()).toList());
  }

  private List<CompletableFuture<List<JsonNode>>> start(
      String system, List<List<String>> lines, int seed) {
    return lines.stream()
        .map(it -> CompletableFuture.supplyAsync(() -> run(system, it, seed), pool))
        .toList();
  }

  private List<JsonNode> run(String system, List<String> line, int seed) {
    Path out = folder.resolve("%s-%x-%d".formatted(system, line.hashCode(), seed));
    Path log = Path.of(out + ".txt");
    List<String> words =
        new ArrayList<>(
            List.of(
                root.resolve("farkas").toString(),
                "generate",
                "--strategy=" + system,
                "--seed=" + seed,
                "--jobs=1",
                "--out=" + out));
    words.addAll(line);
    try {
      if (!Files.exists(log)) {
        Command.run(folder, Duration.ofMinutes(1), List.of("rm", "-rf", out.toString()))
            .require("rm");
        Command run = Command.run(folder, Duration.ofHours(1), words);
        if (run.status() != 1) {
          run.require(String.join(" ", words));
        }
        Files.writeString(log, words + "\n" + run.output());
      }
      try (Stream<Path> files = Files.walk(out)) {
        return files
            .filter(it -> it.endsWith("result.json"))
            .sorted()
            .map(ResultReader::tree)
            .toList();
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
