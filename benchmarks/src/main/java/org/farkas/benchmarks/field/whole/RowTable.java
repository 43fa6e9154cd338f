package org.farkas.benchmarks.field.whole;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.farkas.base.ProjectFiles;
import org.farkas.base.json.RecordJson;
import org.farkas.benchmarks.field.CodeBase;
import org.jspecify.annotations.NullMarked;

/** Prints the size and the strength of the installed rows of stored runs. */
@NullMarked
final class RowTable {
  private static final int LINE_WIDTH = 100;

  private RowTable() {}

  static void print(List<CodeBase> bases, RunStore store, PrintStream out) throws IOException {
    out.println(
        "| code base | installed lines | of the source | targets, installed | targets, all rows |"
            + " mutants, installed | mutants, all rows | kills for 100 lines |");
    out.println("|---".repeat(8) + "|");
    for (CodeBase base : bases) {
      if (store.read(base).isPresent()) {
        out.println(row(base, store.cloneOf(base)));
      }
    }
    out.println();
  }

  static String row(CodeBase base, Path clone) throws IOException {
    JsonNode project = RecordJson.tree(clone.resolve("farkas-out/project.json"));
    JsonNode installed = strength(project, "installed");
    JsonNode all = strength(project, "public");
    long lines = lines(installedFiles(project, clone));
    return String.format(
        Locale.ROOT,
        "| %s | %d | %.1f %% | %.1f %% | %.1f %% | %.1f %% | %.1f %% | %.0f |",
        base.repository(),
        lines,
        percent(lines, lines(sources(base, clone))),
        percent(installed, "targets", "allTargets"),
        percent(all, "targets", "allTargets"),
        percent(installed, "killed", "mutants"),
        percent(all, "killed", "mutants"),
        percent(installed.path("killed").asLong(), lines));
  }

  /** A kind of tests that is missing has zeros. */
  private static JsonNode strength(JsonNode project, String kind) {
    return project
        .path("strength")
        .valueStream()
        .filter(it -> it.path("kind").asText().equals(kind))
        .findFirst()
        .orElse(project.path(kind));
  }

  private static List<Path> installedFiles(JsonNode project, Path clone) {
    return project
        .path("libraries")
        .valueStream()
        .map(it -> clone.resolve(it.at("/installed/file").asText()))
        .filter(Files::isRegularFile)
        .flatMap(
            it ->
                Stream.of(
                    it, it.resolveSibling("farkas_rows.h"), it.resolveSibling("farkas_rows.hpp")))
        .distinct()
        .toList();
  }

  private static List<Path> sources(CodeBase base, Path clone) throws IOException {
    List<Path> all = new ArrayList<>();
    for (String each : base.sources()) {
      try (Stream<Path> files = Files.walk(clone.resolve(each))) {
        files
            .filter(it -> it.toString().matches(".*\\.(c|h|cc|cpp|hpp)"))
            .filter(it -> !clone.relativize(it).toString().matches("(farkas-out|.*tests?)/.*"))
            .forEach(all::add);
      }
    }
    return all;
  }

  /** An empty line does not count, and a long one counts for each hundred characters. */
  private static long lines(List<Path> files) {
    return files.stream()
        .flatMap(it -> ProjectFiles.text(it, StandardCharsets.ISO_8859_1).lines())
        .filter(it -> !it.isBlank())
        .mapToLong(it -> Math.ceilDiv(it.length(), LINE_WIDTH))
        .sum();
  }

  private static double percent(JsonNode figures, String part, String whole) {
    return percent(figures.path(part).asLong(), figures.path(whole).asLong());
  }

  private static double percent(long part, long whole) {
    return whole == 0 ? 0 : 100.0 * part / whole;
  }
}
