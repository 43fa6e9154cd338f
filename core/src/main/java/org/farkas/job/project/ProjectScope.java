package org.farkas.job.project;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.farkas.report.ModuleReport;
import org.farkas.report.Untested;
import org.jspecify.annotations.NullMarked;

/** Lists what a run has not tested, and applies the user's justifications to it and to the gaps. */
@NullMarked
final class ProjectScope {
  private final List<Justification> justifications;
  private final List<ModuleReport.Gap> gaps;
  private final List<Untested> untested;
  private final Map<String, String> justified = new HashMap<>();
  private final Map<Untested, String> excused = new HashMap<>();

  /**
   * Adds the functions that the modules have refused.
   *
   * @param outside the untested code that the modules' reports do not show
   */
  ProjectScope(
      List<ModuleReport> modules, List<Untested> outside, List<Justification> justifications) {
    this.justifications = justifications;
    this.gaps = modules.stream().flatMap(module -> module.gaps().stream()).toList();
    for (Justification each : justifications) {
      gaps.stream()
          .filter(each::matches)
          .forEach(gap -> justified.putIfAbsent(gap.key(), each.reason()));
      outside.stream()
          .filter(each::matches)
          .forEach(code -> excused.putIfAbsent(code, each.reason()));
    }
    List<Untested> all = new ArrayList<>(outside);
    modules.forEach(module -> addRefused(module, all));
    this.untested =
        all.stream()
            .distinct()
            .sorted(
                Comparator.comparing(Untested::file)
                    .thenComparingInt(Untested::line)
                    .thenComparing(Untested::function))
            .toList();
  }

  /** A function is refused if all its targets are open because something is unsupported. */
  private void addRefused(ModuleReport module, List<Untested> all) {
    Map<String, List<ModuleReport.Gap>> byFunction =
        module.gaps().stream().collect(Collectors.groupingBy(ModuleReport.Gap::function));
    for (ModuleReport.FunctionEntry function : module.functions()) {
      List<ModuleReport.Gap> own = byFunction.getOrDefault(function.name(), List.of());
      if (own.isEmpty()
          || function.targets().covered() > 0
          || !own.stream().allMatch(ModuleReport.Gap::unsupported)) {
        continue;
      }
      ModuleReport.Gap first = own.getFirst();
      Untested code =
          Untested.inModule(function.file(), first.where().line(), function.name(), first.detail());
      all.add(code);
      if (own.stream().allMatch(gap -> justified.containsKey(gap.key()))) {
        excused.put(code, justified.getOrDefault(first.key(), ""));
      }
    }
  }

  /** In the order of files and lines. */
  List<Untested> untested() {
    return untested;
  }

  /** The user's reasons for untested code. */
  Map<Untested, String> excused() {
    return excused;
  }

  /** The user's reasons by the keys of targets. */
  Map<String, String> justified() {
    return justified;
  }

  /** The justifications that match nothing. */
  List<Justification> unused() {
    return justifications.stream()
        .filter(each -> gaps.stream().noneMatch(each::matches))
        .filter(each -> untested.stream().noneMatch(each::matches))
        .toList();
  }
}
