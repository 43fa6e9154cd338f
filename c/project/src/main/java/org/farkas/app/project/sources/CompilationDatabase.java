package org.farkas.app.project.sources;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.NullNode;
import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.farkas.base.DiagnosticException;
import org.farkas.base.ProjectFiles;
import org.farkas.base.SourceSpan;
import org.farkas.frontend.clang.driver.CommandWords;
import org.farkas.frontend.clang.driver.InstalledCompilers;
import org.farkas.source.language.FileKind;
import org.farkas.source.language.Language;
import org.jspecify.annotations.NullMarked;

/** Reads a {@code compile_commands.json}, one entry at a time. */
@NullMarked
public final class CompilationDatabase {
  public static final String FILE_NAME = "compile_commands.json";

  private final Path database;
  private final Function<String, Optional<BuildTarget>> targets;
  private final List<SourceFile> files = new ArrayList<>();
  private final PrecompiledHeaders headers = new PrecompiledHeaders();

  /** One copy of each word: the commands of a build repeat most of them. */
  private final Map<String, String> words = new HashMap<>();

  private final Map<Path, Path> realFolders = new HashMap<>();

  private CompilationDatabase(Path database, Function<String, Optional<BuildTarget>> targets) {
    this.targets = targets;
    this.database = database;
  }

  /**
   * The compilations. Those of other files than C and C++ sources have no flags.
   *
   * @param targets gives the target for the path of an object file; empty skips the entry
   */
  public static List<SourceFile> read(
      Path database, Function<String, Optional<BuildTarget>> targets) {
    CompilationDatabase read = new CompilationDatabase(database, targets);
    read.parse();
    return List.copyOf(read.files);
  }

  private void parse() {
    try (JsonParser parser = new ObjectMapper().createParser(database.toFile())) {
      if (parser.nextToken() != JsonToken.START_ARRAY) {
        throw broken(database, 0, "it is not a JSON array");
      }
      for (int number = 1; parser.nextToken() != JsonToken.END_ARRAY; number++) {
        JsonNode entry = parser.readValueAsTree();
        add(entry == null ? NullNode.getInstance() : entry, number);
      }
      if (parser.nextToken() != null) {
        throw broken(database, parser.currentLocation().getLineNr(), "it is not valid JSON");
      }
    } catch (JsonProcessingException e) {
      throw broken(
          database,
          e.getLocation() == null ? 0 : e.getLocation().getLineNr(),
          "it is not valid JSON");
    } catch (IOException _) {
      throw DiagnosticException.user("file-unreadable", "can't read " + database, "");
    }
  }

  private void add(JsonNode entry, int number) {
    if (!entry.path("file").isTextual()) {
      throw broken(database, 0, "entry %d has no \"file\"".formatted(number));
    }
    try {
      Path directory =
          realFolder(database.toAbsolutePath().resolveSibling(entry.path("directory").asText(".")));
      CompileCommand command = new CompileCommand(words(entry, number), directory);
      Path file = directory.resolve(entry.path("file").asText()).normalize();
      Optional<BuildTarget> target = targets.apply(command.output().orElse(""));
      if (headers.add(file, command) || target.isEmpty()) {
        return;
      }
      command.compilerFile().ifPresent(InstalledCompilers::trust);
      List<String> flags = new LazyFlags(() -> flags(command, Language.of(file), number));
      List<Path> sources = GeneratedSources.sourcesOf(file, directory);
      UnitySource unity = new UnitySource(file, directory, flags);
      for (Path source : sources) {
        Path real =
            realFolder(source.normalize().resolveSibling(".")).resolve(source.getFileName());
        if (FileKind.SOURCE.has(real)) {
          List<String> own =
              source.equals(sources.getFirst())
                  ? flags
                  : new LazyFlags(() -> unity.flagsOf(source));
          files.add(new SourceFile(real, directory, own, target.get()));
        } else if (!FileKind.HEADER.has(real) || command.namesSourceLanguage()) {
          // Tools for editors also list the headers, which the build does not compile.
          files.add(new SourceFile(real, directory, List.of(), target.get()));
        }
      }
    } catch (InvalidPathException _) {
      throw invalidPath(number);
    }
  }

  private List<String> flags(CompileCommand command, Language language, int number) {
    try {
      return command.flags(headers, language);
    } catch (InvalidPathException _) {
      throw invalidPath(number);
    }
  }

  private List<String> words(JsonNode entry, int number) {
    JsonNode arguments = entry.path("arguments");
    if (!arguments.isArray() && !entry.path("command").isTextual()) {
      throw broken(
          database, 0, "entry %d has neither \"command\" nor \"arguments\"".formatted(number));
    }
    // CMake escapes a dollar sign for the shell, and then again for make.
    Stream<String> all =
        arguments.isArray()
            ? arguments.valueStream().map(JsonNode::asText)
            : CommandWords.ofShell(entry.path("command").asText().replace("\\$$", "\\$")).stream();
    return all.map(word -> words.computeIfAbsent(word, Function.identity())).toList();
  }

  private Path realFolder(Path folder) {
    return realFolders.computeIfAbsent(folder, ProjectFiles::real);
  }

  private DiagnosticException invalidPath(int number) {
    return broken(database, 0, "entry %d has an invalid path".formatted(number));
  }

  private static DiagnosticException broken(Path database, int line, String why) {
    return DiagnosticException.user(
        "bad-database",
        new SourceSpan(database.toString(), line, 0),
        "invalid compilation database: " + why,
        "let the build write it again: cmake -DCMAKE_EXPORT_COMPILE_COMMANDS=ON, or bear --"
            + " make");
  }
}
