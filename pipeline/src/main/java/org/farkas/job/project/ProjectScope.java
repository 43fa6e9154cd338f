package org.farkas.job.project;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.base.SourceSpan;
import org.farkas.report.AppliedJustification;
import org.farkas.report.ModuleReport;
import org.farkas.report.Untested;
import org.jspecify.annotations.NullMarked;

/** Lists what a run has not tested, and applies the user's justifications to it and to the gaps. */
@NullMarked
final class ProjectScope {
  private final List<Justification> unused = new ArrayList<>();
  private final List<AppliedJustification> applied = new ArrayList<>();
  private final List<Untested> untested;
  private final Set<Untested> refused = new HashSet<>();
  private final Map<String, AppliedJustification> justified = new HashMap<>();
  private final Map<Untested, AppliedJustification> excused = new HashMap<>();

  /**
   * Adds the functions that the modules have refused.
   *
   * @param outside the untested code that the modules' reports do not show
   */
  ProjectScope(
      List<ModuleReport> modules,
      List<Untested> outside,
      List<Justification> justifications,
      JustifiedCode code,
      JustificationHistory history) {
    List<ModuleReport.Gap> gaps =
        modules.stream().flatMap(module -> module.gaps().stream()).toList();
    for (Justification each : justifications) {
      apply(
          each,
          gaps.stream().filter(each::matches).toList(),
          outside.stream().filter(each::matches).toList(),
          code,
          history);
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

  private void apply(
      Justification justification,
      List<ModuleReport.Gap> gaps,
      List<Untested> outside,
      JustifiedCode code,
      JustificationHistory history) {
    List<SourceSpan> places =
        Stream.concat(
                gaps.stream().map(ModuleReport.Gap::where),
                outside.stream().map(each -> new SourceSpan(each.file(), each.line(), 0)))
            .toList();
    String function = code.functionOf(justification);
    String hash = places.isEmpty() ? "" : code.hash(justification, places);
    String reviewed = history.reviewed(justification, function, hash);
    if (places.isEmpty()) {
      unused.add(justification);
      return;
    }
    boolean comment = justification.lines().isPresent();
    AppliedJustification use =
        new AppliedJustification(
            comment ? justification.where() : code.fromRoot(justification.where()),
            comment
                ? gaps.stream().map(ModuleReport.Gap::function).findFirst().orElse(function)
                : justification.subject(),
            justification.reason(),
            hash,
            reviewed,
            comment,
            justification.reviewed().isPresent());
    applied.add(use);
    gaps.forEach(gap -> justified.putIfAbsent(gap.key(), use));
    outside.forEach(each -> excused.putIfAbsent(each, use));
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
      refused.add(code);
      if (own.stream().allMatch(gap -> justified.containsKey(gap.key()))) {
        excused.put(code, Objects.requireNonNull(justified.get(first.key())));
      }
    }
  }

  /** In the order of files and lines. */
  List<Untested> untested() {
    return untested;
  }

  /** The untested functions whose targets their modules count. */
  Set<Untested> refused() {
    return refused;
  }

  /** The user's reasons for untested code. */
  Map<Untested, AppliedJustification> excused() {
    return excused;
  }

  /** The user's reasons by the keys of targets. */
  Map<String, AppliedJustification> justified() {
    return justified;
  }

  /** The justifications that match nothing. */
  List<Justification> unused() {
    return unused;
  }

  List<AppliedJustification> applied() {
    return applied;
  }
}
