package org.farkas.benchmarks.field;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** An entry of a project's compilation database, without its compiler and its output. */
@NullMarked
public record CompileEntry(Path directory, Path file, List<String> arguments) {
  private static final Set<String> OUTPUT_FLAGS = Set.of("-o", "-MF", "-MT");

  public static List<CompileEntry> read(Path project) throws IOException {
    Path database = project.resolve("compile_commands.json");
    List<CompileEntry> entries = new ArrayList<>();
    for (JsonNode entry : new ObjectMapper().readTree(database.toFile())) {
      JsonNode words = entry.path("arguments");
      if (words.isEmpty()) {
        throw new IOException(database + " must give each command as a list of \"arguments\"");
      }
      List<String> arguments = new ArrayList<>();
      for (int i = 1; i < words.size(); i++) {
        String word = words.get(i).asText();
        if (!OUTPUT_FLAGS.contains(word) && !OUTPUT_FLAGS.contains(words.get(i - 1).asText())) {
          arguments.add(word);
        }
      }
      Path directory = project.resolve(entry.path("directory").asText());
      Path file = directory.resolve(entry.path("file").asText()).normalize();
      entries.add(new CompileEntry(directory, file, arguments));
    }
    return entries;
  }

  /** Returns the entry of a source file. A header is compiled as part of the first entry. */
  static CompileEntry of(Path file, List<CompileEntry> entries) {
    return entries.stream()
        .filter(entry -> entry.file.equals(file))
        .findFirst()
        .orElse(entries.getFirst());
  }

  boolean isCpp() {
    return !file.toString().endsWith(".c");
  }

  /** Compiles the file with clang, with its own flags and then the given ones. */
  Command compile(List<String> flags) throws IOException {
    List<String> words = new ArrayList<>(List.of(isCpp() ? "clang++-19" : "clang-19"));
    words.addAll(arguments);
    words.addAll(List.of("-w", "-O0"));
    words.addAll(flags);
    return Command.run(directory, Duration.ofMinutes(2), words);
  }
}
