package org.farkas.benchmarks.systems;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.benchmarks.field.MavenJars;
import org.jspecify.annotations.NullMarked;

/** The experiments of Sakti (2014) on the classes of {@code benchmarks/data/java.json}. */
@NullMarked
record JavaRows(Runs runs) {
  void hybrids(Path originals) throws IOException {
    for (String budget : List.of("1s", "6s")) {
      for (String hybrid : List.of("none", "both")) {
        branches(
            "csb-stdg",
            "hybrids",
            "--budget=" + budget + " --hybrid=" + hybrid,
            originals.resolve("jdk"));
      }
    }
  }

  void components() throws IOException {
    branches("jtexpert", "libraries", "--budget=2s");
    branches(
        "jtexpert",
        "libraries",
        "--budget=2s --disable=sequences,seeding,diversification,anonymous");
  }

  void hadoop() throws IOException {
    List<Runs.Units> all = runs.bySeed("jtexpert-exceptions", lines("hadoop", "--budget=2s"));
    Runs.row("failing lines", Runs.spread(all, it -> (double) places(it, ".*").count()));
    Runs.row(
        "crashes of the JVM, with their numbers of seeds",
        all.stream()
            .flatMap(it -> places(it, "JVM crash"))
            .collect(Collectors.groupingBy(it -> it, TreeMap::new, Collectors.counting())));
  }

  private static Stream<String> places(Runs.Units run, String kind) {
    return run.results().stream()
        .flatMap(it -> it.required("findings").valueStream())
        .filter(it -> it.required("kind").asText().matches(kind))
        .map(it -> it.required("file").asText() + ":" + it.required("line"))
        .distinct();
  }

  private void branches(String system, String set, String options, Path... folders)
      throws IOException {
    List<List<String>> lines = lines(set, options);
    Stream.of(folders).forEach(it -> lines.add(Runs.line(it, options)));
    Runs.row(
        "% of the branches with `" + options + "`",
        Runs.spread(runs.bySeed(system, lines), Runs.Units::percent));
  }

  /** One run for the classes of each library. */
  private List<List<String>> lines(String set, String options) throws IOException {
    List<List<String>> lines = new ArrayList<>();
    for (JsonNode library :
        new ObjectMapper()
            .readTree(runs.root().resolve("benchmarks/data/java.json").toFile())
            .required(set)) {
      List<Path> jars =
          MavenJars.fetch(runs.folder().resolve("jars"), library.required("artifacts"));
      String main =
          library.requiredAt("/artifacts/0").asText().replaceFirst(".*?:", "").replace(':', '-')
              + ".jar";
      List<String> line = new ArrayList<>(Runs.line(jars.getFirst().resolveSibling(main), options));
      line.add("--class-path=" + jars.getFirst().resolveSibling("*"));
      library.required("classes").forEach(it -> line.add("--include=" + it.asText()));
      lines.add(line);
    }
    return lines;
  }
}
