package org.farkas.benchmarks.field;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.farkas.app.board.Boards;
import org.farkas.app.board.TestLog;
import org.farkas.base.Diagnostic;
import org.farkas.base.json.RecordJson;
import org.farkas.job.board.Board;
import org.farkas.job.board.StoredRuns;
import org.farkas.job.board.StoredTraces;
import org.farkas.report.BoardRun;
import org.farkas.report.BoardTrace;
import org.farkas.report.TestOutcome;
import org.farkas.report.TestOutcome.Status;
import org.jspecify.annotations.NullMarked;

/** Generates suites for a board's target, runs them there, and prints what became of the tests. */
@NullMarked
final class BoardMeasure {
  private final Board board;
  private final Generator generator;
  private final PrintStream out;
  private final boolean totalsOnly;
  private final List<Row> rows = new ArrayList<>();

  /**
   * The figures of one or more code bases.
   *
   * @param delivered the number of tests in the suites
   * @param required the targets that the suites cover on this machine
   */
  private record Row(
      int files,
      int suites,
      int delivered,
      List<TestOutcome> tests,
      long required,
      long confirmed) {
    long count(Status... statuses) {
      return tests.stream()
          .filter(test -> List.of(statuses).contains(test.status()))
          .filter(test -> !test.cause().equals(TestLog.NO_CAUSE))
          .count();
    }

    /** A file without a suite counts as zero. */
    double share() {
      return delivered == 0 ? 0 : 1.0 * count(Status.PASSED) / delivered * suites / files;
    }

    Row plus(Row other) {
      return new Row(
          files + other.files,
          suites + other.suites,
          delivered + other.delivered,
          Stream.concat(tests.stream(), other.tests.stream()).toList(),
          required + other.required,
          confirmed + other.confirmed);
    }

    String text(String name) {
      long passed = count(Status.PASSED);
      long different = count(Status.DIFFERENT, Status.FAULT, Status.TIMEOUT);
      long skipped = count(Status.SKIPPED, Status.NOT_BUILT);
      return String.format(
          Locale.ROOT,
          "| %s | %d of %d | %d | %d (%.1f %%) | %d | %d | %d | %d of %d |",
          name,
          suites,
          files,
          delivered,
          passed,
          100.0 * passed / Math.max(1, delivered),
          different,
          skipped,
          delivered - passed - different - skipped,
          confirmed,
          required);
    }
  }

  BoardMeasure(String name, Generator generator, PrintStream out, boolean totalsOnly)
      throws IOException {
    this.board =
        Boards.builtIn().stream()
            .filter(each -> each.name().equals(name))
            .findFirst()
            .orElseThrow(() -> new IOException("--board takes cortex-m3, riscv32 or avr"));
    Optional<Diagnostic> missing = Boards.missing(board);
    if (missing.isPresent()) {
      throw new IOException(missing.get().toString());
    }
    this.generator = generator;
    this.out = out;
    this.totalsOnly = totalsOnly;
    out.println(
        "| code base | files with a suite | delivered tests | passed unchanged | differences"
            + " | skipped | failed without a cause | confirmed targets |");
    out.println("|---|---|---|---|---|---|---|---|");
  }

  void measure(CodeBase base, Path project, Path scratch) throws IOException {
    Path results = scratch.resolve("out");
    List<String> arguments = NativeScope.of(base, project, scratch).arguments();
    generator.onBoard(board, project, NativeScope.LIMIT, arguments, results);
    JsonNode report = RecordJson.tree(results.resolve("project.json"));
    List<Integer> tests =
        report.path("files").valueStream().map(file -> file.path("tests").asInt()).toList();
    Optional<BoardRun> run = StoredRuns.read(results, board.name());
    Row row =
        new Row(
            base.files().size(),
            (int) tests.stream().filter(count -> count > 0).count(),
            tests.stream().mapToInt(count -> count).sum(),
            run.map(BoardRun::tests).orElse(List.of()),
            report.at("/targets/covered").asLong() - report.at("/targets/notInSuite").asLong(),
            run.flatMap(it -> StoredTraces.read(results, it)).stream()
                .flatMap(trace -> trace.suites().stream())
                .flatMap(suite -> suite.targets().stream())
                .filter(it -> it.required() && it.status() == BoardTrace.Status.CONFIRMED)
                .count());
    rows.add(row);
    if (!totalsOnly) {
      out.println(row.text(base.repository()));
    }
  }

  void finish() {
    out.println(rows.stream().reduce(Row::plus).orElseThrow().text("sum"));
    out.printf(
        Locale.ROOT,
        "%nMean of the code bases on %s, with zero for a file without a suite: %.1f %% passed%n",
        board.name(),
        100 * rows.stream().mapToDouble(Row::share).average().orElseThrow());
  }
}
