package org.farkas.app.project.sources;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.farkas.base.Category;
import org.farkas.base.Diagnostic;
import org.farkas.base.DiagnosticException;
import org.farkas.base.ProjectFiles;
import org.farkas.base.SourceSpan;
import org.farkas.frontend.clang.driver.CommandWords;
import org.jspecify.annotations.NullMarked;

/** Reads a {@code compile_commands.json}. */
@NullMarked
final class CompilationDatabase {
  static final String FILE_NAME = "compile_commands.json";

  private CompilationDatabase() {}

  /**
   * The C and C++ files; of a file that is compiled twice, the first entry.
   *
   * @param notes is told of files in other languages
   */
  static List<SourceFile> read(Path database, Consumer<String> notes) {
    JsonNode entries = parse(database);
    Map<Path, SourceFile> files = new LinkedHashMap<>();
    Set<Path> others = new HashSet<>();
    for (int i = 0; i < entries.size(); i++) {
      SourceFile entry = entry(entries.get(i), database, i + 1);
      if (ProjectSources.isSource(entry.file())) {
        files.putIfAbsent(entry.file(), entry);
      } else {
        others.add(entry.file());
      }
    }
    if (!others.isEmpty()) {
      notes.accept(
          "skipping %d files that are not C or C++"
              .formatted(others.size())
              .replace(" 1 files that are", " 1 file that is"));
    }
    return List.copyOf(files.values());
  }

  private static JsonNode parse(Path database) {
    try {
      JsonNode entries =
          new ObjectMapper()
              .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
              .readTree(database.toFile());
      if (!entries.isArray()) {
        throw broken(database, 0, "it is not a JSON array");
      }
      return entries;
    } catch (JsonProcessingException e) {
      throw broken(
          database,
          e.getLocation() == null ? 0 : e.getLocation().getLineNr(),
          "it is not valid JSON");
    } catch (IOException _) {
      throw DiagnosticException.user("file-unreadable", "can't read " + database, "");
    }
  }

  private static SourceFile entry(JsonNode entry, Path database, int number) {
    JsonNode arguments = entry.path("arguments");
    if (!entry.path("file").isTextual()) {
      throw broken(database, 0, "entry %d has no \"file\"".formatted(number));
    }
    if (!arguments.isArray() && !entry.path("command").isTextual()) {
      throw broken(
          database, 0, "entry %d has neither \"command\" nor \"arguments\"".formatted(number));
    }
    List<String> command =
        arguments.isArray()
            ? arguments.valueStream().map(JsonNode::asText).toList()
            : CommandWords.ofShell(entry.path("command").asText());
    try {
      Path directory =
          ProjectFiles.real(
              database.toAbsolutePath().resolveSibling(entry.path("directory").asText(".")));
      Path file = directory.resolve(entry.path("file").asText()).normalize();
      Path real = ProjectFiles.real(file.resolveSibling(".")).resolve(file.getFileName());
      return new SourceFile(real, directory, CompileCommand.flags(command, directory));
    } catch (InvalidPathException _) {
      throw broken(database, 0, "entry %d has an invalid path".formatted(number));
    }
  }

  private static DiagnosticException broken(Path database, int line, String why) {
    return new DiagnosticException(
        new Diagnostic(
            Category.USER,
            "bad-database",
            new SourceSpan(database.toString(), line, 0),
            "invalid compilation database: " + why,
            "let the build write it again: cmake -DCMAKE_EXPORT_COMPILE_COMMANDS=ON, or bear --"
                + " make"));
  }
}
