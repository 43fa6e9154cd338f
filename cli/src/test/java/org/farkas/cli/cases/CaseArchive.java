package org.farkas.cli.cases;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * A small project in one text: a head, and then each file after a line {@code -- PATH --}. With
 * {@code «a¦b»} in a file, there are two versions, in {@code old} and {@code new}.
 */
public record CaseArchive(List<String> head, Map<String, String> files) {
  private static final Pattern CHOICE = Pattern.compile("(?s)«(.*?)¦(.*?)»");

  public static CaseArchive parse(String text) {
    String[] parts = text.splitWithDelimiters("(?m)^-- .+ --\n", -1);
    Map<String, String> files = new LinkedHashMap<>();
    for (int i = 1; i < parts.length; i += 2) {
      files.put(parts[i].substring(3, parts[i].length() - 4), parts[i + 1]);
    }
    return new CaseArchive(parts[0].lines().toList(), files);
  }

  /** A version lacks the files that are blank in it. */
  public void writeTo(Path root) throws IOException {
    List<String> versions =
        files.values().stream().anyMatch(CHOICE.asPredicate())
            ? List.of("old", "new")
            : List.of("");
    for (String version : versions) {
      for (Map.Entry<String, String> each : files.entrySet()) {
        String text =
            CHOICE.matcher(each.getValue()).replaceAll(version.equals("old") ? "$1" : "$2");
        Path file = root.resolve(version).resolve(each.getKey());
        Files.createDirectories(file.getParent());
        if (!text.isBlank()) {
          Files.writeString(file, text);
        }
      }
    }
  }
}
