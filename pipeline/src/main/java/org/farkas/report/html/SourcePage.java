package org.farkas.report.html;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.farkas.report.coverage.Counts;
import org.farkas.report.coverage.Coverage;
import org.farkas.report.coverage.Fault;
import org.farkas.report.coverage.FileCoverage;
import org.farkas.report.coverage.FunctionCoverage;
import org.farkas.report.coverage.Site;
import org.farkas.report.coverage.Status;
import org.farkas.report.coverage.TestCase;
import org.jspecify.annotations.NullMarked;

/**
 * The data of {@code source.mustache}.
 *
 * @param chunks the lines in groups, which the browser lays out only when they come into view
 * @param cards the tests that the page names
 * @param runs that have tested the file; all runs if it is a header
 */
@NullMarked
record SourcePage(
    String toolVersion,
    FileCoverage file,
    Counts counts,
    List<List<Listing.Line>> chunks,
    List<FunctionPanel> functions,
    List<TestCase> cards,
    List<Coverage.Run> runs,
    List<Status> legend) {

  private static final int CHUNK_LINES = 100;
  private static final int MAX_EAGER_TARGETS = 1_000;

  /** A function, and its graph unless the result has none or it is too large. */
  record FunctionPanel(FunctionCoverage function, Counts counts, Optional<GraphPicture> graph) {}

  /**
   * Whether the panels stand in {@code noscript} elements. A browser with scripts skips those
   * quickly, and the script unpacks a panel when it is needed.
   */
  boolean lazy() {
    return counts.total() > MAX_EAGER_TARGETS;
  }

  static SourcePage of(Coverage coverage, FileCoverage file) {
    SortedMap<Integer, TestCase> tests = new TreeMap<>();
    Stream.concat(
            file.sites().stream().flatMap(Site::tests), file.findings().stream().map(Fault::tests))
        .flatMap(each -> each.shown().stream())
        .forEach(test -> tests.put(test.number(), test));
    List<Coverage.Run> own =
        coverage.runs().stream().filter(run -> run.file().equals(file.name())).toList();
    return new SourcePage(
        coverage.toolVersion(),
        file,
        file.counts(),
        Listing.of(file).stream().gather(Gatherers.windowFixed(CHUNK_LINES)).toList(),
        file.functions().stream()
            .map(
                each ->
                    new FunctionPanel(each, each.counts(), GraphPicture.of(each, file.source())))
            .toList(),
        List.copyOf(tests.values()),
        own.isEmpty() ? coverage.runs() : own,
        List.of(Status.values()));
  }
}
