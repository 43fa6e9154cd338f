package org.farkas.report;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * The counts of one source file of a project run. As in the HTML report and the formats for CI, a
 * function counts in the file that defines it, whichever module tests it.
 *
 * @param tests those of the file's own suites; most headers have none
 */
@NullMarked
public record FileTotals(String file, long functions, Totals totals, long tests) {
  /** The files with a suite or a tested function. They include their code that is not tested. */
  public static List<FileTotals> ofTestedFiles(ProjectReport report) {
    Map<String, FileTotals> files = new LinkedHashMap<>();
    for (ModuleReport module : report.modules()) {
      List<FileTotals> parts = new ArrayList<>();
      parts.add(new FileTotals(fileOfSuite(module), 0, Totals.NONE, module.tests()));
      module
          .functions()
          .forEach(each -> parts.add(new FileTotals(each.file(), 1, each.targets(), 0)));
      parts.forEach(each -> files.merge(each.file(), each, FileTotals::plus));
    }
    ofUntestedCode(report)
        .forEach(each -> files.computeIfPresent(each.file(), (_, file) -> file.plus(each)));
    return List.copyOf(files.values());
  }

  /** A module that only includes a header stands for that header. */
  private static String fileOfSuite(ModuleReport module) {
    List<String> files = module.functions().stream().map(ModuleReport.FunctionEntry::file).toList();
    return files.isEmpty() || files.contains(module.file()) ? module.file() : files.getFirst();
  }

  /** What untested code adds to the targets of the modules: one entry for each function or file. */
  public static List<FileTotals> ofUntestedCode(ProjectReport report) {
    return report.untested().stream()
        .filter(each -> each.targets() > 0)
        .map(
            each ->
                new FileTotals(
                    each.file(),
                    each.estimated() ? 0 : 1,
                    new Totals(each.targets(), 0, 0, each.targets(), 0, 0),
                    0))
        .toList();
  }

  /** The sum of several files, under a name of its own. */
  public static FileTotals sum(String name, List<FileTotals> files) {
    return files.stream().reduce(new FileTotals(name, 0, Totals.NONE, 0), FileTotals::plus);
  }

  private FileTotals plus(FileTotals other) {
    return new FileTotals(
        file, functions + other.functions, totals.plus(other.totals), tests + other.tests);
  }
}
