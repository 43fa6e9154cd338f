package org.farkas.benchmarks.field.whole;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toList;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.farkas.benchmarks.Usage;
import org.farkas.benchmarks.field.CodeBase;
import org.farkas.benchmarks.field.Share;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Prints stored runs as Markdown, with one table for each language and set. */
@NullMarked
record WholeTable(RunStore store, PrintStream out) {
  static void printSizes(List<CodeBase> bases, Path folder, PrintStream out) throws IOException {
    out.println("| code base | language | set | lines | branches |\n|---|---|---|---|---|");
    for (CodeBase base : bases) {
      Path project = base.workingCopy(folder);
      MainSources sources = MainSources.of(base, project);
      out.printf(
          Locale.ROOT,
          "| %s | %s | %s | %d | %d |%n",
          base.repository(),
          base.language(),
          base.set(),
          sources.nonBlankLines(project),
          sources.branches());
    }
  }

  /** Returns whether all code bases have a result. */
  boolean print(List<CodeBase> bases) throws IOException {
    out.printf(
        Locale.ROOT,
        "Budget %d s, cut at %d s. The runs are in %s.%n",
        store.budget().toSeconds(),
        store.limit().toSeconds(),
        store.folder());
    Map<String, List<CodeBase>> groups =
        bases.stream()
            .collect(
                groupingBy(base -> base.language() + ", " + base.set(), TreeMap::new, toList()));
    for (Map.Entry<String, List<CodeBase>> group : groups.entrySet()) {
      if (!store.quick()) {
        printGroup(group.getKey(), group.getValue());
      }
    }
    Map<String, WholeResult> runs = new LinkedHashMap<>();
    for (CodeBase base : bases) {
      store.read(base).ifPresent(it -> runs.put(base.repository(), it));
    }
    AccountTable.print("targets", runs, store.budget(), out);
    TestCounts.print(runs, out);
    printUsage(runs);
    if (runs.size() < bases.size()) {
      out.println("Not yet measured: " + (bases.size() - runs.size()) + ". Run again to go on.");
    }
    return runs.size() == bases.size();
  }

  private void printUsage(Map<String, WholeResult> runs) {
    out.println("\n| code base | seconds | processor seconds | peak MiB |\n|---|---|---|---|");
    runs.forEach(
        (name, run) -> {
          Usage usage = run.usage();
          if (usage != null) {
            out.printf(
                Locale.ROOT,
                "| %s | %.0f | %.0f | %d |%n",
                name,
                run.seconds(),
                usage.processorSeconds(),
                usage.peakMebibytes());
          }
        });
  }

  /** Leaves out the totals of an incomplete group, which would not be comparable. */
  private void printGroup(String title, List<CodeBase> bases) throws IOException {
    out.println("\n| " + title + " | branches | suites that count | time / budget | exit codes |");
    out.println("|---|---|---|---|---|");
    List<WholeResult> results = new ArrayList<>();
    List<String> notes = new ArrayList<>();
    for (CodeBase base : bases) {
      Optional<WholeResult> result = store.read(base);
      result.ifPresent(results::add);
      if (result.isPresent()) {
        row(base.repository(), List.of(result.get()));
        result
            .map(WholeResult::java)
            .ifPresent(it -> notes.add("* " + base.repository() + ": " + it.text()));
        result
            .map(it -> it.coverage().ofLibraries())
            .filter(it -> it.part() > 0)
            .ifPresent(
                it ->
                    notes.add(
                        String.format(
                            Locale.ROOT,
                            "* %s: %.1f %% by library suites alone",
                            base.repository(),
                            100 * it.ratio())));
        Stream.of(
                note(base, result.get().mutants(), "mutants killed"),
                note(base, result.get().coveredMutants(), "mutants in covered code killed"),
                note(base, result.get().plainReturns(), "plain returns caught"))
            .flatMap(Optional::stream)
            .forEach(notes::add);
        result.get().coverage().remarks().stream()
            .map(each -> "* " + base.repository() + ": " + each)
            .forEach(notes::add);
      }
    }
    int missing = bases.size() - results.size();
    if (missing == 0) {
      row("sum", results);
      results.stream()
          .flatMap(it -> Stream.ofNullable(it.java()))
          .reduce(JavaEffort::plus)
          .ifPresent(it -> notes.add("* sum: " + it.text()));
      double mean =
          results.stream().mapToDouble(each -> each.coverage().branches().ratio()).sum()
              / results.size();
      out.printf(
          Locale.ROOT, "| **mean of %d** | **%.1f %%** | | | |%n", results.size(), 100 * mean);
    }
    if (!notes.isEmpty()) {
      out.println("\n" + String.join("\n", notes));
    }
  }

  private void row(String title, List<WholeResult> results) {
    Share branches = sum(results, SuiteCoverage::branches);
    Share suites = sum(results, SuiteCoverage::suites);
    DoubleSummaryStatistics time =
        results.stream()
            .mapToDouble(each -> each.seconds() / store.budget().toSeconds())
            .summaryStatistics();
    boolean one = results.size() == 1;
    out.printf(
        Locale.ROOT,
        "| %s | %.1f %% (%d of %d) | %d of %d | %.2f%s | %s |%n",
        title,
        100 * branches.ratio(),
        branches.part(),
        branches.whole(),
        suites.part(),
        suites.whole(),
        time.getAverage(),
        one ? "" : String.format(Locale.ROOT, ", at most %.2f", time.getMax()),
        one ? results.getFirst().exitCode() : exitCodes(results));
  }

  private static Share sum(List<WholeResult> results, Function<SuiteCoverage, Share> share) {
    return results.stream().map(WholeResult::coverage).map(share).reduce(Share.NONE, Share::plus);
  }

  private static String exitCodes(List<WholeResult> results) {
    Map<String, Long> runs =
        results.stream().collect(groupingBy(WholeResult::exitCode, TreeMap::new, counting()));
    return runs.entrySet().stream()
        .map(each -> each.getKey() + " (" + each.getValue() + " of " + results.size() + ")")
        .collect(joining(", "));
  }

  private static Optional<String> note(CodeBase base, @Nullable Share share, String what) {
    return Optional.ofNullable(share)
        .map(it -> "* %s: %d of %d %s".formatted(base.repository(), it.part(), it.whole(), what));
  }
}
