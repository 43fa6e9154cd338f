package org.farkas.report.ci;

import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.farkas.report.coverage.Coverage;
import org.farkas.report.coverage.FileCoverage;
import org.farkas.report.coverage.FunctionCoverage;
import org.farkas.report.coverage.Printable;
import org.farkas.report.coverage.Site;
import org.farkas.report.coverage.TestCase;
import org.farkas.report.coverage.TestList;
import org.jspecify.annotations.NullMarked;

/**
 * Writes an lcov tracefile. Its paths are absolute, as {@code genhtml} expects.
 *
 * <p>lcov 2 rejects a file that breaks one of these rules:
 *
 * <ul>
 *   <li>The first line of each function is listed.
 *   <li>A line with branches is hit if and only if one of them is taken.
 *   <li>A function is hit if and only if one of its lines is. It ends where the next one starts,
 *       because lcov 1 cannot read end lines.
 * </ul>
 */
@NullMarked
public final class LcovReport {
  private final StringBuilder out = new StringBuilder();

  /** A function, with the number of tests that run it. */
  private record Function(String name, int line, long hits) {}

  private LcovReport() {}

  /** Lines, functions and branches, which every version of lcov reads. */
  public static String of(Coverage coverage) {
    return write(coverage, false);
  }

  /** The same with {@code MCDC} records, which need lcov 2.2. */
  public static String withMcdc(Coverage coverage) {
    return write(coverage, true);
  }

  private static String write(Coverage coverage, boolean mcdc) {
    LcovReport report = new LcovReport();
    for (FileCoverage file : coverage.files()) {
      List<Function> functions = functionsOf(file);
      NavigableMap<Integer, LineCoverage> lines = linesOf(file, functions);
      if (!lines.isEmpty()) {
        report.line("TN", "farkas");
        report.line("SF", coverage.root().resolve(file.name()).normalize());
        report.functions(consistent(functions, lines));
        report.branches(List.copyOf(lines.values()));
        if (mcdc) {
          report.conditions(ConditionCoverage.of(file.sites()));
        }
        report.lines(List.copyOf(lines.values()));
        report.out.append("end_of_record\n");
      }
    }
    return report.out.toString();
  }

  private static List<Function> functionsOf(FileCoverage file) {
    return file.functions().stream()
        .filter(each -> each.counts().required() > 0 && each.line() > 0)
        .map(each -> new Function(each.name(), each.line(), tests(each)))
        .toList();
  }

  private static long tests(FunctionCoverage function) {
    return function.sites().stream()
        .flatMap(Site::tests)
        .flatMap(TestList::inSuite)
        .map(TestCase::number)
        .distinct()
        .count();
  }

  /** The lines with targets, and the first line of each function. */
  private static NavigableMap<Integer, LineCoverage> linesOf(
      FileCoverage file, List<Function> functions) {
    NavigableMap<Integer, LineCoverage> lines = new TreeMap<>();
    LineCoverage.of(file.sites()).forEach(each -> lines.put(each.line(), each));
    for (Function function : functions) {
      lines.merge(
          function.line(),
          new LineCoverage(function.line(), function.hits(), List.of()),
          (own, start) -> own.withHits(Math.max(own.hits(), start.hits())));
    }
    lines.replaceAll(
        (_, line) ->
            line.branches().isEmpty()
                ? line
                : line.withHits(line.coveredBranches() == 0 ? 0 : Math.max(1, line.hits())));
    return lines;
  }

  /**
   * The functions as lcov can show them. A nested function that no test runs would own the hit
   * lines that follow it, so it is listed at the line of the function before it.
   */
  private static List<Function> consistent(
      List<Function> functions, NavigableMap<Integer, LineCoverage> lines) {
    TreeMap<Integer, List<Function>> byLine =
        functions.stream()
            .collect(Collectors.groupingBy(Function::line, TreeMap::new, Collectors.toList()));
    List<Function> result = new ArrayList<>();
    List<Function> group = new ArrayList<>();
    int end = Integer.MAX_VALUE;
    for (int start : byLine.descendingKeySet()) {
      group.addAll(0, byLine.getOrDefault(start, List.of()));
      boolean hit = lines.subMap(start, end).values().stream().anyMatch(each -> each.hits() > 0);
      if (!hit || group.stream().anyMatch(each -> each.hits() > 0)) {
        result.addAll(
            0,
            group.stream()
                .map(each -> new Function(each.name(), start, hit ? each.hits() : 0))
                .toList());
        group.clear();
        end = start;
      }
    }
    return result;
  }

  private void functions(List<Function> functions) {
    for (Function function : functions) {
      String name = function.name().replace(',', ';'); // a comma ends the name
      line("FN", function.line() + "," + name);
      line("FNDA", function.hits() + "," + name);
    }
    line("FNF", functions.size());
    line("FNH", functions.stream().filter(each -> each.hits() > 0).count());
  }

  private void branches(List<LineCoverage> lines) {
    for (LineCoverage each : lines) {
      for (int i = 0; i < each.branches().size(); i++) {
        String taken = each.hits() == 0 ? "-" : each.branches().get(i).toString();
        line("BRDA", each.line() + ",0," + i + "," + taken);
      }
    }
    LineCoverage.Sum sum = LineCoverage.Sum.of(lines);
    line("BRF", sum.branches());
    line("BRH", sum.coveredBranches());
  }

  /** The conditions of a line are one group, because lcov tells groups apart only by their size. */
  private void conditions(SortedMap<Integer, List<ConditionCoverage>> byLine) {
    int found = 0;
    int hit = 0;
    for (List<ConditionCoverage> group : byLine.values()) {
      for (int i = 0; i < group.size(); i++) {
        ConditionCoverage each = group.get(i);
        for (String sense : List.of("t", "f")) {
          long hits = sense.equals("t") ? each.whenTrue() : each.whenFalse();
          line(
              "MCDC",
              each.line()
                  + ","
                  + group.size()
                  + ","
                  + sense
                  + ","
                  + hits
                  + ","
                  + i
                  + ","
                  + each.text());
          found++;
          hit += hits > 0 ? 1 : 0;
        }
      }
    }
    line("MCF", found);
    line("MCH", hit);
  }

  private void lines(List<LineCoverage> lines) {
    lines.forEach(each -> line("DA", each.line() + "," + each.hits()));
    LineCoverage.Sum sum = LineCoverage.Sum.of(lines);
    line("LF", sum.lines());
    line("LH", sum.coveredLines());
  }

  private void line(String tag, Object value) {
    out.append(tag).append(':').append(Printable.line(value.toString())).append('\n');
  }
}
