package org.farkas.job.project;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.farkas.model.OpenReason;
import org.farkas.report.ModuleReport;
import org.farkas.report.ModuleReport.FunctionEntry;
import org.farkas.report.ModuleReport.Gap;
import org.farkas.report.ModuleReport.GapKind;
import org.farkas.report.SharedTarget;
import org.farkas.report.Totals;
import org.jspecify.annotations.NullMarked;

/**
 * Counts each {@link SharedTarget} once, in the first module that has it. A test of any module
 * covers it. It is infeasible only if every module has proved that for its instances.
 */
@NullMarked
final class SharedTargets {

  /** A target in one module; it has no gap if the module's suite covers it. */
  private record Member(Changed module, SharedTarget target, Optional<Gap> gap) {
    boolean isProved() {
      return !target.certificates().isEmpty();
    }
  }

  private SharedTargets() {}

  /**
   * The reports with one verdict for each target.
   *
   * @param allTested whether these modules test all instances that the project makes of a template
   */
  static List<ModuleReport> join(List<ModuleReport> reports, Predicate<String> allTested) {
    List<Changed> modules = reports.stream().map(Changed::new).toList();
    for (List<Member> members : byIdentity(modules)) {
      Member first = members.getFirst();
      boolean settled = members.size() == 1 && !(first.isProved() && isOpen(first.gap()));
      if (!settled) {
        first.module().replace(first.target(), joined(members, allTested));
        members.stream().skip(1).forEach(each -> each.module().remove(each.target()));
      }
    }
    return modules.stream().map(Changed::report).toList();
  }

  private static Collection<List<Member>> byIdentity(List<Changed> modules) {
    Map<String, List<Member>> members = new LinkedHashMap<>();
    for (Changed module : modules) {
      for (SharedTarget each : module.original.shared()) {
        members
            .computeIfAbsent(each.identity(), _ -> new ArrayList<>())
            .add(new Member(module, each, module.gap(each)));
      }
    }
    return members.values();
  }

  private static boolean isOpen(Optional<Gap> gap) {
    return gap.filter(each -> each.kind() == GapKind.OPEN).isPresent();
  }

  private static Optional<Gap> joined(List<Member> members, Predicate<String> allTested) {
    if (members.stream().anyMatch(each -> each.gap().isEmpty())) {
      return Optional.empty();
    }
    Gap first = members.getFirst().gap().orElseThrow();
    if (members.stream().allMatch(Member::isProved)
        && allTested.test(members.getFirst().target().template())) {
      Gap assumed =
          members.stream()
              .flatMap(each -> each.gap().stream())
              .filter(Gap::assumed)
              .findFirst()
              .orElse(first);
      String certificates =
          members.stream()
              .flatMap(each -> each.target().certificates().stream())
              .collect(Collectors.joining(", "));
      return Optional.of(with(assumed, GapKind.INFEASIBLE_FROM_CALLERS, certificates, false));
    }
    Gap best =
        members.stream()
            .sorted(Comparator.comparing(Member::isProved))
            .flatMap(each -> each.gap().stream())
            .filter(each -> each.kind().needsJustification())
            .min(
                Comparator.comparing((Gap each) -> each.kind() == GapKind.OPEN)
                    .thenComparing(Gap::unsupported))
            .orElse(with(first, GapKind.OPEN, "other files may make other instances", false));
    return Optional.of(with(first, best.kind(), best.detail(), best.unsupported()));
  }

  private static Gap with(Gap gap, GapKind kind, String detail, boolean unsupported) {
    return new Gap(
        gap.key(),
        gap.function(),
        gap.where(),
        gap.text(),
        gap.outcome(),
        gap.criteria(),
        kind,
        detail,
        unsupported,
        gap.assumed() && !kind.needsJustification(),
        kind == gap.kind()
            ? gap.cause()
            : kind == GapKind.OPEN ? OpenReason.Kind.UNSUPPORTED.label() : "");
  }

  /** The report of a module while its shared targets are replaced or removed. */
  private static final class Changed {
    private final ModuleReport original;
    private final Map<String, Gap> gaps = new LinkedHashMap<>();
    private final SortedMap<String, Totals> byCriterion;

    /** By the position of a function, what to add to its totals. */
    private final Map<Integer, Totals> differences = new HashMap<>();

    Changed(ModuleReport original) {
      this.original = original;
      this.byCriterion = new TreeMap<>(original.byCriterion());
      original.gaps().forEach(each -> gaps.put(each.key(), each));
    }

    Optional<Gap> gap(SharedTarget target) {
      return Optional.ofNullable(gaps.get(target.key()));
    }

    /** A target that this module covers stays covered, so no gap is ever added. */
    void replace(SharedTarget target, Optional<Gap> gap) {
      count(target, -1);
      gaps.compute(target.key(), (_, _) -> gap.orElse(null));
      count(target, 1);
    }

    void remove(SharedTarget target) {
      count(target, -1);
      gaps.remove(target.key());
    }

    private void count(SharedTarget target, int sign) {
      Totals one =
          switch (gap(target).map(Gap::kind).orElse(null)) {
            case null -> new Totals(sign, sign, 0, 0, 0, target.byExistingTests() ? sign : 0);
            case NOT_IN_SUITE -> new Totals(sign, sign, 0, 0, sign, 0);
            case OPEN -> new Totals(sign, 0, 0, sign, 0, 0);
            case INFEASIBLE, INFEASIBLE_FROM_CALLERS -> new Totals(sign, 0, sign, 0, 0, 0);
          };
      differences.merge(target.function(), one, Totals::plus);
      target.criteria().forEach(name -> byCriterion.merge(name, one, Totals::plus));
    }

    ModuleReport report() {
      if (differences.isEmpty()) {
        return original;
      }
      List<FunctionEntry> functions = new ArrayList<>();
      for (int i = 0; i < original.functions().size(); i++) {
        FunctionEntry each = original.functions().get(i);
        Totals difference = differences.get(i);
        Totals totals = difference == null ? each.targets() : each.targets().plus(difference);
        if (difference == null || totals.all() > 0) {
          functions.add(new FunctionEntry(each.name(), each.file(), totals, each.reused()));
        }
      }
      return new ModuleReport(
          original.file(),
          original.suite(),
          original.tests(),
          functions,
          byCriterion,
          List.copyOf(gaps.values()),
          original.findings(),
          original.changes(),
          original.dataModel(),
          original.coveredOnlyDirectly(),
          original.coveredByLibrary(),
          original.shared());
    }
  }
}
