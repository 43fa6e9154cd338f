import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Runs of {@code generate} under counted work, so that load does not change their results.
 *
 * @param only names of the units to run; empty for all
 */
@NullMarked
record CountedRuns(Path root, Path scratch, String budget, List<String> only) {
  private static final ObjectMapper JSON = new ObjectMapper();

  /** A function, with the flags that clang needs for its file. */
  record Unit(String name, Path file, String function, List<String> flags) {}

  boolean wanted(String name) {
    return only.isEmpty() || only.contains(name);
  }

  Generated generate(Unit unit, String... options) throws IOException, InterruptedException {
    List<String> all = new ArrayList<>(List.of("--deterministic", "--budget", budget));
    all.addAll(List.of(options));
    if (!unit.flags().isEmpty()) {
      all.add("--");
      all.addAll(unit.flags());
    }
    return Generated.of(root, scratch, unit.file(), unit.function(), all);
  }

  /** The functions of {@code benchmarks/subjects}. */
  List<Unit> subjects() throws IOException {
    List<Unit> units = new ArrayList<>();
    try (Stream<Path> folders = Files.list(root.resolve("benchmarks/subjects"))) {
      for (Path folder : folders.filter(Files::isDirectory).sorted().toList()) {
        JsonNode expected = JSON.readTree(folder.resolve("expected.json").toFile());
        Path file = folder.resolve(expected.required("file").asText());
        units.add(
            new Unit(
                folder.getFileName().toString(),
                file,
                expected.required("function").asText(),
                List.of()));
      }
    }
    return units.stream().filter(unit -> wanted(unit.name())).toList();
  }

  /** The functions of {@code benchmarks/public.json}, in copies of their repositories. */
  List<Unit> publicFunctions(Path copies) throws IOException {
    List<Unit> units = new ArrayList<>();
    for (JsonNode unit : JSON.readTree(root.resolve("benchmarks/public.json").toFile())) {
      Path copy = copies.resolve(unit.required("repository").asText());
      String function = unit.required("function").asText();
      Path file = copy.resolve(unit.required("path").asText());
      units.add(new Unit(function, file, function, flagsOf(copy)));
    }
    return units.stream().filter(unit -> wanted(unit.name())).toList();
  }

  /** Reads the compiler flags that are kept beside a working copy, if it needs any. */
  static List<String> flagsOf(Path copy) throws IOException {
    Path file = Path.of(copy + ".flags");
    return Files.exists(file)
        ? Files.readString(file).replace("{copy}", copy.toString()).lines().toList()
        : List.of();
  }
}
