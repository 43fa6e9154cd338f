import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.farkas.base.json.RecordJson;
import org.jspecify.annotations.NullMarked;

/** Runs a whole project on one processor. Run through {@code benchmarks/library}. */
@NullMarked
public final class Library {
  /** The two parts of a kept run. */
  static final String LOG = "log.txt";

  static final String OUT = "out";

  /** The exit codes from here on are those of crashes, of missing resources, and of signals. */
  private static final int CRASHED = 4;

  private Library() {}

  public static void main(String[] arguments) throws IOException, InterruptedException {
    Arguments given =
        new Arguments(
            "library --project=PATH --keep=FOLDER --time=TIME --include=GLOB --write", arguments);
    if (!given.has("--project") || !given.has("--keep")) {
      given.refuse("--project and --keep are required");
    }
    Path project = given.path("--project").orElseThrow();
    Path keep = given.path("--keep").orElseThrow();
    if (Files.exists(keep.resolve(OUT))) {
      given.refuse(keep + " holds a run, whose results would be reused; choose another folder");
    }
    Path log = Files.createDirectories(keep).resolve(LOG);
    String time = given.text("--time").orElse("1h");
    List<String> command =
        new ArrayList<>(List.of("sh", "-c", "exec \"$@\" >\"$0\" 2>&1", log.toString()));
    command.addAll(List.of("taskset", "-c", firstProcessor()));
    command.addAll(List.of(Arguments.ROOT + "/farkas", "generate", project.toString()));
    command.addAll(List.of("--jobs=1", "--total-budget=" + time, "--verbose"));
    command.add("--out=" + keep.resolve(OUT));
    given.list("--include").forEach(glob -> command.add("--include=" + glob));
    System.err.println("running; the log is " + log);
    Measured run = Measured.run(command, keep);

    JsonNode result = RecordJson.tree(keep.resolve(OUT).resolve("project.json"));
    long crashes = crashes(log);
    String text = table(name(project), time, run, result, crashes);
    Files.writeString(keep.resolve("figures.md"), text);
    System.out.println(text);
    if (given.has("--write") && !result.isMissingNode()) {
      Results.writeSection(Arguments.ROOT, "library", "## A whole library\n\n" + text);
    }
    System.exit(result.isMissingNode() || run.exit() >= CRASHED || crashes > 0 ? 1 : 0);
  }

  private static String table(
      String name, String time, Measured run, JsonNode result, long crashes) {
    JsonNode targets = result.path("targets");
    long decided = targets.path("covered").asLong() + targets.path("infeasible").asLong();
    StringBuilder table = new StringBuilder();
    Results.header(
        table,
        "project | budget | seconds | files | failed files | targets | covered | infeasible |"
            + " decided | peak MiB | internal errors | exit code");
    Results.row(
        table,
        name,
        time,
        run.seconds(),
        result.path("files").size(),
        result.path("failures").size(),
        targets.path("total").asLong(),
        targets.path("covered").asLong(),
        targets.path("infeasible").asLong(),
        String.format(
            Locale.ROOT, "%.1f %%", 100.0 * decided / Math.max(1, targets.path("total").asLong())),
        run.peakKibibytes() / 1024,
        crashes,
        run.exit());
    return "`benchmarks/library`, on one processor. The peak is that of all processes together.\n\n"
        + table;
  }

  /** The errors and warnings by which Farkas reports a bug of its own. */
  private static long crashes(Path log) throws IOException {
    try (Stream<String> lines = Files.lines(log, StandardCharsets.ISO_8859_1)) {
      return lines
          .filter(line -> !line.startsWith("farkas: debug: "))
          .filter(line -> line.matches(".*(is a bug in Farkas|report this bug).*"))
          .count();
    }
  }

  /** The folder's name; for a compilation database in a build folder, that of the one above. */
  private static String name(Path project) {
    return String.valueOf(
        Path.of(project.normalize().toString().replaceFirst("(/build)?/[^/]*\\.json$", ""))
            .getFileName());
  }

  private static String firstProcessor() throws IOException {
    return Files.readString(Path.of("/proc/self/status"))
        .replaceFirst("(?s).*Cpus_allowed_list:\\s*(\\d+).*", "$1");
  }
}
