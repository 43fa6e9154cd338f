package org.farkas.benchmarks.field;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** Runs Farkas on files in which a fix is undone, and prints whether it reports each fault. */
@NullMarked
final class FixMeasure {
  private static final String BUDGET = "40s";
  private static final Duration LIMIT_OF_ALL_RUNS = Duration.ofMinutes(10);

  private final Generator generator;
  private final PrintStream out;
  private final long startNanos = System.nanoTime();
  private int measured;
  private int found;

  FixMeasure(Generator generator, PrintStream out) {
    this.generator = generator;
    this.out = out;
    out.println("| code base | function | found | best rank | finding | seconds |");
    out.println("|---".repeat(6) + "|");
  }

  void measure(Fix fix, CodeBase base, Path project, Path scratch) throws IOException {
    Path copy = Files.createDirectory(scratch.resolve("project"));
    LlvmCoverage source = LlvmCoverage.ofSource(fix.undo(project, copy), false, scratch);
    Path results = scratch.resolve("out");
    List<String> words = List.of(".", "--include=" + fix.file(), "--total-budget=" + BUDGET);
    Command run = generator.generate(copy, LIMIT_OF_ALL_RUNS.minus(elapsed()), words, results);
    Optional<JsonNode> best =
        NativeResults.json(results.resolve("project.json"))
            .path("findings")
            .valueStream()
            .filter(each -> fix.kind().matches(each.path("kind").asText()))
            .filter(each -> isInFunctions(each, fix, copy, source))
            .min(Comparator.comparingInt(FixMeasure::rank));
    boolean topRanked = best.filter(each -> rank(each) == 1).isPresent();
    measured++;
    found += topRanked ? 1 : 0;
    out.printf(
        Locale.ROOT,
        "| %s | `%s` | %s | %s | %s | %.0f |%n",
        fix.repository(),
        fix.name(),
        topRanked ? "yes" : "no",
        best.map(each -> Integer.toString(rank(each))).orElse("–"),
        best.map(FixMeasure::describe).orElse(Generator.finished(run) ? "–" : run.failure()),
        run.seconds());
  }

  /** With {@code farkas diff}, any difference in a function of the fix counts. */
  void compare(Fix fix, Path project, Path scratch) throws IOException {
    Path copy = Files.createDirectory(scratch.resolve("project"));
    fix.undo(project, copy);
    Command run =
        generator.diff(
            copy,
            LIMIT_OF_ALL_RUNS,
            List.of(project.toString(), ".", "--include=" + fix.file(), "--total-budget=" + BUDGET),
            scratch.resolve("out"));
    List<String> kinds =
        NativeResults.json(scratch.resolve("out/diff.json"))
            .path("functions")
            .valueStream()
            .filter(it -> fix.functions().contains(it.path("name").asText()))
            .flatMap(it -> it.findValuesAsText("kind").stream())
            .distinct()
            .toList();
    measured++;
    found += kinds.isEmpty() ? 0 : 1;
    out.printf(
        Locale.ROOT,
        "| %s | `%s` | %s | – | %s | %.0f |%n",
        fix.repository(),
        fix.name(),
        kinds.isEmpty() ? "no" : "yes",
        Generator.finished(run) ? kinds : run.failure(),
        run.seconds());
  }

  void finish() {
    out.printf(
        Locale.ROOT,
        "%n%d of %d faults found, in %.1f minutes on %d processors.%n",
        found,
        measured,
        elapsed().toSeconds() / 60.0,
        Runtime.getRuntime().availableProcessors());
  }

  /** A fault in a linked file belongs to the function that the test calls. */
  private static boolean isInFunctions(JsonNode finding, Fix fix, Path copy, LlvmCoverage source) {
    Path file = copy.resolve(finding.path("file").asText()).normalize();
    Optional<String> function =
        file.equals(copy.resolve(fix.file()))
            ? source.functionAt(file, finding.path("line").asInt())
            : Optional.of(finding.path("function").asText());
    return function.filter(fix.functions()::contains).isPresent();
  }

  private static int rank(JsonNode finding) {
    return finding.path("rank").asInt();
  }

  private static String describe(JsonNode finding) {
    return "%s:%d: %s"
        .formatted(
            finding.path("file").asText(),
            finding.path("line").asInt(),
            finding.path("kind").asText());
  }

  private Duration elapsed() {
    return Duration.ofNanos(System.nanoTime() - startNanos);
  }
}
