import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Measures the HTML report of a generated project. Run through {@code benchmarks/report}. */
@NullMarked
public final class ReportSpeed {
  private static final int REPEATS = 5;
  private static final int SMALL_FILES = 20;

  /** Each has 25 targets. The large file has as many functions as all small ones together. */
  private static final int FUNCTIONS_PER_FILE = 10;

  private ReportSpeed() {}

  public static void main(String[] arguments) throws Exception {
    Arguments given = new Arguments("report --keep=FOLDER --write", arguments);
    Path root = Arguments.ROOT;
    Path scratch =
        given.has("--keep")
            ? Files.createDirectories(given.path("--keep").orElseThrow())
            : Files.createTempDirectory("farkas-report");
    String farkas = root.resolve("farkas").toString();
    Path out = scratch.resolve("out");
    Measured.timed(
        List.of(farkas, "generate", project(scratch).toString(), "--out", out.toString()), scratch);
    Measured written =
        Measured.timed(List.of(farkas, "report", out.toString(), "--no-certify"), scratch)
            .decided();
    String table = table(out, written.seconds());
    System.out.println(table);
    if (given.has("--write")) {
      Results.writeSectionOf(root.resolve("docs/reports.md"), "figures", table);
    }
  }

  private static String table(Path out, double writeSeconds) throws Exception {
    JsonNode project = new ObjectMapper().readTree(out.resolve("project.json").toFile());
    StringBuilder rows = new StringBuilder();
    Results.header(rows, "page | targets | KiB | opens in (ms)");
    try (Browser browser = new Browser()) {
      row(rows, browser, "project", project, out.resolve("report/index.html"));
      for (JsonNode file : project.path("files")) {
        String name = file.path("file").asText();
        if (name.equals("small0.c") || name.equals("large.c")) {
          row(rows, browser, "source of `" + name + "`", file, page(out, name));
        }
      }
    }
    return "On %d processors with a load average of %.1f; the median of %d loads. `farkas report --no-certify` took %.1f s.\n\n%s"
        .formatted(
            Runtime.getRuntime().availableProcessors(),
            ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage(),
            REPEATS,
            writeSeconds,
            rows);
  }

  private static void row(
      StringBuilder rows, Browser browser, String name, JsonNode totals, Path page)
      throws Exception {
    List<Long> millis = new ArrayList<>();
    for (int i = 0; i < REPEATS; i++) {
      millis.add(browser.openMillis(page));
    }
    Collections.sort(millis);
    Results.row(
        rows,
        name,
        totals.at("/targets/total").asInt(),
        Files.size(page) / 1024,
        millis.get(REPEATS / 2));
  }

  private static Path page(Path out, String file) throws IOException {
    try (Stream<Path> pages = Files.list(out.resolve("report/source"))) {
      return pages
          .filter(each -> each.toString().contains("/" + file + "."))
          .findFirst()
          .orElseThrow();
    }
  }

  private static Path project(Path scratch) throws IOException {
    Path folder = Files.createDirectories(scratch.resolve("project"));
    Files.writeString(folder.resolve("Makefile"), ""); // marks the project's root
    Files.writeString(
        folder.resolve("large.c"), functions("large", SMALL_FILES * FUNCTIONS_PER_FILE));
    for (int i = 0; i < SMALL_FILES; i++) {
      Files.writeString(
          folder.resolve("small" + i + ".c"), functions("small" + i, FUNCTIONS_PER_FILE));
    }
    return folder;
  }

  /** In each function, one target is infeasible. */
  private static String functions(String prefix, int count) {
    StringBuilder text = new StringBuilder();
    for (int i = 0; i < count; i++) {
      text.append(
          """
          int %s_%d(int level, int limit, int mode, int rate)
          {
              if (level < 0 || limit < 0)
                  return -1;
              if (mode == 0 && rate > 0 && level > limit)
                  return 1;
              if (mode < 0)
                  return rate > 0 ? 2 : 3;
              if (rate < -%d || (mode > 1 && level > 0))
                  return 4;
              if (limit > 0 && level >= 0)
                  return 5;
              return 0;
          }

          """
              .formatted(prefix, i, i));
    }
    return text.toString();
  }
}
