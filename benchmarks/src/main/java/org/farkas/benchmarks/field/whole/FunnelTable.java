package org.farkas.benchmarks.field.whole;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.farkas.base.json.RecordJson;
import org.farkas.benchmarks.field.CodeBase;
import org.farkas.benchmarks.field.Share;
import org.jspecify.annotations.NullMarked;

/** Prints what the library search has reached in stored runs, and why it has lost the rest. */
@NullMarked
final class FunnelTable {
  private static final int MAX_CELL_CHARS = 100;

  /** An uncalled function, or a cause of discarded runs, in a code base. */
  private record Entry(String repository, JsonNode node) {}

  private FunnelTable() {}

  /**
   * Returns whether all code bases have a stored run. If not, it prints no totals.
   *
   * @param enough the percentage of called functions at which a code base counts as reached
   */
  static boolean print(List<CodeBase> bases, int enough, RunStore store, PrintStream out)
      throws IOException {
    List<FunnelRun> runs = new ArrayList<>();
    List<String> missing = new ArrayList<>();
    for (CodeBase base : bases) {
      Optional<WholeResult> result = store.read(base);
      if (result.isPresent()) {
        JsonNode project = RecordJson.tree(store.cloneOf(base).resolve("farkas-out/project.json"));
        runs.add(new FunnelRun(base.repository(), result.get(), project));
      } else {
        missing.add(base.repository());
      }
    }
    printRuns(runs, out);
    if (missing.isEmpty()) {
      printTotals(runs, enough, out);
    } else {
      out.println("\nNot measured yet: " + String.join(", ", missing));
    }
    printReasons(runs, out);
    out.println("\nThe runs are in " + store.folder());
    return missing.isEmpty();
  }

  private static void printRuns(List<FunnelRun> runs, PrintStream out) {
    out.println(
        "| code base | public functions | called | targets by library suites | by all suites |"
            + " lost tests | seconds | largest blocker |");
    out.println("|---".repeat(8) + "|");
    for (FunnelRun run : runs) {
      out.printf(
          Locale.ROOT,
          "| %s | %d | %d (%.1f %%) | %.1f %% | %.1f %% | %d | %.0f | %s |%n",
          run.repository(),
          run.called().whole(),
          run.called().part(),
          percent(run.called()),
          percent(run.coveredByLibrary()),
          percent(run.coveredByAll()),
          run.lostTests(),
          run.result().seconds(),
          cell(run.blocker()));
    }
  }

  private static void printTotals(List<FunnelRun> runs, int enough, PrintStream out) {
    List<FunnelRun> reached = runs.stream().filter(it -> percent(it.called()) >= enough).toList();
    out.printf(
        Locale.ROOT,
        "%n%d of %d code bases have at least %d %% of their public functions called.%nLibrary"
            + " suites cover a mean of %.1f %% of the targets in those, and %.1f %% in all.%n",
        reached.size(),
        runs.size(),
        enough,
        meanByLibrary(reached),
        meanByLibrary(runs));
  }

  private static void printReasons(List<FunnelRun> runs, PrintStream out) {
    out.println("\n| loss | reason | code bases | functions | runs | targets | example |");
    out.println("|---".repeat(7) + "|");
    grouped(runs, FunnelRun::uncalled, "outcome").entrySet().stream()
        .sorted(Comparator.comparingInt(it -> -it.getValue().size()))
        .forEach(
            it ->
                out.printf(
                    Locale.ROOT,
                    "| uncalled function | %s | %d | %d | | | %s |%n",
                    cell(it.getKey()),
                    codeBases(it.getValue()),
                    it.getValue().size(),
                    example(it.getValue(), "name")));
    grouped(runs, FunnelRun::losses, "cause").entrySet().stream()
        .sorted(Comparator.comparingLong(it -> -sum(it.getValue(), "targets")))
        .forEach(
            it ->
                out.printf(
                    Locale.ROOT,
                    "| discarded run | %s | %d | | %d | %d | %s |%n",
                    cell(it.getKey()),
                    codeBases(it.getValue()),
                    sum(it.getValue(), "runs"),
                    sum(it.getValue(), "targets"),
                    example(it.getValue(), "example")));
  }

  private static Map<String, List<Entry>> grouped(
      List<FunnelRun> runs, Function<FunnelRun, List<JsonNode>> entries, String member) {
    return runs.stream()
        .flatMap(run -> entries.apply(run).stream().map(it -> new Entry(run.repository(), it)))
        .collect(
            Collectors.groupingBy(
                it -> it.node().path(member).asText("unknown"), TreeMap::new, Collectors.toList()));
  }

  private static long codeBases(List<Entry> entries) {
    return entries.stream().map(Entry::repository).distinct().count();
  }

  private static long sum(List<Entry> entries, String member) {
    return entries.stream().mapToLong(it -> it.node().path(member).asLong()).sum();
  }

  /** The first of the entries with most targets. */
  private static String example(List<Entry> entries, String member) {
    Entry entry =
        entries.stream()
            .max(Comparator.comparingLong(it -> it.node().path("targets").asLong()))
            .orElseThrow();
    String detail = entry.node().path("detail").asText();
    return cell(
        "%s: %s%s"
            .formatted(
                entry.repository(),
                entry.node().path(member).asText(),
                detail.isEmpty() ? "" : " (" + detail + ")"));
  }

  private static double meanByLibrary(List<FunnelRun> runs) {
    return runs.stream().mapToDouble(it -> percent(it.coveredByLibrary())).average().orElse(0);
  }

  private static double percent(Share share) {
    return share.whole() == 0 ? 0 : 100.0 * share.part() / share.whole();
  }

  private static String cell(String text) {
    String line = text.replaceAll("\\s+", " ");
    return (line.length() > MAX_CELL_CHARS ? line.substring(0, MAX_CELL_CHARS) + "…" : line)
        .replace("|", "\\|");
  }
}
