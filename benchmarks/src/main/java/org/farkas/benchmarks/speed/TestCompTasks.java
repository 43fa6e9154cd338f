package org.farkas.benchmarks.speed;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;
import org.farkas.app.ScratchFolder;
import org.farkas.base.ContentHash;
import org.farkas.base.json.RecordJson;
import org.farkas.benchmarks.Arguments;
import org.farkas.benchmarks.Results;
import org.jspecify.annotations.NullMarked;

/**
 * Compares test generators on tasks of Test-Comp. Run through {@code benchmarks/benchmark
 * testcomp}.
 */
@NullMarked
public final class TestCompTasks {
  private static final String TOOLS = "Farkas | random | libFuzzer";

  /** A task takes at most two minutes, so the default run ends within 15. */
  private static final Duration LAST_START = Duration.ofSeconds(750);

  private TestCompTasks() {}

  public static void main(String[] arguments) throws IOException, InterruptedException {
    Arguments given =
        new Arguments(
            "testcomp --folder=DIR --manifest=FILE --all --only=NAME --seconds=N --keep=FOLDER",
            arguments);
    int seconds = Math.max(1, given.number("--seconds", 5));
    List<JsonNode> tasks = chosen(given);
    boolean byDefault = Stream.of("--all", "--only", "--seconds").noneMatch(given::has);
    Instant lastStart = byDefault ? Instant.now().plus(LAST_START) : Instant.MAX;
    StringBuilder rows = new StringBuilder();
    Results.header(rows, "task | branches | seconds | " + TOOLS + " | remark");
    Map<String, List<TestCompRun.Result>> byCategory = new LinkedHashMap<>();
    try (ScratchFolder scratch = ScratchFolder.create()) {
      for (JsonNode task : tasks) {
        if (Instant.now().isAfter(lastStart)) {
          rows.append("| %s | | | | | | not run: no time was left |\n".formatted(name(task)));
          continue;
        }
        Path work = given.path("--keep").orElse(scratch.path()).resolve(name(task));
        TestCompRun.Result result =
            new TestCompRun(file(given, task), flagsOf(copy(given, task)), work).compare(seconds);
        byCategory
            .computeIfAbsent(task.path("category").asText(), _ -> new ArrayList<>())
            .add(result);
        Results.row(
            rows,
            name(task),
            result.branches(),
            result.seconds(),
            result.farkas(),
            result.random(),
            result.fuzzer(),
            result.remark());
      }
    } catch (IOException e) {
      System.err.println(e.getMessage());
      System.exit(1);
    }
    String text =
        ("`benchmarks/benchmark testcomp` with a budget of %d s. The first table has the mean share"
                + " of gcov's branches that the tests take, and the second one their number.\n\n"
                + "%s\n"
                + "%s")
            .formatted(seconds, summary(byCategory), rows);
    System.out.println(text);
  }

  /**
   * Checks all files before any task runs. They run uncontained, so their contents must be known.
   */
  private static List<JsonNode> chosen(Arguments given) {
    Path manifest =
        given.path("--manifest").orElse(Arguments.ROOT.resolve("benchmarks/data/testcomp.json"));
    List<JsonNode> all = RecordJson.tree(manifest).valueStream().toList();
    List<String> only = given.list("--only");
    List<JsonNode> tasks =
        all.stream()
            .filter(
                task ->
                    only.isEmpty()
                        ? given.has("--all") || task.path("sample").asBoolean()
                        : only.contains(name(task))
                            || only.contains(task.path("category").asText()))
            .toList();
    if (!given.has("--folder") || tasks.isEmpty()) {
      given.refuse(
          tasks.isEmpty() ? "no task of " + manifest + " is chosen" : "--folder is required");
    }
    for (JsonNode task : tasks) {
      Path file = file(given, task);
      if (!ContentHash.ofFile(file).equals(task.path("sha256").asText())) {
        given.refuse(
            file + " is missing, or is not that of commit " + task.path("commit").asText());
      }
    }
    return tasks;
  }

  private static Path copy(Arguments given, JsonNode task) {
    return given.path("--folder").orElseThrow().resolve(task.path("repository").asText());
  }

  /** Reads the compiler flags that are kept beside a working copy, if it needs any. */
  private static List<String> flagsOf(Path copy) throws IOException {
    Path file = Path.of(copy + ".flags");
    return Files.exists(file)
        ? Files.readString(file).replace("{copy}", copy.toString()).lines().toList()
        : List.of();
  }

  private static Path file(Arguments given, JsonNode task) {
    return copy(given, task).resolve(task.path("path").asText());
  }

  private static String name(JsonNode task) {
    return task.path("path").asText().replaceAll(".*/|\\.[ci]$", "");
  }

  private static String summary(Map<String, List<TestCompRun.Result>> byCategory) {
    StringBuilder table = new StringBuilder();
    Results.header(
        table, "category | tasks | " + TOOLS + " | ahead of both | behind one | no suite");
    Map<String, List<TestCompRun.Result>> groups = new LinkedHashMap<>(byCategory);
    groups.put("all", byCategory.values().stream().flatMap(List::stream).toList());
    groups.forEach(
        (category, results) ->
            Results.row(
                table,
                category,
                results.size(),
                mean(results, TestCompRun.Result::farkas),
                mean(results, TestCompRun.Result::random),
                mean(results, TestCompRun.Result::fuzzer),
                results.stream().filter(each -> each.lead() > 0).count(),
                results.stream().filter(each -> each.lead() < 0).count(),
                results.stream().filter(each -> each.tests() == 0).count()));
    return table.toString();
  }

  private static String mean(
      List<TestCompRun.Result> results, ToDoubleFunction<TestCompRun.Result> taken) {
    double share =
        results.stream()
            .mapToDouble(it -> it.branches() == 0 ? 1 : taken.applyAsDouble(it) / it.branches())
            .average()
            .orElse(0);
    return String.format(Locale.ROOT, "%.1f %%", 100 * share);
  }
}
