package field;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Compares generated suites with a project's own tests, on the same mutants of C or C++ files. */
@NullMarked
final class OwnTests {
  private record Row(String file, int mutants, long generated, long own) {}

  private final boolean enabled;
  private final List<Row> rows = new ArrayList<>();

  OwnTests(boolean enabled) {
    this.enabled = enabled;
  }

  /** Returns the Makefile that builds the project's own tests of a file. Most files have none. */
  static Path makefile(Path project, String file) {
    return project.resolve("field-tests").resolve(file).resolve("Makefile");
  }

  /** Runs the own tests of a file, if it has any, against all mutants of the schema. */
  void compare(Path project, String file, MutantSchema schema, long generatedKills, Path scratch)
      throws IOException {
    Path makefile = makefile(project, file);
    if (!enabled || !Files.exists(makefile)) {
      return;
    }
    Path parent = Files.createTempDirectory(scratch, "own-tests");
    Path folder = Files.createDirectory(parent.resolve("build"));
    Files.copy(makefile, folder.resolve("Makefile"));
    Path program =
        new Suite(folder.resolve(Path.of(file).getFileName()))
            .programWith(schema)
            .orElseThrow(
                () ->
                    new IOException(
                        "the tests of %s do not build or pass; --keep keeps their log.txt"
                            .formatted(makefile)));
    int mutants = schema.mutants().size();
    int killed = mutants - Suite.survivors(program, schema, schema.mutants()).size();
    rows.add(new Row(project.getFileName() + "/" + file, mutants, generatedKills, killed));
  }

  /** Returns a Markdown table, or no lines if nothing was compared. */
  List<String> table() {
    if (rows.isEmpty()) {
      return List.of();
    }
    List<String> lines = new ArrayList<>();
    lines.addAll(List.of("", "| file | mutants | killed by Farkas | killed by own tests |"));
    lines.add("|---|---|---|---|");
    for (Row row : rows) {
      lines.add("| `%s` | %d | %d | %d |".formatted(row.file, row.mutants, row.generated, row.own));
    }
    long better = rows.stream().filter(row -> row.generated > row.own).count();
    lines.add("\nFarkas kills more mutants in %d of %d files.".formatted(better, rows.size()));
    return lines;
  }
}
