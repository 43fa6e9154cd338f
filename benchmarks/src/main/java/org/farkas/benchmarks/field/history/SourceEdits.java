package org.farkas.benchmarks.field.history;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Edits that the history of a code base may lack. */
@NullMarked
final class SourceEdits {
  private static final Pattern COMPARISON =
      Pattern.compile("^(\\s*if ?\\([^\"'/]*?)(==|!=| < | > )");
  private static final Map<String, String> OPPOSITES =
      Map.of("==", "!=", "!=", "==", " < ", " >= ", " > ", " <= ");

  private SourceEdits() {}

  /** The negation of the first comparison in a line, which is counted from 0. */
  record Negation(Path file, int line) {
    void apply() throws IOException {
      List<String> lines = read(file);
      lines.set(
          line,
          COMPARISON
              .matcher(lines.get(line))
              .replaceFirst(it -> "$1" + OPPOSITES.get(it.group(2))));
      Files.writeString(file, String.join("\n", lines), StandardCharsets.ISO_8859_1);
    }
  }

  private static List<String> read(Path file) throws IOException {
    return new ArrayList<>(
        List.of(Files.readString(file, StandardCharsets.ISO_8859_1).split("\n", -1)));
  }

  /** Adds comments, and moves every line and most columns. */
  static void changeLayout(Path file) throws IOException {
    String text =
        String.join("\n", read(file))
            .replaceAll("(?m)(?<!\\\\\\n)^(\\h+)", "  $1")
            .replaceAll("(?m)^(\\h+if ?\\()(?=.*[){]$)", "$1 // a remark\n    ");
    Files.writeString(
        file, "/* Another year,\n   another notice. */\n" + text, StandardCharsets.ISO_8859_1);
  }

  /**
   * Changes to two neighbouring functions with covered comparisons, in the file that has most of
   * those.
   */
  static List<Negation> neighbours(Checkout team) throws IOException {
    ObjectMapper json = new ObjectMapper();
    Path out = team.root().resolve(Checkout.OUT);
    List<String> gaps =
        json.readTree(out.resolve("project.json").toFile()).findParents("verdict").stream()
            .map(it -> it.path("file").asText() + ":" + it.path("line"))
            .toList();
    Map<Path, TreeSet<Negation>> byFile = new TreeMap<>();
    try (Stream<Path> files = Files.walk(out)) {
      for (Path each : files.filter(it -> it.endsWith("outline.json")).toList()) {
        JsonNode outline = json.readTree(each.toFile());
        for (JsonNode function : outline.path("functions")) {
          String name = function.path("file").asText();
          Path file = each.resolveSibling(outline.path("root").asText()).resolve(name).normalize();
          List<String> lines = read(file);
          function.findValues("line").stream()
              .map(JsonNode::asInt)
              .sorted()
              .filter(
                  line ->
                      line > 0
                          && line <= lines.size()
                          && !gaps.contains(name + ":" + line)
                          && COMPARISON.matcher(lines.get(line - 1)).find())
              .findFirst()
              .ifPresent(
                  line ->
                      byFile
                          .computeIfAbsent(
                              file, _ -> new TreeSet<>(Comparator.comparingInt(Negation::line)))
                          .add(new Negation(file, line - 1)));
        }
      }
    }
    List<Negation> most =
        byFile.values().stream()
            .max(Comparator.comparingInt(TreeSet::size))
            .map(List::copyOf)
            .orElse(List.of());
    if (most.size() < 2) {
      throw new IOException("no file has two functions with comparisons");
    }
    return most.subList(most.size() - 2, most.size());
  }
}
