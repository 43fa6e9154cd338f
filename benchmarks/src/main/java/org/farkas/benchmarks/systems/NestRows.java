package org.farkas.benchmarks.systems;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** The experiments of Sakti (2014, chapters 6 and 7) on synthetic targets. */
@NullMarked
record NestRows(Runs runs, int perShape) {
  private static final List<String> HARDNESS = List.of("al", "se", "sel", "dc", "dl");
  private static final List<String> ROYAL_ROADS =
      List.of("se", "se-scaled", "dl-flat", "rr-flat", "dl", "rr");

  void hardness(List<String> functions) throws IOException {
    Path file = nests(10_000);
    for (String cooling : List.of("", " --disable=extra-steps,seeding,deep-cooling")) {
      for (String fitness : functions.isEmpty() ? HARDNESS : functions) {
        row("cb-ff", file, "--evaluations=100000 --fitness=" + fitness + cooling);
      }
    }
  }

  void genetic(List<String> functions) throws IOException {
    Path file = nests(1 << 30);
    for (String algorithm : List.of("egaf", "dcs-et")) {
      for (String fitness : functions.isEmpty() ? ROYAL_ROADS : functions) {
        row(
            "egaf-stdg",
            file,
            "--evaluations=30000 --algorithm=" + algorithm + " --fitness=" + fitness);
      }
    }
  }

  private Path nests(long bound) throws IOException {
    List<SyntheticTarget> targets = SyntheticTargets.generate(perShape, bound);
    return Files.write(
        runs.folder().resolve("nests-%d-%d.c".formatted(perShape, bound)),
        IntStream.range(0, targets.size())
            .mapToObj(i -> targets.get(i).source("nest" + i))
            .toList());
  }

  private void row(String system, Path file, String options) {
    List<Runs.Units> all =
        runs.bySeed(
            system, List.of(Runs.line(file, "--all --deterministic --minimise=greedy " + options)));
    double one = 100.0 / (double) nestsOf(all.getFirst(), _ -> true).count();
    Runs.row(
        "% of the nests with `" + options + "`",
        "%s; with any seed %.1f"
            .formatted(
                Runs.spread(all, it -> one * (double) covered(it).count()),
                one * (double) all.stream().flatMap(NestRows::covered).distinct().count()));
  }

  /** The nests without an open target. */
  private static Stream<String> covered(Runs.Units run) {
    Set<String> open =
        nestsOf(run, it -> it.required("verdict").asText().equals("open"))
            .collect(Collectors.toSet());
    return nestsOf(run, _ -> true).filter(it -> !open.contains(it));
  }

  /** The nests that have such a target. */
  private static Stream<String> nestsOf(Runs.Units run, Predicate<JsonNode> target) {
    return run.results().stream()
        .flatMap(it -> it.required("items").valueStream())
        .filter(target)
        .map(it -> it.required("function").asText())
        .distinct();
  }
}
